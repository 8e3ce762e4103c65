namespace Ecom.Lab.Bench.Faults;

/// <summary>The data that a system held before a trial, which is not in the trial's ledger.</summary>
/// <param name="Cursor">Where it ends in the log; null if there is none.</param>
/// <param name="Payments">Payments that were decided.</param>
internal sealed record TrialHistory(string? Cursor, IReadOnlySet<string> Payments)
{
    /// <summary>
    /// Sends at least the given number of typical shop events and waits until every service has processed them.
    /// </summary>
    public static async Task<TrialHistory> FillAsync(
        TrialSystem trial, int events, Action<string> report, CancellationToken cancellation)
    {
        if (events == 0)
        {
            return new TrialHistory(null, new HashSet<string>());
        }

        await new ShopBench(trial.Client, trial.Target, trial.Instance).FillAsync(events, report, cancellation);
        var cursor = await trial.ReadLogAsync(after: null, _ => { }, cancellation);
        var decisions = await StoredDecision.ReadAllAsync(trial, cancellation);
        return new TrialHistory(cursor, decisions.Select(decision => decision.PaymentId).ToHashSet());
    }

    /// <summary>The decisions on all other payments.</summary>
    public async Task<IReadOnlyList<StoredDecision>> ReadLaterDecisionsAsync(
        TrialSystem trial, CancellationToken cancellation) =>
        [.. (await StoredDecision.ReadAllAsync(trial, cancellation)).Where(one => !Payments.Contains(one.PaymentId))];
}
