using Ecom.Fraud.Counters;
using Ecom.Storage.Jobs;

namespace Ecom.Fraud.Rules;

/// <summary>
/// Fills new counters and removes deleted ones. Once a minute, it also counts the payments of replicas that did not
/// know a counter yet.
/// </summary>
internal sealed class CounterJob(
    CounterCache cache, CounterFillStore store, TimeProvider clock, Leases leases, ILogger<CounterJob> logger)
    : LeasedJob("counters", TimeSpan.FromSeconds(1), leases, logger)
{
    private static readonly TimeSpan _checkInterval = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan _maxCheckAge = TimeSpan.FromHours(1);

    private DateTimeOffset _checkedUntil;

    public override IReadOnlyList<string> Tables => ["counters", "rule_changes"];

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        var hasMore = cache.Current.IsChanging;
        while (hasMore)
        {
            hasMore = await store.AdvanceAsync(cancellation);
        }

        var to = clock.GetUtcNow() - _checkInterval;
        if (cache.Current.Counters is [_, ..] counters && to - _checkedUntil >= _checkInterval)
        {
            var after = (to - _checkedUntil > _maxCheckAge ? to - _maxCheckAge : _checkedUntil, "");
            while (await store.FillPageAsync(counters, after, to, cancellation) is { } last)
            {
                after = (last.At, last.Id);
            }

            _checkedUntil = to;
        }
    }
}
