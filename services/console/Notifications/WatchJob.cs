using System.Collections.Concurrent;
using Ecom.Console.Api;
using Ecom.Storage.Jobs;
using Ecom.Storage.Restores;

namespace Ecom.Console.Notifications;

/// <summary>Checks the topics that someone has chosen, and puts their news into the outbox.</summary>
/// <remarks>
/// It polls, because messages on the bus could report neither a dead broker nor a deadline that passes.
/// </remarks>
internal sealed partial class WatchJob(
    SubscriptionStore subscriptions,
    NotificationStore notifications,
    TopicSources sources,
    MailSender mail,
    RestorePauseCheck pause,
    Format format,
    TimeProvider clock,
    Leases leases,
    ILogger<WatchJob> logger) : LeasedJob("watch-topics", TimeSpan.FromSeconds(30), leases, logger)
{
    private readonly ConcurrentDictionary<string, bool> _unavailable = [];

    protected override TimeSpan IdleInterval => TimeSpan.Zero;

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        var now = clock.GetUtcNow();

        // After a restore, a recipient may have left. Only failures are reported then, which include the pause.
        var isPaused = await pause.IsPausedAsync(cancellation);

        // Recipients with the same rights share one reading. Only the summary differs by role.
        var checks =
            from one in await subscriptions.ListAsync(null, cancellation)
            join topic in Topic.All on one.TopicName equals topic.Name
            where !isPaused || topic.Name == Topic.Services
            let isReachable = one.Email is null || mail.IsConfigured
            where isReachable && one.Allows(topic.Scope) && IsDue(topic, one, now)
            let scopes = topic.Name == Topic.Summary ? string.Join(' ', one.Rights) : topic.Scope
            group one by (Topic: topic, Scopes: scopes) into due
            select CheckAsync(due.Key.Topic, due.Key.Scopes.Split(' '), due, now, cancellation);
        await Task.WhenAll(checks);
        await notifications.PruneAsync(cancellation);
    }

    private bool IsDue(Topic topic, Subscription subscription, DateTimeOffset now) =>
        subscription.CheckedAt is not { } last
        || topic.GetPeriod(format.ToLocal(last)) < topic.GetPeriod(format.ToLocal(now));

    private async Task CheckAsync(
        Topic topic, string[] scopes, IEnumerable<Subscription> due, DateTimeOffset now, CancellationToken cancellation)
    {
        Finding[] findings;
        try
        {
            findings = await sources.ReadAsync(topic, scopes, cancellation);
            _unavailable.TryRemove(topic.Name, out _);
        }
        catch (ApiException error)
        {
            // No incident ends while its source is silent, and the check stays due.
            if (_unavailable.TryAdd(topic.Name, true))
            {
                LogUnchecked(topic.Name, error.Message);
            }

            return;
        }

        foreach (var subscription in due)
        {
            await subscriptions.RecordCheckAsync(subscription, now, Observe, cancellation);
        }

        Message? Observe(Incidents incidents) =>
            incidents.Observe(topic, [.. findings.Select(one => one.Key)], now) is { Count: > 0 } news
                ? Finding.ToMessage(Array.FindAll(findings, one => news.Contains(one.Key))) with { Scopes = scopes }
                : null;
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "The topic {Topic} cannot be checked: {Reason}")]
    private partial void LogUnchecked(string topic, string reason);
}
