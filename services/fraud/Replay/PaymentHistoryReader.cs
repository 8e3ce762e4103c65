using System.Data;
using System.Runtime.CompilerServices;
using System.Text.Json;
using Ecom.Features.Payments;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Features;
using Ecom.Fraud.Rings;
using Ecom.Fraud.Rules;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Fraud.Replay;

/// <summary>A label of a past payment.</summary>
/// <param name="At">The time from which the label is considered known.</param>
/// <param name="Fraud">True for fraud, false for genuine.</param>
internal readonly record struct PastLabel(DateTimeOffset At, bool Fraud);

/// <summary>
/// Reads assessed payments for training: vectors and labels with their arrival times, without any identifiers.
/// </summary>
internal sealed class PaymentHistoryReader(
    NpgsqlDataSource database, VectorStore vectors, RuleSetStore sets, IOptions<FraudOptions> options)
{
    private const int PageSize = 1_000;
    private static readonly string[] _names = [.. PaymentVector.ModelNames];

    /// <summary>
    /// Returns a header and then the payments with <c>from ≤ time &lt; to</c>, oldest first, from one consistent
    /// snapshot.
    /// </summary>
    /// <remarks>
    /// Degraded decisions are omitted, because their vectors treat entities with lost history as new. A payment that
    /// was never paid cannot be disputed, so it is included only if it has an explicit label.
    /// </remarks>
    public async IAsyncEnumerable<object> ReadAsync(
        DateTimeOffset? from, DateTimeOffset? to, [EnumeratorCancellation] CancellationToken cancellation)
    {
        yield return new PaymentHistoryHeader
        {
            Names = _names,
            Unlabelled =
            [
                .. PaymentRisk.Unlabelled.Select(at => PaymentRisk.Names[at]),
                .. RingFeatures.Names,
            ],
            LabelMaturityDays = options.Value.LabelMaturity.TotalDays,
        };
        await using var connection = await database.OpenTransactionAsync(cancellation, IsolationLevel.RepeatableRead);
        var cards = new Dictionary<long, int>();
        var (at, after) = ((from ?? DateTimeOffset.UnixEpoch).UtcDateTime, string.Empty);
        while (true)
        {
            var page = await ReadPageAsync(connection, at, after, to, cancellation);
            foreach (var row in page.Where(row => !row.Refused || row.LabelFrauds is not null))
            {
                if (!cards.TryGetValue(row.Card, out var card))
                {
                    cards[row.Card] = card = cards.Count;
                }

                var vector = await vectors.ReadAsync(row.PackedVector, cancellation);
                yield return row.ToLine(card, vector, await sets.FindAsync(row.DecidedBy, cancellation));
            }

            if (page.Count < PageSize)
            {
                yield break;
            }

            (at, after) = (page[^1].AttemptedAt, page[^1].PaymentId);
        }
    }

    // Reads in pages so that the index provides the order. Sorting years of vectors would need their full size again on
    // disk.
    private static async Task<List<Row>> ReadPageAsync(
        NpgsqlConnection connection, DateTime at, string after, DateTimeOffset? to, CancellationToken cancellation)
    {
        const string Sql = $"""
            select payment_id, attempted_at, packed_vector, decided_by,
                coalesce((revisions -> 0 ->> 'score')::float8, score) as score,
                case when model_version is not null then texts::text end as texts_beside_model, listed::text as listed,
                {DecisionRow.NeverPaid} as refused,
                hashtextextended(coalesce(card_hash, customer_id, anonymous_id, payment_id), 0) as card,
                label_times, label_frauds
            from decisions
            left join lateral (
                select array_agg(known_at order by known_at, position) as label_times,
                    array_agg(fraud order by known_at, position) as label_frauds
                from labels
                where labels.payment_id = decisions.payment_id and source <> 'maturity'
            ) as said on true
            where (attempted_at, payment_id) > (@at, @after) and not degraded
                and (@Until::timestamptz is null or attempted_at < @Until)
            order by attempted_at, payment_id
            limit @PageSize
            """;

        return await connection.QueryAsync<Row>(
            Sql, new { at, after, Until = to?.UtcDateTime, PageSize }, cancellation);
    }

    private sealed record Row
    {
        public required string PaymentId { get; init; }

        public required DateTime AttemptedAt { get; init; }

        public required byte[]? PackedVector { get; init; }

        public required string DecidedBy { get; init; }

        public required double Score { get; init; }

        public required string? TextsBesideModel { get; init; }

        public required string Listed { get; init; }

        public required bool Refused { get; init; }

        public required long Card { get; init; }

        public required DateTime[]? LabelTimes { get; init; }

        public required bool[]? LabelFrauds { get; init; }

        public PastPaymentLine ToLine(int card, NamedVector vector, RuleSet? rules) => new()
        {
            At = new DateTimeOffset(AttemptedAt),
            Values = Array.ConvertAll(_names, vector.GetValueOrDefault),
            Score = GetRuleScore(vector, rules),
            Card = card,
            Refused = Refused,
            Labels = [.. (LabelTimes ?? []).Zip(
                LabelFrauds ?? [], (at, fraud) => new PastLabel(new DateTimeOffset(at), fraud))],
        };

        // A score that includes a model's is recomputed without it, unless the rule set of that time is unavailable.
        private double GetRuleScore(IReadOnlyDictionary<string, double?> vector, RuleSet? rules) =>
            TextsBesideModel is null || rules is null ? Score : rules.Evaluate(new PaymentFacts
            {
                Vector = vector,
                Texts = JsonSerializer.Deserialize<Dictionary<string, string>>(TextsBesideModel)!,
                Listed = JsonSerializer.Deserialize<List<ListHit>>(Listed)!,
            }).Score;
    }
}

/// <summary>One payment, as a line of the NDJSON response.</summary>
internal sealed record PastPaymentLine
{
    public required DateTimeOffset At { get; init; }

    /// <summary>The feature values that the decision was based on. Null means missing.</summary>
    public required double?[] Values { get; init; }

    /// <summary>The score from the rules of that time without a model, from 0 to 1.</summary>
    public required double Score { get; init; }

    /// <summary>
    /// A number that identifies the card within this response. Without a card, it identifies the customer or visitor.
    /// </summary>
    public required int Card { get; init; }

    /// <summary>Whether nothing was paid, because the bank declined the payment or the shop blocked it.</summary>
    public required bool Refused { get; init; }

    /// <summary>The labels from disputes and analysts, oldest first.</summary>
    public required IReadOnlyList<PastLabel> Labels { get; init; }
}

/// <summary>The first line of the payment history, which describes the values.</summary>
internal sealed record PaymentHistoryHeader
{
    /// <summary>The feature names, in the order of the values.</summary>
    public required IReadOnlyList<string> Names { get; init; }

    /// <summary>The features that do not depend on labels, for use by anomaly models.</summary>
    public required IReadOnlyList<string> Unlabelled { get; init; }

    /// <summary>The number of days after which an unlabelled payment counts as genuine.</summary>
    public required double LabelMaturityDays { get; init; }
}
