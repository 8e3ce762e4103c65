using Ecom.Recommendation.Storage;
using Ecom.ServiceDefaults.Jobs;
using Microsoft.Extensions.Options;

namespace Ecom.Recommendation.Jobs;

/// <summary>
/// Makes the lists of visitors with imported history, and what they bought, hid and carry, in one pass when the import
/// is through: each visitor once, however much came.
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

    // An import that never pauses is not waited for longer.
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
