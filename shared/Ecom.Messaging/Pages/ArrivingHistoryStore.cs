using Ecom.Contracts.Models;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Messaging.Pages;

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
/// Keeps what ingestion says about an import in <c>arriving_history</c>, so that work on the whole shop is done once,
/// at its end. An import that lasts longer than an hour no longer delays scheduled work.
/// </summary>
public sealed class ArrivingHistoryStore(NpgsqlDataSource database)
{
    /// <summary>An SQL condition that holds while history is arriving, however long that takes.</summary>
    public const string IsArriving = "exists (select from arriving_history where is_arriving)";

    // A few late orders wait for the regular schedule. Otherwise each of them would recompute the whole shop.
    private const int MinOrders = 100;

    /// <summary>Stores a change, unless it or a later one is stored already.</summary>
    public Task SaveAsync(HistoryStateChanged change, CancellationToken cancellation)
    {
        const string Sql = """
            insert into arriving_history as old (began_at, last_at, orders, is_arriving)
            values (now(), @ChangedAt, @Orders, @IsArriving)
            on conflict (singleton) do update
            set began_at = now(), last_at = @ChangedAt, orders = old.orders + @Orders, is_arriving = @IsArriving
            where old.last_at < @ChangedAt
            """;

        return database.ExecuteAsync(Sql, change, cancellation);
    }

    /// <summary>Has the history computed at its end, however small it is.</summary>
    public Task RequestAsync(CancellationToken cancellation)
    {
        const string Sql = """
            insert into arriving_history (began_at, last_at, orders) values (now(), '-infinity', @MinOrders)
            on conflict (singleton) do update set orders = @MinOrders
            """;

        return database.ExecuteAsync(Sql, new { MinOrders }, cancellation);
    }

    /// <summary>Forgets the import. Call it when a computation is about to read all that has arrived.</summary>
    public Task ClearAsync(CancellationToken cancellation) =>
        database.ExecuteAsync("update arriving_history set orders = 0", null, cancellation);

    /// <summary>Returns the state of the import.</summary>
    public async Task<ImportState> ReadStateAsync(CancellationToken cancellation)
    {
        const string Sql = "select is_arriving, began_at <= now() - interval '1 hour', orders from arriving_history";

        var rows = await database.QueryAsync<(bool IsArriving, bool IsOverdue, long Orders)>(Sql, null, cancellation);
        return rows switch
        {
            [{ IsArriving: true, IsOverdue: false }] => ImportState.Arriving,
            [{ IsArriving: false, Orders: >= MinOrders }] => ImportState.Ended,
            _ => ImportState.None,
        };
    }
}
