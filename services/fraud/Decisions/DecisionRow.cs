using System.Text.Json;
using Ecom.Contracts;
using Ecom.Contracts.Fraud;
using Ecom.Fraud.Features;
using Ecom.Fraud.Payments;

namespace Ecom.Fraud.Decisions;

/// <summary>A row of the <c>decisions</c> table.</summary>
internal sealed record DecisionRow
{
    // The counted flags use a subquery per row. With "not exists", PostgreSQL may scan the whole backlog of an outage.
    public const string Columns = """
        payment_id, order_id, customer_id, amount, currency, base_amount, base_currency, decision, score,
        reasons::text as reasons, decided_by, packed_vector, texts::text as texts,
        listed::text as listed, shadow, arrival, backfill, attempted_at, decided_at,
        model_version, model_score, model_anomaly, model_credibility, model_decision, policy, fallback,
        challenger_version, challenger_score, challenger_decision,
        trace_id, degraded, without_history, succeeded,
        risk::text as risk, step_up, can_step_up, cleared_reasons, late_result::text as late_result,
        revisions::text as revisions, other_ids, reporters,
        coalesce((
            select not attempt from uncounted where uncounted.payment_id = decisions.payment_id), true)
            as attempt_counted,
        coalesce((
            select not outcome from uncounted where uncounted.payment_id = decisions.payment_id), true)
            as outcome_counted,
        (select alert_id from alert_payments where alert_payments.payment_id = decisions.payment_id) as alert_id
        """;

    /// <summary>
    /// A SQL condition for payments that cannot be disputed because nothing was paid: declined by the bank, or blocked
    /// or stepped up with no outcome yet.
    /// </summary>
    public const string NeverPaid = "coalesce(not succeeded, decision = 'Block' or step_up)";

    public required string PaymentId { get; init; }

    public string[]? OtherIds { get; init; }

    public string[]? Reporters { get; init; }

    public required string? OrderId { get; init; }

    public required string? CustomerId { get; init; }

    public required long Amount { get; init; }

    public required string Currency { get; init; }

    public required long BaseAmount { get; init; }

    public required string BaseCurrency { get; init; }

    public required string Decision { get; init; }

    public required double Score { get; init; }

    public required string Reasons { get; init; }

    public required string DecidedBy { get; init; }

    public required byte[]? PackedVector { get; init; }

    public required int? ModelVersion { get; init; }

    public required double? ModelScore { get; init; }

    public required double? ModelAnomaly { get; init; }

    public double? ModelCredibility { get; init; }

    public required string? ModelDecision { get; init; }

    public required string? Policy { get; init; }

    public required string? Fallback { get; init; }

    public required int? ChallengerVersion { get; init; }

    public required double? ChallengerScore { get; init; }

    public required string? ChallengerDecision { get; init; }

    public required string Texts { get; init; }

    public required string Listed { get; init; }

    public required string[] Shadow { get; init; }

    public required string Arrival { get; init; }

    public required bool Backfill { get; init; }

    public required DateTimeOffset AttemptedAt { get; init; }

    public required DateTimeOffset DecidedAt { get; init; }

    public required string? TraceId { get; init; }

    public required bool Degraded { get; init; }

    public required bool WithoutHistory { get; init; }

    public required bool? Succeeded { get; init; }

    public required string? Risk { get; init; }

    public required bool StepUp { get; init; }

    public required bool CanStepUp { get; init; }

    public required string[]? ClearedReasons { get; init; }

    public required string? LateResult { get; init; }

    public required string? Revisions { get; init; }

    public required bool AttemptCounted { get; init; }

    public required bool OutcomeCounted { get; init; }

    public required Guid? AlertId { get; init; }

    /// <param name="vector">The row's vector, read by <see cref="VectorStore"/>.</param>
    public Decision ToDecision(NamedVector vector) => new()
    {
        PaymentId = PaymentId,
        OtherIds = OtherIds ?? [],
        Reporters = Reporters ?? [PaymentMatch.Checkout],
        OrderId = OrderId,
        CustomerId = CustomerId,
        Amount = new Money
        {
            Amount = Amount,
            Currency = Currency,
            BaseAmount = BaseAmount,
            BaseCurrency = BaseCurrency,
        },
        Action = Enum.Parse<FraudDecision>(Decision),
        Score = Score,
        Reasons = JsonSerializer.Deserialize<List<FraudReason>>(Reasons, JsonSerializerOptions.Web)!,
        DecidedBy = DecidedBy,
        Vector = vector,
        Prediction = ToPrediction(ModelVersion, ModelScore, ModelAnomaly, ModelDecision, ModelCredibility),
        Policy = Policy,
        Fallback = Fallback,
        Challenger = ToPrediction(ChallengerVersion, ChallengerScore, null, ChallengerDecision),
        Texts = JsonSerializer.Deserialize<Dictionary<string, string>>(Texts)!,
        Listed = JsonSerializer.Deserialize<List<ListHit>>(Listed)!,
        Shadow = Shadow,
        Arrival = Enum.Parse<Arrival>(Arrival),
        Backfill = Backfill,
        AttemptedAt = AttemptedAt,
        DecidedAt = DecidedAt,
        TraceId = TraceId,
        Degraded = Degraded,
        WithoutHistory = WithoutHistory,
        Succeeded = Succeeded,
        AttemptCounted = AttemptCounted,
        OutcomeCounted = OutcomeCounted,
        AlertId = AlertId,
        Risk = Parse<FraudRisk>(Risk),
        StepUp = StepUp,
        CanStepUp = CanStepUp,
        ClearedReasons = ClearedReasons ?? [],
        LateResult = Parse<BankResult>(LateResult) ?? BankResult.None,
        Revisions = Parse<DecisionRevision[]>(Revisions) ?? [],
    };

    /// <summary>Reads a JSON column that can be null.</summary>
    public static T? Parse<T>(string? json)
        where T : class => json is null ? null : JsonSerializer.Deserialize<T>(json, JsonSerializerOptions.Web);

    /// <summary>Creates a prediction from its stored columns.</summary>
    public static ModelPrediction? ToPrediction(
        int? version, double? score, double? anomaly, string? decision, double? credibility = null) =>
        version is null || score is null || decision is null ? null : new ModelPrediction
        {
            Version = version.Value,
            Score = score.Value,
            Anomaly = anomaly,
            Credibility = credibility,
            Decision = Enum.Parse<FraudDecision>(decision),
        };
}
