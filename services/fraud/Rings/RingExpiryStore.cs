using Ecom.Features;
using Ecom.Fraud.Payments;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Fraud.Rings;

/// <summary>Removes edges that have been unused for a long time, and splits their rings.</summary>
internal sealed class RingExpiryStore(NpgsqlDataSource database, IOptions<FraudOptions> options, TimeProvider clock)
{
    private const string IsOld =
        "noted_at < case kind when 'Ip' then @addressesBefore::timestamptz else @before::timestamptz end";

    private readonly RingOptions _options = options.Value.Rings;

    /// <summary>Removes edges that were last written longer ago than the window for their kind.</summary>
    /// <remarks>
    /// Scans all edges. An index on the write time would cost more across all payments than this hourly scan does.
    /// </remarks>
    /// <param name="max">The maximum number of customers in total.</param>
    /// <param name="batchSize">The number of customers per transaction. Each transaction holds the rings lock.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    /// <returns>The number of customers who lost edges.</returns>
    public async Task<int> RunAsync(int max, int batchSize, CancellationToken cancellation)
    {
        const string Find = $"select distinct customer_id from ring_ties where {IsOld} limit @most";

        var now = clock.GetUtcNow().UtcDateTime;
        var (before, addressesBefore) = (now - _options.Window, now - _options.GetWindow(EntityKind.Ip));
        await using var connection = await database.OpenConnectionAsync(cancellation);
        var customers = (await connection.QueryAsync<string>(
            Find, new { before, addressesBefore, most = max }, cancellation)).ToArray();
        foreach (var batch in customers.Chunk(batchSize))
        {
            await using var transaction = await connection.BeginTransactionAsync(cancellation);
            await LockStore.ShareErasureAsync(connection, cancellation);
            await LockStore.HoldRingsAsync(connection, cancellation);
            await RemoveAsync(connection, batch, before, addressesBefore, cancellation);
            await transaction.CommitAsync(cancellation);
        }

        return customers.Length;
    }

    // Locks customers before edges, and everyone affected by the split in one statement, so that payments wait only for
    // their own customers.
    private static async Task RemoveAsync(
        NpgsqlConnection connection,
        string[] customers,
        DateTime before,
        DateTime addressesBefore,
        CancellationToken cancellation)
    {
        const string Lock = """
            select ring_id from ring_customers
            where customer_id = any(@customers)
                or ring_id = any(array(select ring_id from ring_customers where customer_id = any(@customers)))
            order by customer_id collate "C"
            for update
            """;
        const string Remove = $"delete from ring_ties where customer_id = any(@customers) and {IsOld}";

        var rings = await connection.QueryAsync<Guid?>(Lock, new { customers }, cancellation);
        await connection.ExecuteAsync(Remove, new { customers, before, addressesBefore }, cancellation);
        await RingSplitWriter.RunAsync(connection, [.. rings.OfType<Guid>().Distinct()], cancellation);
    }
}
