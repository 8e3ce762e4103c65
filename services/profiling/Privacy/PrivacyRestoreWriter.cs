using Ecom.Contracts.Customers;
using Ecom.Storage.Restores;

namespace Ecom.Profiling.Privacy;

/// <summary>Keeps a restore from putting people back on lists, or from sending to a removed destination.</summary>
/// <remarks>Ingestion announces the same erasures and withdrawals, but an export could overtake its messages.</remarks>
internal sealed class PrivacyRestoreWriter(ErasureStore erasure, TimeProvider clock) : IRestoreStep
{
    private const string Withdraw = """
        with withdrawn as (
            update consents c set granted = false, at = greatest(c.at, k.at), source = k.source
            from json_populate_recordset(null::consents, @kept::json) k
            where (c.customer_id, c.purpose) = (k.customer_id, k.purpose) and c.granted
            returning c.customer_id, c.purpose)
        delete from audience_members m using withdrawn w join audiences a using (purpose)
        where (m.audience_id, m.customer_id) = (a.audience_id, w.customer_id)
        """;

    private const string PauseDestinations = """
        update destinations d set api_key = k.api_key, signing_secret = k.signing_secret
        from json_populate_recordset(null::destinations, @kept::json) k
        where (k.destination_id, k.url) = (d.destination_id, d.url);
        update destinations set is_paused = true
        where (destination_id, url) not in (
            select destination_id, url from json_populate_recordset(null::destinations, @kept::json)
            where not is_paused)
        """;

    public async Task RecoverAsync(Restore restore, CancellationToken cancellation)
    {
        foreach (var id in (await restore.ReadErasedAsync(cancellation)).Customers)
        {
            var message = new CustomerErased
            {
                EventId = Guid.CreateVersion7(),
                CustomerId = id,
                AnonymousIds = [],
                RequestedAt = clock.GetUtcNow(),
                PartitionKey = id,
            };
            await erasure.DeleteRowsAsync(message, cancellation);
        }

        await restore.ApplyKeptRowsAsync("consents", Withdraw, cancellation);
        await restore.ApplyKeptRowsAsync("destinations", PauseDestinations, cancellation);
    }
}
