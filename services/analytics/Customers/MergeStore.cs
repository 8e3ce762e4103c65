using Ecom.Analytics.Tables;
using Ecom.Analytics.Visits;
using Ecom.Storage.Customers;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Analytics.Customers;

/// <summary>Moves the sales and visits of a merged customer. Ledgers keep the ids that their messages had.</summary>
internal sealed class MergeStore(NpgsqlDataSource database, ErasedIds erased, CustomerIdCache ids)
    : CustomerMergeStore(database, erased, ids)
{
    protected override async Task MoveAsync(
        NpgsqlConnection connection, CustomerMerge merge, CancellationToken cancellation)
    {
        const string Sql = $"""
            {AttributionWriter.UseIndexes};
            update sales set customer_id = @Target where customer_id = @Source;
            delete from customers where customer_id = @Source
            """;

        await connection.ExecuteAsync(Sql, merge, cancellation, Timeouts.LongSeconds);
        await CustomerWriter.UpdateTypesAsync(connection, [merge.Target], cancellation);
        await AttributionWriter.MergeAsync(connection, merge, cancellation);
    }
}
