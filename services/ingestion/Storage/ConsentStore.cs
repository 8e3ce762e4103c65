using Ecom.Contracts.Customers;
using Ecom.ServiceDefaults.Storage;
using Npgsql;

namespace Ecom.Ingestion.Storage;

/// <summary>What customers agreed to: table consents.</summary>
internal static class ConsentStore
{
    /// <summary>Writes consents in the open transaction: the newest holds, and of two at once the refusal.</summary>
    public static async Task WriteAsync(
        NpgsqlConnection connection, CustomerIdentified[] identified, CancellationToken cancellation)
    {
        const string Sql = """
            insert into consents as c (customer_id, purpose, granted, at)
            select distinct on (customer_id, purpose) customer_id, purpose, granted, at
            from unnest(@Customers, @Purposes, @Granted, @At) as said (customer_id, purpose, granted, at)
            order by customer_id, purpose, at desc, granted
            on conflict (customer_id, purpose) do update set granted = excluded.granted, at = excluded.at
            where excluded.at > c.at or (excluded.at = c.at and not excluded.granted)
            """;

        var said = identified.SelectMany(one => one.Consents, (one, consent) => (one.CustomerId, Consent: consent))
            .ToArray();
        if (said.Length > 0)
        {
            await connection.ExecuteAsync(
                Sql,
                new
                {
                    Customers = Array.ConvertAll(said, one => one.CustomerId),
                    Purposes = Array.ConvertAll(said, one => one.Consent.Purpose),
                    Granted = Array.ConvertAll(said, one => one.Consent.Granted),
                    At = Array.ConvertAll(said, one => one.Consent.At),
                },
                cancellation);
        }
    }
}
