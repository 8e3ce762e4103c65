using Ecom.Analytics.Sales;
using Ecom.Analytics.Stats.Blocks;
using Ecom.Analytics.Visits;
using Ecom.Contracts.Customers;
using Ecom.Messaging.Erasures;
using Ecom.Storage.Customers;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Analytics.Privacy;

/// <summary>Removes a customer's ids and texts in one transaction. Their amounts and counts remain.</summary>
internal sealed class ErasureStore(NpgsqlDataSource database, ErasedIds erased, SalesErasureStore sales) : IErasureStore
{
    public async Task EraseAsync(CustomerErased message, CancellationToken cancellation)
    {
        const string Sql = $"""
            {MergedCustomers.Erase};
            delete from sign_ins where customer_id = @customerId or anonymous_id = any(@browsers)
            """;

        var (customerId, browsers) = (message.CustomerId, message.AnonymousIds.ToArray());
        await using var connection = await database.OpenTransactionAsync(cancellation);
        await ErasureLock.TakeAsync(connection, cancellation);
        await erased.RecordAsync(connection, [customerId, .. browsers], cancellation);
        foreach (var period in message.SharedBrowsers)
        {
            await erased.RecordPeriodAsync(connection, period.AnonymousId, period.From, period.Until, cancellation);
        }

        await sales.EraseAsync(connection, message, cancellation);
        await VisitErasureStore.EraseAsync(connection, message, cancellation);
        await connection.ExecuteAsync(Sql, new { customerId, browsers }, cancellation);
        await BlockWriter.DeleteChangedAsync(connection, cancellation);
        await connection.CommitAsync(cancellation);
    }
}
