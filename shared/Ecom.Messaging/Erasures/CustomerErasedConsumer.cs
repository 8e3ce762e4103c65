using Ecom.Contracts.Customers;
using Ecom.Messaging.Failures;
using Ecom.Storage.Erasure;
using MassTransit;
using Npgsql;

namespace Ecom.Messaging.Erasures;

/// <summary>Erases a person from the service and its failed messages, unless they have been reinstated since.</summary>
internal sealed class CustomerErasedConsumer(
    NpgsqlDataSource database, ErasedIds erased, IErasureStore store, ErasureReportStore reports)
    : IConsumer<CustomerErased>
{
    public async Task Consume(ConsumeContext<CustomerErased> context)
    {
        var (message, cancellation) = (context.Message, context.CancellationToken);
        string[] ids = [store.ToStoredId(message.CustomerId), .. message.AnonymousIds.Select(store.ToStoredBrowser)];
        if (await erased.IsReinstatedAsync(database, ids, message.RequestedAt, cancellation))
        {
            return;
        }

        // A second erasure would reach the destinations again, and could end a hold before its verdict is delivered.
        var isApplied = message.IsRepeat
            && (await erased.ReadStatusAsync(database, ids[0], cancellation)).RequestedAt >= message.RequestedAt;
        if (!isApplied)
        {
            await store.EraseAsync(message, cancellation);
            await using var connection = await database.OpenConnectionAsync(cancellation);
            await ParkedErasureStore.EraseAsync(connection, message, context.MessageId, cancellation);
            await erased.FinishAsync(connection, ids, message.RequestedAt, cancellation);
        }

        await reports.ReportAsync(message.CustomerId, reported: null, cancellation);
    }
}
