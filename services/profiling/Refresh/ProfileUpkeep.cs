using Ecom.Messaging.Pages;
using Ecom.Profiling.Behaviour;
using Ecom.Profiling.Profiles;
using Microsoft.Extensions.Options;

namespace Ecom.Profiling.Refresh;

/// <summary>
/// Prepares a <see cref="RefreshPass"/>: marks all buyers when a shop day has passed, and maintains what interests are
/// computed from.
/// </summary>
internal sealed class ProfileUpkeep(
    ChangedCustomerStore customers, InterestStore interests, IOptions<ProfilingOptions> options, TimeProvider clock)
{
    private static readonly TimeSpan _priceLevelInterval = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan _pruneInterval = TimeSpan.FromDays(1);

    private DateTimeOffset _agedAt;
    private DateTimeOffset _levelledAt;
    private DateTimeOffset _prunedAt;

    /// <returns>The state of the imported changes that wait for their profiles.</returns>
    public async Task<ImportState> RunAsync(CancellationToken cancellation)
    {
        var (import, now) = (await customers.ReadImportStateAsync(cancellation), clock.GetUtcNow());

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
}
