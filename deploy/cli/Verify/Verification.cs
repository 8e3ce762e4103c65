using Ecom.Cli.Backup;
using Ecom.Cli.Demo;
using Ecom.Cli.Services;

namespace Ecom.Cli.Verify;

/// <summary>The result of a verification.</summary>
/// <param name="Events">Events of the raw log.</param>
/// <param name="Compared">The number of values compared with the log.</param>
/// <param name="Differences">The values that differ.</param>
internal sealed record VerificationResult(
    long Events, long Compared, IReadOnlyCollection<Difference> Differences);

/// <summary>Recounts the raw log and compares the results with each service.</summary>
internal sealed class Verification(Installation installation, TimeProvider clock)
{
    private static readonly TimeSpan _pause = TimeSpan.FromSeconds(2);

    /// <summary>How long to recheck differences, so that messages in flight can arrive.</summary>
    public TimeSpan RecheckTimeout { get; init; } = TimeSpan.FromSeconds(30);

    /// <param name="sample">
    /// The maximum number of customers, products, cards and devices to check; null for all.
    /// </param>
    /// <param name="report">Called with each step.</param>
    /// <param name="cancellation">Cancels the verification.</param>
    /// <exception cref="SetupException">A service does not respond.</exception>
    public async Task<VerificationResult> RunAsync(
        int? sample, Action<string> report, CancellationToken cancellation)
    {
        using var client = new SystemClient(installation);
        await new RebuildWaiter(client, _pause).WaitForRecoveryAsync(report, cancellation);
        var truth = new ShopTruth();
        var log = new RawLog(client, truth);
        await log.CatchUpAsync(report, cancellation);
        var selection = Selection.Create(truth, sample);
        report($"checking {selection.Customers.Count:N0} customers, {selection.Products.Count:N0} products, "
            + $"{selection.Cards.Count:N0} cards and {selection.Devices.Count:N0} devices");
        var first = await CompareAsync(client, truth, selection, cancellation);
        var left = first.Differences;
        for (var since = clock.GetTimestamp(); left.Count > 0 && clock.GetElapsedTime(since) < RecheckTimeout;)
        {
            report($"{left.Count:N0} differences: checking again");
            await Task.Delay(_pause, cancellation);
            await log.CatchUpAsync(_ => { }, cancellation);
            left = (await CompareAsync(client, truth, Selection.Create(left), cancellation)).Differences;
        }

        return new VerificationResult(log.Events, first.Compared, left);
    }

    private async Task<Comparison> CompareAsync(
        SystemClient client, ShopTruth truth, Selection selection, CancellationToken cancellation)
    {
        var log = await client.GetAsync<LogCoverage>("ingestion", "/v1/consistency/log", cancellation);
        var comparison = new Comparison { HasErased = log.HasErasures, ExpiredBefore = log.OrdersExpiredBefore };
        var fraud = await FraudPayments.ReadAsync(client, truth, cancellation);
        await new FeatureCheck(client, truth, comparison, clock).CompareAsync(selection, fraud, cancellation);
        await new ProfileCheck(client, truth, comparison).CompareAsync(selection, cancellation);
        await new SalesCheck(client, truth, comparison, clock).CompareAsync(selection, cancellation);
        await new DailySalesCheck(client, truth, comparison).CompareAsync(selection, cancellation);
        return comparison;
    }

    private sealed record LogCoverage(bool HasErasures, DateOnly? OrdersExpiredBefore);
}
