using Ecom.Contracts.Fraud;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Features;
using Ecom.Fraud.Rules;
using Ecom.Fraud.Scoring;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Screening;

/// <summary>Evaluates stored vectors again to verify that each first decision follows from its inputs.</summary>
internal sealed class VerificationReader(
    NpgsqlDataSource database,
    VectorStore vectors,
    RuleSetStore sets,
    CurrentModels models,
    PolicyStore policies)
{
    /// <summary>Verifies a page of decisions, ordered by payment id.</summary>
    /// <param name="after">The last payment id of the previous page, or an empty string for the first page.</param>
    /// <param name="limit">The maximum number of decisions.</param>
    /// <param name="cancellation">Cancels the query.</param>
    public async Task<VerificationPage> VerifyAsync(string after, int limit, CancellationToken cancellation)
    {
        const string Sql = $"""
            select {DecisionRow.Columns} from decisions where payment_id > @after order by payment_id limit @limit
            """;

        var rows = await database.QueryAsync<DecisionRow>(Sql, new { after, limit }, cancellation);
        var items = new List<VerifiedDecision>();
        foreach (var row in rows)
        {
            var vector = await vectors.ReadAsync(row.PackedVector, cancellation);
            var decision = row.ToDecision(vector);
            var first = decision.GetFirst();
            var isRepeatable = decision.HasFirstVector && first.Prediction?.Credibility is null;
            items.Add(Describe(first, isRepeatable ? await IsSameAsync(first, cancellation) : null));
        }

        return new VerificationPage
        {
            Items = items,
            Differing = items.Count(item => item.Same == false),
            Next = items.Count > 0 ? items[^1].PaymentId : after,
        };
    }

    private static VerifiedDecision Describe(Decision decision, bool? same) => new()
    {
        PaymentId = decision.PaymentId,
        Decision = decision.Action,
        Score = decision.Score,
        Backfill = decision.Backfill,
        Degraded = decision.Degraded,
        DegradedBecause = decision.DegradedBecause,
        DecidedBy = decision.DecidedBy,
        ModelVersion = decision.Prediction?.Version,
        Same = same,
    };

    // Uses only the stored vector: first the model of that time scores it, then the rules of that time are evaluated.
    private async Task<bool?> IsSameAsync(Decision decision, CancellationToken cancellation)
    {
        if (await sets.FindAsync(decision.DecidedBy, cancellation) is not { } rules
            || await policies.FindAsync(decision.Policy ?? "", cancellation) is not { } policy)
        {
            return null;
        }

        Assessment? assessment = null;
        if (decision.Prediction is { } prediction)
        {
            if (await models.FindAsync(prediction.Version, cancellation) is not { } model)
            {
                return null;
            }

            assessment = model.Assess(decision.Vector, policy, decision.Amount.BaseAmount);
        }

        var facts = decision.Facts with { Opinion = assessment?.Prediction };
        return IsSame(decision.Prediction, assessment?.Prediction)
            && IsSame(decision, RiskCombiner.Decide(rules, facts, policy))
            && decision.Reasons.Where(ModelReasons.Includes)
                .All(reason => assessment is not null && IsSame(reason, assessment.Recompute(reason)));
    }

    private static bool IsSame(ModelPrediction? one, ModelPrediction? other) =>
        one is null || other is null
            ? one == other
            : one.Decision == other.Decision && IsSame(one.Score, other.Score)
                && IsSame(one.Anomaly ?? -1, other.Anomaly ?? -1);

    private static bool IsSame(Decision decision, RiskResult result)
    {
        var isHeldInstead = decision.IsTaken && decision.Action == result.WithoutBlock().Decision;
        var isSameAction = decision.Action == result.Decision || isHeldInstead;
        var byRules = decision.Reasons.Where(reason => !ModelReasons.Includes(reason)).ToArray();
        var hasSameReasons = byRules.Length == result.Reasons.Count
            && byRules.Zip(result.Reasons, IsSame).All(same => same);
        return isSameAction && hasSameReasons && IsSame(decision.Score, result.Score);
    }

    // Rule texts are stored with the rules, but the choice and texts of a model's reasons depend on the release.
    private static bool IsSame(FraudReason one, FraudReason other) =>
        one.Code == other.Code
        && (one.Text == other.Text || ModelReasons.Includes(one))
        && IsSame(one.Value, other.Value) && IsSame(one.Threshold, other.Threshold)
        && IsSame(one.Contribution ?? 0, other.Contribution ?? 0);

    private static bool IsSame(double one, double other) =>
        BitConverter.DoubleToInt64Bits(one) == BitConverter.DoubleToInt64Bits(other);
}

/// <summary>A page of verified decisions.</summary>
internal sealed record VerificationPage
{
    public required IReadOnlyList<VerifiedDecision> Items { get; init; }

    /// <summary>The number of decisions on this page that could not be reproduced from their vectors.</summary>
    public required int Differing { get; init; }

    /// <summary>The cursor of the next page.</summary>
    public required string Next { get; init; }
}

/// <summary>The result of verifying one decision.</summary>
internal sealed record VerifiedDecision
{
    public required string PaymentId { get; init; }

    public required FraudDecision Decision { get; init; }

    /// <summary>The risk score, from 0 to 1.</summary>
    public required double Score { get; init; }

    /// <summary>Whether it is imported history.</summary>
    public required bool Backfill { get; init; }

    /// <summary>Whether the decision was made while the online state was incomplete.</summary>
    public required bool Degraded { get; init; }

    /// <summary>Why the decision is degraded: redis_unavailable or rebuilding. Null if it is not.</summary>
    public required string? DegradedBecause { get; init; }

    public required string DecidedBy { get; init; }

    /// <summary>The model version that was used, or null if none was.</summary>
    public required int? ModelVersion { get; init; }

    /// <summary>
    /// Whether the model, policy and rules of that time give the same result again. Null if they are not stored, if
    /// the model counted only in part, or if the features were completed later.
    /// </summary>
    public required bool? Same { get; init; }
}
