using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Storage.Orders;

/// <summary>How far an import has come, as one service sees it.</summary>
public enum ImportState
{
    /// <summary>No import affects the schedule.</summary>
    None,

    /// <summary>History is still arriving, so anything computed now would be computed again.</summary>
    Arriving,

    /// <summary>The history is complete and has to be computed.</summary>
    Ended,
}

/// <summary>
/// Tracks an import in the table <c>arriving_history</c>, so that work on the whole shop is done once, at its end.
/// </summary>
/// <remarks>
/// An import ends when ingestion announces that, or when nothing has arrived for half a minute. One that lasts longer
/// than an hour no longer delays scheduled work.
/// </remarks>
public sealed class ArrivingHistoryStore(NpgsqlDataSource database)
{
    private const string QuietSince = "now() - interval '30 seconds'";
    private const string WaitingSince = "now() - interval '1 hour'";

    // A few late orders wait for the regular schedule. Otherwise each of them would recompute the whole shop.
    private const int MinOrders = 100;

    /// <summary>Records imported orders. It locks a shared row, so call it last in the open transaction.</summary>
    public static Task RecordOrdersAsync(NpgsqlConnection connection, int orders, CancellationToken cancellation)
    {
        const string Sql = $"""
            insert into arriving_history as old (began_at, last_at, orders) values (now(), clock_timestamp(), @orders)
            on conflict (singleton) do update
            set began_at = case when old.last_at > {QuietSince} then old.began_at else now() end,
                last_at = greatest(old.last_at, excluded.last_at), orders = old.orders + excluded.orders
            """;

        return orders == 0 ? Task.CompletedTask : connection.ExecuteAsync(Sql, new { orders }, cancellation);
    }

    /// <summary>Records an imported change that has to be computed, however small the import is.</summary>
    public async Task RecordChangeAsync(CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        await RecordOrdersAsync(connection, MinOrders, cancellation);
    }

    /// <summary>Ends the import now, however small it is.</summary>
    public Task EndAsync(CancellationToken cancellation)
    {
        const string Sql = """
            insert into arriving_history (began_at, last_at, orders) values (now(), '-infinity', @MinOrders)
            on conflict (singleton) do update set last_at = excluded.last_at, orders = excluded.orders
            """;

        return database.ExecuteAsync(Sql, new { MinOrders }, cancellation);
    }

    /// <summary>Forgets the import. Call it when a computation is about to read all that has arrived.</summary>
    public Task ClearAsync(CancellationToken cancellation) =>
        database.ExecuteAsync("delete from arriving_history", null, cancellation);

    /// <summary>Returns the state of the import.</summary>
    public async Task<ImportState> ReadStateAsync(CancellationToken cancellation)
    {
        const string Sql =
            $"select last_at <= {QuietSince}, began_at <= {WaitingSince}, orders from arriving_history";

        var rows = await database.QueryAsync<(bool IsQuiet, bool IsOverdue, long Orders)>(Sql, null, cancellation);
        return rows switch
        {
            [{ IsQuiet: false, IsOverdue: false }] => ImportState.Arriving,
            [{ IsQuiet: true, Orders: >= MinOrders }] => ImportState.Ended,
            _ => ImportState.None,
        };
    }
}
