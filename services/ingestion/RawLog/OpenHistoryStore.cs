using Ecom.Contracts.Models;
using Ecom.Messaging;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Ingestion.RawLog;

/// <summary>Publishes where a history begins and ends. <c>arriving_history</c> has a row while one is open.</summary>
internal sealed class OpenHistoryStore(NpgsqlDataSource database, Outbox outbox)
{
    /// <summary>A statement that lets the history end without waiting for a pause.</summary>
    public const string Finish = "update arriving_history set last_at = '-infinity'";

    /// <summary>Opens a history, or keeps it open. Call it before its events are added to the outbox.</summary>
    /// <remarks>It has its own transaction, so that writers do not wait for each other on the row.</remarks>
    public async Task ExtendAsync(int orders, CancellationToken cancellation)
    {
        const string Sql = """
            insert into arriving_history as old (began_at, last_at, orders) values (now(), now(), @orders)
            on conflict (singleton) do update set last_at = now(), orders = old.orders + @orders
            returning case when began_at = now() then clock_timestamp() end
            """;

        await using var connection = await database.OpenTransactionAsync(cancellation);
        if (await connection.ExecuteScalarAsync<DateTime?>(Sql, new { orders }, cancellation) is { } at)
        {
            await PublishAsync(connection, at, isArriving: true, orders: 0, cancellation);
        }

        await connection.CommitAsync(cancellation);
    }

    /// <summary>Ends the history in the open transaction, if nothing has arrived for the given time.</summary>
    public async Task EndAsync(NpgsqlConnection connection, TimeSpan pause, CancellationToken cancellation)
    {
        const string Sql =
            "delete from arriving_history where last_at <= now() - @pause returning clock_timestamp(), orders";

        foreach (var (at, orders) in await connection.QueryAsync<(DateTime, long)>(Sql, new { pause }, cancellation))
        {
            await PublishAsync(connection, at, isArriving: false, orders, cancellation);
        }
    }

    private Task PublishAsync(
        NpgsqlConnection connection, DateTime at, bool isArriving, long orders, CancellationToken cancellation)
    {
        var change = new HistoryStateChanged
        {
            EventId = Guid.CreateVersion7(at), ChangedAt = at, IsArriving = isArriving, Orders = orders,
        };
        return outbox.AddAsync(connection, [new(change.EventId, change) { IsBulk = true }], cancellation);
    }
}
