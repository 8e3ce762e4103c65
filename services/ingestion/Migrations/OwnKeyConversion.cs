using Ecom.Ingestion.Customers;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Ingestion.Migrations;

/// <summary>Gives the customers whom a migration has queued for matching the hashed key of their own id.</summary>
internal sealed class OwnKeyConversion(NpgsqlDataSource database, CustomerKeyStore keys) : IConversion
{
    public const string Name = "own-keys";

    public async Task ConvertAsync(CancellationToken cancellation)
    {
        var pending = await database.QueryAsync<string>(
            "select distinct customer_id from pending_matches", null, cancellation);
        await using var connection = await database.OpenConnectionAsync(cancellation);
        foreach (var ids in pending.Chunk(1_000))
        {
            await CustomerKeyStore.AddAsync(connection, keys.GetOwnKeys(ids), backfill: true, cancellation);
        }
    }
}
