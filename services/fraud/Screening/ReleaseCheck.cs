using Ecom.Contracts.Fraud;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Labels;
using Ecom.Fraud.Payments;
using Ecom.Fraud.Rules;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Screening;

/// <summary>Checks what has become known about a stopped payment before a bank result releases it.</summary>
internal static class ReleaseCheck
{
    /// <summary>Returns the decision that a new list entry or fraud requires, or null if there is none.</summary>
    public static async Task<RiskResult?> FindObjectionAsync(
        NpgsqlConnection connection, Decision decision, RulesSnapshot current, CancellationToken cancellation)
    {
        const string Frauds = $"""
            select count(*) from decisions d
            where {IdentifierQuery.Values} && array[@card]
                and (select fraud from labels where payment_id = d.payment_id order by {LabelStore.Newest} limit 1)
            """;

        var hits = current.Lists.FindHits(decision.Texts, decision.Revisions[^1].At);
        if (hits.Except(decision.Listed).Any()
            && current.Active.With([], current.Active.Rules.Where(rule => rule.Version > 0))
                .Evaluate(decision.Facts with { Listed = hits }) is { Decision: not FraudDecision.Allow } byLists)
        {
            return Stop(byLists.Decision, byLists.Reasons);
        }

        var known = decision.Vector.GetValueOrDefault("card_known_frauds") ?? 0;
        var frauds = decision.Texts.TryGetValue("card", out var card)
            ? await connection.ExecuteScalarAsync<long>(Frauds, new { card }, cancellation)
            : 0;
        return frauds <= known ? null : Stop(FraudDecision.Review, new FraudReason
        {
            Code = "card_fraud_history",
            Text = "A fraud with this card became known after the first decision.",
            Value = frauds,
            Threshold = known + 1,
        });

        RiskResult Stop(FraudDecision action, params IEnumerable<FraudReason> reasons) => new(
            action,
            Math.Max(decision.Score, current.Active.ReviewAt),
            [.. reasons.UnionBy(decision.Reasons, reason => reason.Code)])
        {
            Risk = decision.Risk is { } risk
                ? risk with { Threshold = null, Level = RiskLevel.From(risk.Probability, action), Calibrated = false }
                : null,
        };
    }
}
