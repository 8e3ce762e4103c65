using Ecom.Fraud.Features;
using Ecom.Fraud.Labels;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Scoring;

/// <summary>Reads the recent decisions from which drift and the review price are computed.</summary>
internal sealed class RecentDecisionReader(NpgsqlDataSource database, VectorStore vectors)
{
    /// <summary>
    /// Returns the ids of the latest payments assessed since the given time, excluding imported ones.
    /// </summary>
    /// <remarks>
    /// Payments attempted more than a day earlier are excluded, so that an import is not scanned on every call.
    /// </remarks>
    public async Task<IReadOnlyList<string>> ListNewestAsync(
        DateTimeOffset since, int limit, CancellationToken cancellation)
    {
        const string Sql = """
            select payment_id from decisions
            where attempted_at >= @began and decided_at >= @since and not backfill and not degraded
            order by attempted_at desc
            limit @limit
            """;

        return await database.QueryAsync<string>(
            Sql, new { since = since.UtcDateTime, began = since.AddDays(-1).UtcDateTime, limit }, cancellation);
    }

    /// <summary>Returns the vectors of payments by id, omitting erased payments.</summary>
    public async Task<IReadOnlyDictionary<string, NamedVector>> ReadVectorsAsync(
        string[] payments, CancellationToken cancellation)
    {
        const string Sql =
            "select payment_id, packed_vector from decisions where payment_id = any(@payments)";

        var found = new Dictionary<string, NamedVector>();
        foreach (var (payment, packed) in
            await database.QueryAsync<(string, byte[]?)>(Sql, new { payments }, cancellation))
        {
            found[payment] = await vectors.ReadAsync(packed, cancellation);
        }

        return found;
    }

    /// <summary>Counts the labels of the given payments that a version sent to review or blocked.</summary>
    public async Task<ReviewOutcomes> CountOutcomesAsync(int version, string[] payments, CancellationToken cancellation)
    {
        const string Sql = $"""
            select count(*), count(label.fraud), count(*) filter (where label.fraud),
                coalesce(sum(model_score) filter (where label.fraud is not null), 0)::float8
            from decisions
            left join lateral (
                select fraud from labels
                where labels.payment_id = decisions.payment_id and source <> 'maturity'
                order by {LabelStore.Newest}
                limit 1) label on true
            where payment_id = any(@payments) and model_version = @version and model_decision <> 'Allow'
            """;

        var (stopped, reviewed, frauds, expected) =
            await database.QuerySingleAsync<(long, long, long, double)>(Sql, new { version, payments }, cancellation);
        return new ReviewOutcomes(stopped, reviewed, frauds, expected);
    }

    /// <summary>Returns the latest payments that a version scored, newest first, excluding imported ones.</summary>
    public async Task<IReadOnlyList<ScoredPayment>> ReadScoredAsync(
        int version, DateTimeOffset from, int limit, CancellationToken cancellation)
    {
        const string Sql = $"""
            select attempted_at, base_amount as amount, model_decision,
                case when (decision <> 'Allow' and not step_up)
                    or reasons -> 0 ->> 'code' = '{ReviewBudget.SkippedCode}'
                    then coalesce((risk ->> 'probability')::float8, model_score) else 0 end as score,
                case when decision <> 'Allow' then (
                    select case_id from alert_payments p join alerts using (alert_id)
                    where p.payment_id = decisions.payment_id) end as case_id
            from decisions
            where attempted_at >= @from and model_version = @version and not backfill
            order by attempted_at desc
            limit @limit
            """;

        return await database.QueryAsync<ScoredPayment>(
            Sql, new { version, from = from.UtcDateTime, limit }, cancellation);
    }
}

/// <summary>A payment that a model version scored.</summary>
internal sealed record ScoredPayment
{
    public required DateTimeOffset AttemptedAt { get; init; }

    /// <summary>The probability that applied, or 0 if the payment needed no review whatever the budget.</summary>
    public required double Score { get; init; }

    /// <summary>The amount in minor units of the base currency.</summary>
    public required long Amount { get; init; }

    /// <summary>The decision that the model alone would have made.</summary>
    public required string ModelDecision { get; init; }

    /// <summary>The case that contains the payment, or null if there is none.</summary>
    public Guid? CaseId { get; init; }
}
