using Ecom.Analytics.Customers;
using Ecom.Analytics.Products;
using Ecom.Analytics.Sales;
using Ecom.Analytics.Tables;
using Ecom.Analytics.Visits;
using Ecom.Contracts.Catalogue;
using Ecom.Contracts.Customers;
using Ecom.Messaging;
using Ecom.Messaging.Pages;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Analytics.Messages;

/// <summary>
/// Writes the messages about orders, products and customers. Writing one again changes nothing, so there is no inbox.
/// </summary>
internal sealed class SalesWriter
{
    private const int MaxBatchSize = Page.MaxItems;

    private readonly NpgsqlDataSource _database;
    private readonly ErasedIds _erased;
    private readonly OrderWriter _orders;
    private readonly MergeStore _merges;
    private readonly MessageBatcher<object> _batches;

    public SalesWriter(
        NpgsqlDataSource database,
        ErasedIds erased,
        OrderWriter orders,
        MergeStore merges,
        IOptions<AnalyticsOptions> options)
    {
        (_database, _erased, _orders, _merges) = (database, erased, orders, merges);
        _batches = new(MaxBatchSize, WriteAsync, linger: options.Value.WriteInterval)
        {
            FlushThreshold = MessageBatcher<object>.Backlog,
            AlwaysLingers = true,
        };
    }

    /// <summary>Writes a message together with others that arrive at the same time.</summary>
    public Task RecordAsync(object message, CancellationToken cancellation) =>
        _batches.WriteAsync(message, cancellation);

    /// <summary>Writes messages in one transaction, and then applies the merges among them.</summary>
    public async Task WriteAsync(IReadOnlyList<object> messages, CancellationToken cancellation)
    {
        await using (var connection = await _database.OpenConnectionAsync(cancellation))
        {
            await using var transaction = await connection.BeginTransactionAsync(cancellation);
            await ErasureLock.TakeAsync(connection, cancellation);
            var (erased, ledgers) = await ReadAsync(connection, messages, cancellation);
            await ProductWriter.WriteAsync(connection, messages.OfType<ProductChanged>(), cancellation);
            await CustomerWriter.WriteAsync(connection, messages, erased, cancellation);
            await _orders.WriteAsync(connection, messages, ledgers, erased, cancellation);
            await transaction.CommitAsync(cancellation);
        }

        foreach (var merge in messages.OfType<CustomerIdentified>().Where(message => message.MergedId is not null))
        {
            await _merges.MergeAsync(merge.MergedId!, merge.CustomerId, cancellation);
        }
    }

    private async Task<(ErasedSet Erased, Dictionary<string, string> Ledgers)> ReadAsync(
        NpgsqlConnection connection, IReadOnlyList<object> messages, CancellationToken cancellation)
    {
        string[] keys = [.. messages.Select(OrderRecord.GetKey).OfType<string>()];
        await using var batch = new NpgsqlBatch(connection);
        batch.Add(AttributionWriter.UseIndexes);
        var lookup = _erased.AddLookup(batch, messages.SelectMany(ErasableIds.Get));
        batch.Add("select order_key, ledger from orders where order_key = any($1)", keys.Column(key => key));

        await using var reader = await batch.ExecuteReaderAsync(cancellation);
        await reader.NextResultAsync(cancellation);
        var erased = await lookup.ReadAsync(reader, cancellation);
        await reader.NextResultAsync(cancellation);
        var ledgers = new Dictionary<string, string>();
        while (await reader.ReadAsync(cancellation))
        {
            ledgers.Add(reader.GetString(0), reader.GetString(1));
        }

        return (erased, ledgers);
    }
}
