using System.Diagnostics;
using Ecom.Hosting.Telemetry;
using Ecom.Messaging.Pages;
using Ecom.Storage.Jobs;
using Microsoft.Extensions.Options;

namespace Ecom.Profiling.Rules;

/// <summary>
/// Mines association rules on request and when the current ones are old. An interrupted run stays queued.
/// </summary>
internal sealed partial class RuleJob(
    RuleStore store,
    RuleMiner miner,
    ArrivingHistoryStore history,
    IOptions<ProfilingOptions> options,
    TimeProvider clock,
    Leases leases,
    ILogger<RuleJob> logger)
    : LeasedJob("rules", TimeSpan.FromSeconds(1), leases, logger)
{
    // How often association rules are mined.
    private static readonly TimeSpan _ruleInterval = TimeSpan.FromHours(1);

    public override IReadOnlyList<string> Tables => ["rule_runs"];

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        if (await FindDueAsync(cancellation) is not { } run)
        {
            return;
        }

        using var span = Telemetry.Source.StartActivity("mine rules");
        await span.WatchAsync(MineAsync(run, cancellation));
    }

    private async Task MineAsync(RuleRun run, CancellationToken cancellation)
    {
        var started = Stopwatch.GetTimestamp();
        var orders = await store.ReadOrdersAsync(ProfilingOptions.RuleDays, options.Value.MaxRuleOrders, cancellation);
        var products = await store.ReadProductsAsync(orders.SelectMany(order => order.Products), cancellation);
        var mined = miner.Mine(orders, products, cancellation);
        var exact = mined.Rules.Count(rule => rule is
        {
            Source: RuleSource.Exact, Between: RuleItems.Products, Segment: null,
        });
        var finished = run with
        {
            Baskets = orders.Count,
            Rules = exact,
            LimitReached = mined.LimitReached,
            MinimumBaskets = mined.MinimumBaskets,
            FinishedAt = clock.GetUtcNow(),
        };
        await store.FinishAsync(finished, mined.Rules, cancellation);
        var elapsed = Stopwatch.GetElapsedTime(started);
        Telemetry.MineDuration.Record(elapsed.TotalSeconds);
        LogMined(run.RunId, exact, orders.Count, elapsed);
    }

    private async Task<RuleRun?> FindDueAsync(CancellationToken cancellation)
    {
        var runs = await store.ReadRunsAsync(1, cancellation);
        return runs switch
        {
            [{ State: "queued" } queued] => queued,
            [{ FinishedAt: { } at }] when clock.GetUtcNow() - at < _ruleInterval => null,
            _ when await history.ReadStateAsync(cancellation) == ImportState.Arriving => null,
            _ => await store.RequestRunAsync(cancellation),
        };
    }

    [LoggerMessage(Level = LogLevel.Information,
        Message = "Rule run {Run}: {Rules} rules from {Baskets} baskets in {Elapsed}")]
    private partial void LogMined(long run, int rules, int baskets, TimeSpan elapsed);
}
