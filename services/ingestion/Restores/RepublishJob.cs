using Ecom.Hosting.Keys;
using Ecom.Ingestion.Privacy;
using Ecom.Messaging;
using Ecom.Storage.Jobs;
using Ecom.Storage.Restores;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Options;

namespace Ecom.Ingestion.Restores;

/// <summary>Republishes the messages that may have been in RabbitMQ when the restored backup was taken.</summary>
/// <remarks>
/// Consumers skip what they already have. Behaviour is most of the log, so it is sent only if a subscriber's inbox
/// lacks it. Some consumers recognise orders, payments, products and identities without an inbox, so all recent ones
/// are sent. They go in a first pass, which needs no other service, because those consumers forget ids after days.
/// </remarks>
internal sealed class RepublishJob(
    RepublishStore store,
    OutboxMonitor outbox,
    IHttpClientFactory clients,
    IConfiguration configuration,
    IOptions<IngestionOptions> options,
    IOptions<MessagingOptions> messaging,
    IOptions<ApiKeyOptions> keys,
    Leases leases,
    ILogger<RepublishJob> logger) : LeasedJob("republish", TimeSpan.FromSeconds(2), leases, logger), IHealthCheck
{
    // A restore needs stopped services, so this never changes back.
    private volatile bool _isDone;

    public async Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context, CancellationToken cancellationToken = default) =>
        await FindAsync(cancellationToken) is { } progress
            ? HealthCheckResult.Degraded(FormattableString.Invariant(
                $"Sending the messages of a restored backup again, at position {progress.Position} of the log."))
            : HealthCheckResult.Healthy();

    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        if (await FindAsync(cancellationToken) is not null)
        {
            await base.StartAsync(cancellationToken);
        }
    }

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        // Half of the outbox stays free for new events.
        while (outbox.Rows * 2 < options.Value.MaxBacklog && await FindAsync(cancellation) is { } progress)
        {
            var (page, last) = await store.ReadAsync(progress, cancellation);
            var since = progress.BackupAt - Restore.MaxMessageAge;
            var due = page.Where(message => message.IsBehaviour == progress.IsSecondPass);
            var ids = await Task.WhenAll(due.GroupBy(message => message.Type).SelectMany(
                messages => messages.Chunk(MissingMessagesRequest.MaxMessages),
                (_, messages) => SelectAsync(messages, since, cancellation)));
            await store.PublishAsync(progress, last, [.. ids.SelectMany(some => some)], cancellation);
        }
    }

    private async Task<RepublishProgress?> FindAsync(CancellationToken cancellation)
    {
        var progress = _isDone ? null : await store.FindAsync(cancellation);
        _isDone = progress is null;
        return progress;
    }

    // The messages have the same type.
    private async Task<IEnumerable<Guid>> SelectAsync(
        LoggedMessage[] messages, DateTimeOffset since, CancellationToken cancellation)
    {
        var recent = messages.Where(message => message.ReceivedAt > since).Select(message => message.Id);
        if (!messages[0].IsBehaviour)
        {
            return recent;
        }

        var services = messaging.Value.Subscribers.Select(QueueNames.GetService).Intersect(PrivacyServices.Others);
        var missing = await Task.WhenAll(services.Select(async service =>
            configuration[$"Services:{service.Replace("-", "", StringComparison.Ordinal)}"] is { } url
                ? await FindMissingAsync(
                    url, QueueNames.GetConsumer(service, messages[0].Type.Name), messages, cancellation)
                : recent));
        return missing.Length == 0 ? recent : missing.SelectMany(ids => ids).Distinct();
    }

    private async Task<Guid[]> FindMissingAsync(
        string service, string queue, LoggedMessage[] messages, CancellationToken cancellation)
    {
        using var http = clients.CreateClient();
        http.DefaultRequestHeaders.Add("X-Api-Key", keys.Value.Own);
        using var response = await http.PostAsJsonAsync(
            service.TrimEnd('/') + MissingMessagesRequest.Path,
            new MissingMessagesRequest(queue, messages.ToDictionary(one => one.Id, one => one.ReceivedAt)),
            cancellation);
        return (await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<Guid[]>(cancellation))!;
    }
}
