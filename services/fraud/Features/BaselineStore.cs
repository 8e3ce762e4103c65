using System.Text.Json;
using Ecom.Features.Payments;
using Ecom.Fraud.Payments;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Features;

/// <summary>Learns the shop's baselines from its stored decisions, and stores them for all replicas.</summary>
internal sealed class BaselineStore(NpgsqlDataSource database, VectorStore vectors)
{
    public async Task<Baselines> ReadAsync(CancellationToken cancellation) =>
        await database.ExecuteScalarAsync<string?>("select body::text from baselines", null, cancellation) is { } body
            ? JsonSerializer.Deserialize<Baselines>(body)!
            : Baselines.Prior;

    public async Task LearnAsync(DateTimeOffset now, CancellationToken cancellation)
    {
        const string Sql = """
            insert into baselines (body) values (@body::jsonb) on conflict (id) do update set body = excluded.body
            """;

        var learner = new BaselineLearner();
        var (from, to) = BaselineLearner.GetPeriod(now);
        for (; from < to; from = from.AddDays(1))
        {
            await AddDayAsync(learner, from.UtcDateTime, cancellation);
        }

        await database.ExecuteAsync(Sql, new { body = JsonSerializer.Serialize(learner.Learn(now)) }, cancellation);
    }

    private async Task AddDayAsync(BaselineLearner learner, DateTime from, CancellationToken cancellation)
    {
        const string Sql = """
            select payment_id, packed_vector, decision = 'Allow' and not step_up, (
                select fraud from labels
                where labels.payment_id = sample.payment_id and source <> 'maturity'
                order by known_at desc, position desc
                limit 1)
            from unnest(@hours) as start
            cross join lateral (
                select payment_id, packed_vector, degraded, decision, step_up from decisions
                where attempted_at >= start and attempted_at < start + interval '1 hour'
                order by attempted_at
                limit @MaxPerHour) as sample
            where not degraded
            """;

        var hours = Enumerable.Range(0, 24).Select(hour => from.AddHours(hour)).ToArray();
        var sample = (await database.QueryAsync<(string Id, byte[]? Packed, bool Allowed, bool? Fraud)>(
            Sql, new { hours, BaselineLearner.MaxPerHour }, cancellation)).ToDictionary(row => row.Id);
        await using var connection = await database.OpenConnectionAsync(cancellation);
        foreach (var ids in sample.Keys.Chunk(BaselineLearner.MaxPerHour))
        {
            foreach (var payment in await PaymentReader.ReadRowsAsync(connection, ids, cancellation))
            {
                var (id, packed, isAllowed, isFraud) = sample[payment.PaymentId];
                if (isFraud ?? !isAllowed)
                {
                    learner.Exclude(id);
                }

                learner.Add(PaymentVector.ToCounted(payment), await vectors.ReadAsync(packed, cancellation));
            }
        }
    }
}
