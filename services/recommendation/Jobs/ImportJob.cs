using Ecom.Recommendation.Storage;
using Ecom.ServiceDefaults.Jobs;
using Microsoft.Extensions.Options;

namespace Ecom.Recommendation.Jobs;

/// <summary>
/// Builds the lists and states of visitors with imported history in one pass after the import has finished, so that
/// each visitor is processed once.
/// </summary>
internal sealed class ImportJob(
    ImportedVisitors imported,
    BrowserLinks links,
    Reactions reactions,
    IOptions<RecommendationOptions> options,
    Leases leases,
    ILogger<ImportJob> logger)
    : LeasedJob("import", options.Value.ImportPause, leases, logger)
{
    private const int BatchSize = 500;

    // The maximum wait for an import that never pauses.
    private static readonly TimeSpan _longestWait = TimeSpan.FromMinutes(5);

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        await imported.TakeAsync(options.Value.ImportPause, _longestWait);
        while (await imported.ReadTakenAsync(BatchSize) is { Count: > 0 } visitors)
        {
            var customers = await links.HandOverAsync(
                visitors.Select(visitor => (visitor, DateTimeOffset.MinValue)), cancellation);
            await reactions.MakeAsync([.. visitors.Union(customers)], cancellation);
            await imported.RemoveTakenAsync(visitors);
        }
    }
}
