using Ecom.Ingestion.Envelopes;
using Ecom.Ingestion.Orders;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Ingestion.Migrations;

/// <summary>Lets the orders count that an earlier release took for those of robots.</summary>
internal sealed class RobotOrderStore(NpgsqlDataSource database, CorrectionWriter corrections)
{
    private const string Take = """
        delete from robot_orders where order_id = any(array(select order_id from robot_orders limit 300))
        returning order_id
        """;

    public async Task CorrectAsync(CancellationToken cancellation)
    {
        while (await database.ExecuteScalarAsync<bool>("select exists (table robot_orders)", null, cancellation))
        {
            await corrections.WriteAsync("ingestion", CorrectBatchAsync, cancellation);
        }

        async Task<List<ReadEvent>> CorrectBatchAsync(NpgsqlConnection connection, ReadEvent cause)
        {
            var ids = await connection.QueryAsync<string>(Take, null, cancellation);
            var histories = await OrderStore.LockAsync(connection, [.. ids], cancellation);
            var changed = histories.Where(one => one.Value.Order is { Source.IsBot: true }).ToDictionary();
            foreach (var history in changed.Values)
            {
                history.Order = history.Order! with { Source = history.Order.Source with { IsBot = false } };
            }

            return await CorrectionWriter.SaveAsync(connection, changed, cause, cancellation);
        }
    }
}
