using System.Text.Json;
using Ecom.Contracts.Models;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Labels;
using Ecom.Fraud.Payments;
using Ecom.Messaging;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Fraud.Scoring;

/// <summary>
/// Measures the champion's and challenger's scores against matured labels, and publishes the results.
/// </summary>
/// <remarks>
/// Each day it measures the latest week whose labels have matured. Unpaid payments have no label unless an analyst
/// added one, so both models are evaluated on payments that were allowed or reviewed.
/// </remarks>
internal sealed class QualityStore(NpgsqlDataSource database, Outbox outbox, IOptions<FraudOptions> options)
{
    // The maximum number of payments from one week that are evaluated against their labels.
    private const int MaxEvaluatedPayments = 100_000;

    private static readonly TimeSpan _window = TimeSpan.FromDays(7);

    static QualityStore() => JsonColumn.Map<IReadOnlyDictionary<string, double>>();

    /// <summary>Measures the latest window whose labels have matured, unless it was measured already.</summary>
    /// <returns>The number of versions measured.</returns>
    public async Task<int> MeasureAsync(DateTimeOffset now, CancellationToken cancellation)
    {
        var due = now - options.Value.LabelMaturity - TimeSpan.FromDays(1);
        var to = new DateTimeOffset(due.UtcTicks - (due.UtcTicks % TimeSpan.TicksPerDay), TimeSpan.Zero);
        await using var connection = await database.OpenConnectionAsync(cancellation);
        if (await connection.ExecuteScalarAsync<bool>(
            "select coalesce((select max(to_at) from model_outcomes) >= @to, not exists (select from models))",
            new { to = to.UtcDateTime },
            cancellation))
        {
            return 0;
        }

        var labelled = await ReadAsync(connection, to - _window, to, cancellation);
        var measured = ScoreQuality.Compute(labelled, to - _window, to);
        await using var transaction = await connection.BeginTransactionAsync(cancellation);
        foreach (var outcomes in measured)
        {
            await SaveAsync(connection, outcomes, cancellation);
        }

        await transaction.CommitAsync(cancellation);
        return measured.Length;
    }

    /// <summary>Returns the measurements, newest first.</summary>
    public async Task<IReadOnlyList<ModelOutcomes>> ListAsync(int limit, CancellationToken cancellation)
    {
        const string Sql = """
            select version, from_at as from, to_at as to, metrics::text as metrics, sample as payments
            from model_outcomes
            order by to_at desc, version desc
            limit @limit
            """;

        return await database.QueryAsync<ModelOutcomes>(Sql, new { limit }, cancellation);
    }

    private static async Task<List<ScoredLabel>> ReadAsync(
        NpgsqlConnection connection, DateTimeOffset from, DateTimeOffset to, CancellationToken cancellation)
    {
        const string Sql = $"""
            select version, score, fraud
            from (
                select model_version, model_score, challenger_version, challenger_score, label.fraud
                from decisions
                join lateral (
                    select fraud, source from labels
                    where labels.payment_id = decisions.payment_id
                    order by {LabelStore.Newest}
                    limit 1) label on true
                where attempted_at >= @from and attempted_at < @to and not backfill
                    and (model_version is not null or challenger_version is not null)
                    and not ({DecisionRow.NeverPaid} and label.source = 'maturity')
                order by attempted_at desc
                limit @limit) as payment
            cross join lateral (values
                (model_version, model_score), (challenger_version, challenger_score)) as scored (version, score)
            where version is not null
            """;

        return await connection.QueryAsync<ScoredLabel>(
            Sql,
            new { from = from.UtcDateTime, to = to.UtcDateTime, limit = MaxEvaluatedPayments },
            cancellation);
    }

    private async Task SaveAsync(
        NpgsqlConnection connection, ModelOutcomesMeasured outcomes, CancellationToken cancellation)
    {
        const string Sql = """
            insert into model_outcomes (version, from_at, to_at, metrics, sample)
            values (@Version, @From, @To, @metrics::jsonb, @SampleSize)
            on conflict do nothing
            """;

        var inserted = await connection.ExecuteAsync(
            Sql,
            new
            {
                outcomes.Version,
                From = outcomes.From.UtcDateTime,
                To = outcomes.To.UtcDateTime,
                metrics = JsonSerializer.Serialize(outcomes.Metrics),
                outcomes.SampleSize,
            },
            cancellation);
        if (inserted == 0)
        {
            return;
        }

        await outbox.AddAsync(
            connection,
            [new OutboxMessage(PaymentIds.Outcomes(outcomes.Version, outcomes.To), outcomes)],
            cancellation);
    }
}
