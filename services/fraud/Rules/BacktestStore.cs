using System.Text.Json;
using Dapper;
using Ecom.Contracts.Fraud;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Features;
using Ecom.Fraud.Labels;
using Npgsql;

namespace Ecom.Fraud.Rules;

/// <summary>
/// Runs a rule over stored decisions, using their original vectors and the arrival times of their labels.
/// </summary>
internal sealed class BacktestStore(NpgsqlDataSource database, VectorStore vectors, RuleSetStore sets)
    : IDisposable
{
    /// <summary>The maximum number of payments that one run reads. A larger period must be split.</summary>
    public const int MaxPayments = 2_000_000;

    // The decisions in a period, each with its label at the chosen time and its current label.
    private const string Decided = $"""
        select payment_id, attempted_at, base_amount, decision, decided_by, without_history,
            model_version, model_score, model_anomaly, model_decision,
            packed_vector, vector::text as vector, texts::text as texts, listed::text as listed,
            (select fraud from labels
             where labels.payment_id = decisions.payment_id and known_at <= @KnownAt
             order by {LabelStore.Newest} limit 1) as fraud_then,
            (select fraud from labels
             where labels.payment_id = decisions.payment_id
             order by {LabelStore.Newest} limit 1) as fraud_now
        from decisions
        where attempted_at >= @From and attempted_at < @To
        order by attempted_at, payment_id
        limit @MaxPayments
        """;

    // A run reads gigabytes, so only one runs at a time to avoid delaying assessments.
    private readonly SemaphoreSlim _gate = new(1, 1);

    /// <summary>Runs a rule version over the payments attempted in [from, to).</summary>
    /// <param name="rule">A valid rule version.</param>
    /// <param name="from">The inclusive start of the period.</param>
    /// <param name="to">The exclusive end of the period.</param>
    /// <param name="knownAt">Labels that had arrived by this time count as "known then".</param>
    /// <param name="cancellation">Cancels the run.</param>
    /// <returns>Null if another run is in progress on this replica.</returns>
    public async Task<BacktestResult?> RunAsync(
        NamedRule rule,
        DateTimeOffset from,
        DateTimeOffset to,
        DateTimeOffset knownAt,
        CancellationToken cancellation)
    {
        if (!await _gate.WaitAsync(0, cancellation))
        {
            return null;
        }

        try
        {
            var test = new Backtest(rule);
            await using var connection = await database.OpenConnectionAsync(cancellation);
            var rows = connection.QueryUnbufferedAsync<Row>(
                Decided,
                new { From = from.UtcDateTime, To = to.UtcDateTime, KnownAt = knownAt.UtcDateTime, MaxPayments },
                commandTimeout: 0);
            await foreach (var row in rows.WithCancellation(cancellation))
            {
                var vector = await vectors.ReadAsync(row.PackedVector, row.Vector, cancellation);
                test.Add(row.ToPayment(vector), await sets.FindAsync(row.DecidedBy, cancellation));
            }

            return test.ToResult();
        }
        finally
        {
            _gate.Release();
        }
    }

    public void Dispose() => _gate.Dispose();

    private sealed record Row
    {
        public required string PaymentId { get; init; }

        public required DateTimeOffset AttemptedAt { get; init; }

        public required long BaseAmount { get; init; }

        public required string Decision { get; init; }

        public required string DecidedBy { get; init; }

        public required int? ModelVersion { get; init; }

        public required double? ModelScore { get; init; }

        public required double? ModelAnomaly { get; init; }

        public required string? ModelDecision { get; init; }

        public required byte[]? PackedVector { get; init; }

        public required string? Vector { get; init; }

        public required string Texts { get; init; }

        public required string Listed { get; init; }

        public required bool WithoutHistory { get; init; }

        public required bool? FraudThen { get; init; }

        public required bool? FraudNow { get; init; }

        public PastPayment ToPayment(NamedVector vector) => new()
        {
            PaymentId = PaymentId,
            AttemptedAt = AttemptedAt,
            BaseAmount = BaseAmount,
            Decision = Enum.Parse<FraudDecision>(Decision),
            FraudThen = FraudThen,
            FraudNow = FraudNow,
            Facts = new PaymentFacts
            {
                Vector = vector,
                Opinion = DecisionRow.ToPrediction(ModelVersion, ModelScore, ModelAnomaly, ModelDecision),
                Texts = JsonSerializer.Deserialize<Dictionary<string, string>>(Texts)!,
                Listed = JsonSerializer.Deserialize<List<ListHit>>(Listed)!,
                WithoutHistory = WithoutHistory,
            },
        };
    }
}
