using Ecom.Features.Online;
using Ecom.FeatureStore.Events;
using Ecom.Storage.Customers;
using Ecom.Storage.Erasure;
using Npgsql;

namespace Ecom.FeatureStore.Customers;

/// <summary>Moves the history and online state of a merged customer.</summary>
internal sealed class MergeStore(
    NpgsqlDataSource database, ErasedIds erased, CustomerIdCache ids, OnlineFeatures online)
    : CustomerMergeStore(database, erased, ids)
{
    protected override Task LockAsync(NpgsqlConnection connection, CancellationToken cancellation) =>
        WriterLockStore.AcquireExclusiveAsync(connection, cancellation);

    protected override async Task MoveAsync(
        NpgsqlConnection connection, CustomerMerge merge, CancellationToken cancellation)
    {
        const string Sql = $"""
            with moved as (delete from profiling_consents where customer = @Source returning *)
            insert into profiling_consents as c (customer, granted, at) select @Target, granted, at from moved
            {ObjectionStore.KeepNewest};
            with gone as (update shop_events set customer = @Target where customer = @Source returning *)
            {ErasureStore.AffectedEntities}
            """;

        var seen = await ErasureStore.QueryEntitiesAsync(connection, Sql, merge, cancellation);
        await online.MergeCustomerAsync(merge.Source, merge.Target, seen, cancellation);
    }
}
