using System.Text.Json;
using Dapper;
using Ecom.Contracts.Fraud;
using Ecom.Fraud.Counters;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Features;
using Ecom.Fraud.Labels;
using Ecom.Fraud.Scoring;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Rules;

/// <summary>
/// Runs a rule over stored decisions, using their original vectors and the arrival times of their labels.
/// </summary>
internal sealed class BacktestStore(
    NpgsqlDataSource database,
    VectorStore vectors,
    RuleSetStore sets,
    PolicyStore policies,
    CounterCache counters,
    CountedPaymentReader earlier) : IDisposable
{
    public const string Busy = "Another back-test is running: try again when it has ended.";

    /// <summary>The maximum number of payments that one run reads. A larger period must be split.</summary>
    public const int MaxPayments = 2_000_000;

    // The decisions, each with its label at the chosen time and its current label.
    private const string Decided = $"""
        select payment_id, attempted_at, base_amount, decision, decided_by, without_history,
            customer_id, succeeded, policy, cleared_reasons, late_result::text as late_result,
            model_version, model_score, model_anomaly, model_decision,
            packed_vector, texts::text as texts, listed::text as listed,
            (select fraud from labels
             where labels.payment_id = decisions.payment_id and known_at <= @KnownAt
             order by {LabelStore.Newest} limit 1) as fraud_then,
            (select fraud from labels
             where labels.payment_id = decisions.payment_id
             order by {LabelStore.Newest} limit 1) as fraud_now
        from decisions
        """;

    private const string InPeriod = $"""
        {Decided}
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
    public Task<BacktestResult?> RunAsync(
        NamedRule rule,
        DateTimeOffset from,
        DateTimeOffset to,
        DateTimeOffset knownAt,
        CancellationToken cancellation) =>
        RunAloneAsync(() => TestAsync(rule, from, to, knownAt, cancellation), cancellation);

    /// <summary>Runs a test on past payments, or returns null if another one is in progress on this replica.</summary>
    public async Task<T?> RunAloneAsync<T>(Func<Task<T>> test, CancellationToken cancellation)
        where T : class
    {
        if (!await _gate.WaitAsync(0, cancellation))
        {
            return null;
        }

        try
        {
            return await test();
        }
        finally
        {
            _gate.Release();
        }
    }

    public void Dispose() => _gate.Dispose();

    // The rule's counters are always computed again, because they may be newer than the payments.
    private async Task<BacktestResult> TestAsync(
        NamedRule rule, DateTimeOffset from, DateTimeOffset to, DateTimeOffset knownAt, CancellationToken cancellation)
    {
        var used = new CounterSet([], CounterMatching.FindCounters(rule.Rule, await counters.ReadAsync(cancellation)));
        var memory = used.Counters.Count == 0 ? null : await CountBeforeAsync(used.Counters, from, cancellation);
        var current = await policies.ReadCurrentAsync(cancellation);
        var test = new Backtest(rule);
        await using var connection = await database.OpenSlowReaderAsync(cancellation);
        var rows = connection.QueryUnbufferedAsync<Row>(
            InPeriod,
            new { From = from.UtcDateTime, To = to.UtcDateTime, KnownAt = knownAt.UtcDateTime, MaxPayments },
            commandTimeout: 0);
        await foreach (var row in rows.TakeWhile(_ => memory?.IsFull != true).WithCancellation(cancellation))
        {
            var vector = await vectors.ReadAsync(row.PackedVector, cancellation);
            var policy = row.Policy is null ? null : await policies.FindAsync(row.Policy, cancellation);
            test.Add(
                row.ToPayment(used.AddTo(vector, memory?.Add(row.ToCounted()) ?? []), policy ?? current),
                await sets.FindAsync(row.DecidedBy, cancellation));
        }

        return test.ToResult() with { IsPartial = test.Payments >= MaxPayments || memory?.IsFull == true };
    }

    private async Task<CounterMemory> CountBeforeAsync(
        IReadOnlyList<Counter> used, DateTimeOffset end, CancellationToken cancellation)
    {
        var memory = new CounterMemory(used);
        var start = end < DateTimeOffset.UnixEpoch ? end : end - used.Max(counter => counter.Length);
        await foreach (var payment in earlier.ReadAsync(start, end, cancellation).TakeWhile(_ => !memory.IsFull))
        {
            memory.Add(payment);
        }

        return memory;
    }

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

        public required string Texts { get; init; }

        public required string Listed { get; init; }

        public required bool WithoutHistory { get; init; }

        public required bool? FraudThen { get; init; }

        public required bool? FraudNow { get; init; }

        public required string? CustomerId { get; init; }

        public required bool? Succeeded { get; init; }

        public required string? Policy { get; init; }

        public required string[]? ClearedReasons { get; init; }

        public required string? LateResult { get; init; }

        public CountedPayment ToCounted() => new(
            PaymentId, AttemptedAt, CustomerId, BaseAmount, Succeeded,
            JsonSerializer.Deserialize<Dictionary<string, string>>(Texts)!);

        public PastPayment ToPayment(NamedVector vector, CostPolicy policy) => new()
        {
            Policy = policy,
            PaymentId = PaymentId,
            AttemptedAt = AttemptedAt,
            BaseAmount = BaseAmount,
            Decision = Enum.Parse<FraudDecision>(Decision),
            FraudThen = FraudThen,
            FraudNow = FraudNow,
            Facts = (DecisionRow.Parse<BankResult>(LateResult) ?? BankResult.None).ApplyTo(new PaymentFacts
            {
                Vector = vector,
                Opinion = DecisionRow.ToPrediction(ModelVersion, ModelScore, ModelAnomaly, ModelDecision),
                Texts = JsonSerializer.Deserialize<Dictionary<string, string>>(Texts)!,
                Listed = JsonSerializer.Deserialize<List<ListHit>>(Listed)!,
                WithoutHistory = WithoutHistory,
                ClearedReasons = ClearedReasons ?? [],
            }),
        };
    }
}
