using Ecom.Analytics.Sales;
using Ecom.Analytics.Stats.Blocks;
using Ecom.Analytics.Visits;
using Ecom.Contracts.Customers;
using Ecom.Messaging.Erasures;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Analytics.Privacy;

/// <summary>Removes a customer's ids and texts in one transaction. Their amounts and counts remain.</summary>
internal sealed class ErasureStore(NpgsqlDataSource database, ErasedIds erased, SalesErasureStore sales) : IErasureStore
{
    public async Task EraseAsync(CustomerErased message, CancellationToken cancellation)
    {
        await using var connection = await database.OpenTransactionAsync(cancellation);
        await ErasureLock.TakeAsync(connection, cancellation);
        await erased.RecordAsync(connection, message, cancellation);
        await sales.EraseAsync(connection, message, cancellation);
        await VisitErasureStore.EraseAsync(connection, message, cancellation);
        await ErasedPersonStore.UnlinkAsync(connection, message, cancellation);
        await BlockWriter.DeleteChangedAsync(connection, cancellation);
        await connection.CommitAsync(cancellation);
    }
}
