using Ecom.Profiling.Behaviour;
using Ecom.Profiling.Events;
using Ecom.Profiling.Profiles;
using Ecom.Storage.Orders;
using Microsoft.Extensions.Options;

namespace Ecom.Profiling.Refresh;

/// <summary>
/// Prepares a <see cref="RefreshPass"/>: detects the end of an import, marks all buyers when a shop day has passed, and
/// maintains what interests are computed from.
/// </summary>
internal sealed class ProfileUpkeep(
    ChangedCustomerStore customers,
    InterestStore interests,
    EventBacklog backlog,
    IOptions<ProfilingOptions> options,
    TimeProvider clock)
{
    // The maximum time to wait for an import that never pauses.
    private static readonly TimeSpan _maxImportWait = TimeSpan.FromMinutes(5);

    private static readonly TimeSpan _priceLevelInterval = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan _pruneInterval = TimeSpan.FromDays(1);

    private DateTimeOffset _agedAt;
    private DateTimeOffset _levelledAt;
    private DateTimeOffset _prunedAt;

    /// <returns>The state of the imported changes that wait for their profiles.</returns>
    public async Task<ImportState> RunAsync(CancellationToken cancellation)
    {
        var (import, now) = (await ReadImportStateAsync(cancellation), clock.GetUtcNow());

        // An import moves the newest day. If that were noticed later, its profiles would be built twice.
        if (import == ImportState.Ended
            || (import != ImportState.Arriving && now - _agedAt >= options.Value.AgingInterval))
        {
            await customers.MarkAgedAsync(cancellation);
            _agedAt = now;
        }

        if (import == ImportState.Ended || now - _levelledAt >= _priceLevelInterval)
        {
            await interests.UpdatePriceLevelsAsync(cancellation);
            _levelledAt = now;
        }

        if (now - _prunedAt >= _pruneInterval)
        {
            await interests.PruneAsync(cancellation);
            _prunedAt = now;
        }

        return import;
    }

    // On a busy server, the gap between two batches can be longer than the pause that ends an import.
    private async Task<ImportState> ReadImportStateAsync(CancellationToken cancellation)
    {
        var import = await customers.ReadImportStateAsync(options.Value.ImportPause, _maxImportWait, cancellation);
        return import == ImportState.Ended && await backlog.IsBusyAsync(cancellation)
            ? await customers.ReadImportStateAsync(pause: _maxImportWait, _maxImportWait, cancellation)
            : import;
    }
}
