using Ecom.Hosting.Keys;
using Ecom.Storage.Jobs;
using Microsoft.Extensions.Options;
using OpenTelemetry;

namespace Ecom.Console.Traces;

/// <summary>Deletes the traces of erased customers. The console is not on the bus, so it asks ingestion.</summary>
internal sealed class TraceErasureJob(
    SpanStore spans,
    IHttpClientFactory clients,
    IConfiguration configuration,
    IOptions<ApiKeyOptions> keys,
    IOptions<ConsoleOptions> options,
    TimeProvider clock,
    Leases leases,
    ILogger<TraceErasureJob> logger)
    : LeasedJob("trace-erasure", TimeSpan.FromSeconds(5), leases, logger)
{
    // Spans arrive in batches, some of them after the erasure, so each erasure is repeated for this long.
    private static readonly TimeSpan _overlap = TimeSpan.FromMinutes(5);

    private DateTimeOffset? _since;

    protected override TimeSpan IdleInterval => TimeSpan.FromSeconds(30);

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        using var untraced = SuppressInstrumentationScope.Begin();
        var now = clock.GetUtcNow();
        var after = _since ?? now.AddDays(-options.Value.RetentionDays - 1);
        while (await TryReadAsync(after, cancellation) is { } erased)
        {
            if (erased.Length == 0)
            {
                _since = now - _overlap;
                return;
            }

            await spans.EraseAsync([.. erased.Select(id => References.Customer(id.Hash))], cancellation);
            after = erased[^1].ErasedAt;
        }
    }

    // Returns null while ingestion is unavailable, which the followers of its settings already report.
    private async Task<ErasedId[]?> TryReadAsync(DateTimeOffset after, CancellationToken cancellation)
    {
        if (configuration["Services:Ingestion"] is not { } address)
        {
            return null;
        }

        using var http = clients.CreateClient();
        http.DefaultRequestHeaders.Add("X-Api-Key", keys.Value.Own);
        try
        {
            return await http.GetFromJsonAsync<ErasedId[]>(
                $"{address.TrimEnd('/')}/v1/shared-settings/erased-ids?after={after.UtcDateTime:O}", cancellation);
        }
        catch (HttpRequestException)
        {
            return null;
        }
    }

    private sealed record ErasedId(string Hash, DateTimeOffset ErasedAt);
}
