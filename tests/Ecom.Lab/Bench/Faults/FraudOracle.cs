using System.Text.Json.Nodes;

namespace Ecom.Lab.Bench.Faults;

/// <summary>
/// Verifies that every payment has exactly one reproducible decision and that every alert was raised once.
/// </summary>
/// <param name="trial">The system.</param>
/// <param name="history">The data that it held before the run.</param>
/// <param name="payments">All payments that were accepted since, by their numbers.</param>
internal sealed class FraudOracle(TrialSystem trial, TrialHistory history, IReadOnlyDictionary<string, Fact> payments)
{
    private readonly Findings _findings = new();

    public async Task<Findings> CheckAsync(CancellationToken cancellation)
    {
        var decisions = await ReadDecisionsAsync(cancellation);
        foreach (var payment in payments.Keys.Where(id => !decisions.ContainsKey(id)))
        {
            _findings.Add(Findings.Off, 1, () => $"payment {payment} was never decided");
        }

        var stray = decisions.Keys.Count(id =>
            !payments.ContainsKey(id) && !id.StartsWith(Probes.Prefix, StringComparison.Ordinal));
        _findings.Add(Findings.Off, stray, () => $"{stray} decisions on payments that nobody made");
        foreach (var (id, decision) in decisions)
        {
            // A degraded payment is screened again, which replaces the vector of its first decision.
            _findings.Add(
                Findings.NotBitEqual,
                decision.Same ?? decision.Degraded ? 0 : 1,
                () => $"the decision on {id} does not follow from its vector");
            _findings.Add(Findings.Off, decision.LacksModel ? 1 : 0, () => $"{id} was decided without the model");
        }

        var raising = await decisions.Values.ToAsyncEnumerable()
            .Where(async (decision, token) => !decision.Backfill && await WasStoppedAsync(decision, token))
            .Select(decision => decision.PaymentId)
            .Where(async (id, token) => !await IsLoneDeclineAsync(id, token))
            .ToHashSetAsync(cancellationToken: cancellation);
        await new AlertOracle(trial, _findings).CheckAsync(raising, cancellation);
        await CheckAnnouncedAsync(decisions.Keys, cancellation);
        return _findings;
    }

    private async Task<bool> WasStoppedAsync(StoredDecision first, CancellationToken cancellation) =>
        first.Decision != "Allow" || (first.Degraded
            && (string?)(await trial.GetAsync("fraud", $"/v1/decisions/{first.PaymentId}", cancellation))["decision"]
                != "Allow");

    // A declined payment raises an alert only as part of an attack, which depends on the order of arrival.
    private async Task<bool> IsLoneDeclineAsync(string id, CancellationToken cancellation) =>
        payments.GetValueOrDefault(id) is { Declined: true }
        && (await trial.GetAsync("fraud", $"/v1/decisions/{id}", cancellation))["alertId"] is null;

    private async Task<Dictionary<string, StoredDecision>> ReadDecisionsAsync(CancellationToken cancellation)
    {
        var decisions = new Dictionary<string, StoredDecision>();
        foreach (var decision in await history.ReadLaterDecisionsAsync(trial, cancellation))
        {
            _findings.Add(
                Findings.DecidedTwice,
                decisions.TryAdd(decision.PaymentId, decision) ? 0 : 1,
                () => $"{decision.PaymentId} has two decisions");
        }

        return decisions;
    }

    private async Task CheckAnnouncedAsync(IReadOnlyCollection<string> decided, CancellationToken cancellation)
    {
        var announced = new Dictionary<string, string>();
        foreach (var message in await BusTap.DrainAsync(trial.Broker, BusTap.Scored, cancellation))
        {
            var scored = JsonNode.Parse(message.Body.Span)!["message"]!;
            var payment = scored["paymentId"]!.GetValue<string>();
            var content = scored.ToJsonString();
            var twice = !announced.TryAdd(payment, content) && announced[payment] != content;
            _findings.Add(
                Findings.DecidedTwice, twice ? 1 : 0, () => $"two different decisions on {payment} were announced");
        }

        var silent = decided.Count(payment => !announced.ContainsKey(payment));
        _findings.Add(Findings.Lost, silent, () => $"{silent} decisions were never announced");
    }
}
