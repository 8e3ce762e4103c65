using Ecom.Ingestion.Envelopes;
using Ecom.Ingestion.Orders;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Ingestion.Migrations;

/// <summary>Gives the guest orders that an earlier release stored to the customer who has their address.</summary>
internal sealed class EarlierGuestStore(NpgsqlDataSource database, CorrectionWriter corrections)
{
    // Only the rows of earlier releases have no value in customer_id.
    private const string Matches = """
        select order_id, holder from buyer_emails, lateral (
            select min(k.customer_id) as holder from customer_keys k where value_hash = email_hash
            having count(distinct k.customer_id) = 1) known
        where customer_id is null and is_guest and order_id is not null
        limit 300
        """;

    public async Task AssignAsync(CancellationToken cancellation)
    {
        while (await database.ExecuteScalarAsync<bool>($"select exists ({Matches})", null, cancellation))
        {
            await corrections.WriteAsync("ingestion", AssignBatchAsync, cancellation);
        }

        async Task<List<ReadEvent>> AssignBatchAsync(NpgsqlConnection connection, ReadEvent cause)
        {
            var rows = await connection.QueryAsync<(string Order, string Holder)>(Matches, null, cancellation);
            string[] ids = [.. rows.Select(row => row.Order).Distinct()];
            var histories = await OrderStore.LockAsync(connection, ids, cancellation);
            var changed = new Dictionary<string, OrderHistory>();
            foreach (var (id, holder) in rows)
            {
                if (histories[id] is { Order: { CustomerId: null } order } history)
                {
                    history.Order = order with { CustomerId = holder, PartitionKey = holder, IsGuest = true };
                    changed[id] = history;
                }
            }

            await connection.ExecuteAsync(
                "update buyer_emails set customer_id = '' where order_id = any(@ids) and customer_id is null",
                new { ids },
                cancellation);
            return await CorrectionWriter.SaveAsync(connection, changed, cause, cancellation);
        }
    }
}
