using Ecom.Features;
using Ecom.Fraud.Features;
using Ecom.Fraud.Payments;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Decisions;

/// <summary>Keeps the payments that must be screened again, and reads the payments around them.</summary>
internal sealed class RescreeningStore(NpgsqlDataSource database)
{
    private const int PageSize = 500;

    // This bounds the memory. A payment that is left out stays in the state as Redis has counted it.
    private const int MaxNeighbours = 10_000;

    /// <summary>Adds a command to a batch that queues those of the decisions that are degraded.</summary>
    public static void Add(NpgsqlBatch batch, IEnumerable<Decision> decisions)
    {
        if (decisions.Where(one => one is { Degraded: true, Backfill: false }).ToArray() is [_, ..] degraded)
        {
            var times = Array.ConvertAll(degraded, one => one.AttemptedAt.UtcDateTime);
            batch.Add(
                "insert into rescreenings select * from unnest($1, $2) on conflict do nothing",
                new NpgsqlParameter<string[]> { TypedValue = [.. degraded.Select(one => one.PaymentId)] },
                new NpgsqlParameter<DateTime[]> { TypedValue = times });
        }
    }

    /// <summary>Returns the oldest payments, of at most an hour. There are none until Redis has caught up.</summary>
    public async Task<List<PaymentRow>> ReadDueAsync(CancellationToken cancellation)
    {
        const string Sql = """
            select payment_id from rescreenings r
            where attempted_at < (select min(attempted_at) from rescreenings) + interval '1 hour'
                and not exists (select from uncounted where deferred)
                and (select attempt from uncounted where payment_id = r.payment_id) is not true
            order by attempted_at, payment_id limit @PageSize
            """;

        await using var connection = await database.OpenConnectionAsync(cancellation);
        var due = await connection.QueryAsync<string>(Sql, new { PageSize }, cancellation);
        return due is [] ? [] : await PaymentReader.ReadRowsAsync(connection, [.. due], cancellation);
    }

    /// <summary>
    /// Returns the due payments and their neighbours in time order. These are all later payments, the earlier ones of
    /// the same buyers, and those of the day before, whose short windows Redis may have dropped since.
    /// </summary>
    public async Task<List<(PaymentRow Row, bool IsHeld)>> ReadAroundAsync(
        IReadOnlyList<PaymentRow> due, IEnumerable<EntityKey> personal, CancellationToken cancellation)
    {
        const string Columns = "payment_id, attempted_at, decided_at, degraded and decision <> 'Allow' as is_held";
        const string Sql = $"""
            with related as materialized (
                select {Columns} from decisions d
                where {IdentifierQuery.Values} && @ids or customer_id = any(@ids)
                    or (customer_id is null and anonymous_id = any(@ids)))
            select payment_id, is_held from (
                select {Columns} from decisions where payment_id = any(@own)
                union
                (select * from related order by attempted_at desc limit @MaxNeighbours)
                union
                (select {Columns} from decisions where attempted_at >= @from order by attempted_at limit @MaxNeighbours)
                union
                (select {Columns} from decisions
                 where attempted_at < @from and attempted_at > @from - interval '25 hours'
                 order by attempted_at desc limit @MaxNeighbours)) as found
            order by attempted_at, decided_at, payment_id
            """;

        var arguments = new
        {
            own = due.Select(row => row.PaymentId).ToArray(),
            ids = personal.Select(entity => entity.Id).Distinct().ToArray(),
            from = due.Min(row => row.AttemptedAt).UtcDateTime,
            MaxNeighbours,
        };
        await using var connection = await database.OpenConnectionAsync(cancellation);
        var found = await connection.QueryAsync<(string Id, bool IsHeld)>(Sql, arguments, cancellation);
        var rows = await PaymentReader.ReadRowsAsync(connection, [.. found.Select(one => one.Id)], cancellation);
        return [.. found.Join(rows, one => one.Id, row => row.PaymentId, (one, row) => (row, one.IsHeld))];
    }

    /// <summary>Stores what the second screening has read, and takes the payment off the queue.</summary>
    public static Task FinishAsync(
        NpgsqlConnection connection, Decision decision, byte[] vector, CancellationToken cancellation)
    {
        const string Sql = """
            update decisions
            set packed_vector = @vector, new_buyer = @newBuyer, familiar = @familiar,
                own_card = @ownCard, model_version = @Version, model_score = @Score, model_anomaly = @Anomaly,
                model_decision = @byModel, fallback = @Fallback
            where payment_id = @PaymentId;
            delete from rescreenings where payment_id = @PaymentId
            """;

        var arguments = new
        {
            decision.PaymentId,
            vector,
            newBuyer = PaymentVector.IsNewBuyer(decision.Vector),
            familiar = PaymentVector.IsFamiliar(decision.Vector),
            ownCard = PaymentVector.IsOwnCard(decision.Vector),
            decision.Prediction?.Version,
            decision.Prediction?.Score,
            decision.Prediction?.Anomaly,
            byModel = decision.Prediction?.Decision.ToString(),
            decision.Fallback,
        };
        return connection.ExecuteAsync(Sql, arguments, cancellation);
    }
}
