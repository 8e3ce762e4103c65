using System.Diagnostics;
using Ecom.Contracts.Payments;
using Ecom.Features;
using Ecom.Fraud.Features;
using Ecom.Fraud.Labels;
using Ecom.Fraud.Payments;
using Ecom.Fraud.Rules;
using Ecom.Fraud.Scoring;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Fraud.Replay;

/// <summary>Compares two rule sets on stored payments, which it replays for the features that they lack.</summary>
internal sealed class RuleComparisonReader(
    NpgsqlDataSource database, BacktestStore backtests, PolicyStore policies, IOptions<FraudOptions> options)
{
    private const int MaxTested = 4_000;
    private const int MaxBefore = 1_000;
    private const int PageSize = 200;

    // The history of the tested payments is limited to those just before them, the first payment of each of their
    // customers, and the newest frauds.
    private const string Replayed = $"""
        with recent as (
            select payment_id, customer_id, row_number() over (order by attempted_at desc) <= @MaxTested as is_tested
            from (
                select payment_id, customer_id, attempted_at from decisions where attempted_at < @To
                order by attempted_at desc limit @MaxTested + @MaxBefore) as newest),
        chosen as (
            select payment_id, is_tested from recent
            union all
            select (
                select (array_agg(payment_id order by attempted_at))[1] from decisions
                where customer_id = buyer.customer_id), false
            from (select distinct customer_id from recent where is_tested) as buyer
            union all
            (select payment_id, false from labels where fraud and known_at < @To order by position desc
             limit @MaxBefore))
        select decisions.payment_id, bool_or(is_tested), (
            select case when fraud then known_at end from labels where labels.payment_id = decisions.payment_id
            order by {LabelStore.Newest} limit 1)
        from chosen join decisions on decisions.payment_id = chosen.payment_id
        group by decisions.payment_id
        order by attempted_at, decided_at
        """;

    private static readonly TimeSpan _timeLimit = TimeSpan.FromSeconds(45);

    public async Task<RuleComparison> CompareAsync(
        RuleSet current, RuleSet offered, DateTimeOffset to, CancellationToken cancellation)
    {
        var timer = Stopwatch.StartNew();
        var policy = await policies.ReadCurrentAsync(cancellation);
        var replay = new PaymentReplay(ReplayConfig.Create(options.Value, null));
        var frauds = new PriorityQueue<string, DateTimeOffset>();
        var result = new RuleComparison();
        await using var connection = await database.OpenConnectionAsync(cancellation);
        var rows = await connection.QueryAsync<(string Id, bool IsTested, DateTime? FraudAt)>(
            Replayed, new { To = to.UtcDateTime, MaxTested, MaxBefore }, cancellation);
        var sent = (await PaymentReader.ReadManyAsync(connection, [.. rows.Select(row => row.Id)], cancellation))
            .ToDictionary(payment => payment.PaymentId);
        var uses = sent.Values.SelectMany(GetEntities).CountBy(entity => entity).ToDictionary();
        foreach (var page in rows.Chunk(PageSize))
        {
            if (timer.Elapsed > _timeLimit)
            {
                return result with { Complete = false };
            }

            var tested = await backtests.ReadAsync(
                [.. page.Where(row => row.IsTested).Select(row => row.Id)], policy, cancellation);
            foreach (var (id, _, fraudAt) in page.Where(row => sent.ContainsKey(row.Id)))
            {
                ReportFrauds(replay, frauds, sent[id].AttemptedAt);
                var replayed = replay.Observe(sent[id]);
                foreach (var entity in GetEntities(sent[id]))
                {
                    if (--uses[entity] == 0)
                    {
                        replay.Forget(entity);
                    }
                }

                if (fraudAt is { } at)
                {
                    frauds.Enqueue(id, at);
                }

                if (tested.TryGetValue(id, out var past))
                {
                    var facts = past.Facts with { Vector = Complete(past.Facts.Vector, replayed) };
                    result = result.With(
                        past,
                        RiskCombiner.Decide(current, facts, policy),
                        RiskCombiner.Decide(offered, facts, policy),
                        facts.Vector.Count > past.Facts.Vector.Count);
                }
            }
        }

        return result;
    }

    private static IEnumerable<EntityKey> GetEntities(PaymentAttempted payment) =>
        PaymentVector.GetEntities(PaymentVector.ToEvent(payment));

    // A fraud counts only from the time at which the shop learned of it.
    private static void ReportFrauds(
        PaymentReplay replay, PriorityQueue<string, DateTimeOffset> frauds, DateTimeOffset until)
    {
        while (frauds.TryPeek(out var id, out var at) && at < until)
        {
            frauds.Dequeue();
            replay.Process(new PaymentDisputed
            {
                EventId = Guid.Empty,
                PaymentId = id,
                Reason = "fraudulent",
                DisputedAt = at,
                ReceivedAt = at,
                PartitionKey = id,
            });
        }
    }

    // Stored values take precedence, because they rest on the complete history.
    private static IReadOnlyDictionary<string, double?> Complete(
        IReadOnlyDictionary<string, double?> stored, NamedVector replayed) =>
        replayed.Keys.All(stored.ContainsKey) ? stored : stored.UnionBy(replayed, one => one.Key).ToDictionary();
}
