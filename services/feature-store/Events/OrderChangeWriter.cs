using Ecom.Contracts.Orders;
using Ecom.Features;
using Ecom.Features.Online;
using Ecom.Messaging;
using Ecom.Messaging.Pages;
using Ecom.Storage.Orders;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.FeatureStore.Events;

/// <summary>Replaces the events of changed orders, and recomputes the features that depend on orders.</summary>
/// <remarks>Distinct counts and times cannot be subtracted from, so other writers wait for the recomputation.</remarks>
internal sealed class OrderChangeWriter
{
    private readonly NpgsqlDataSource _database;
    private readonly EventWriter _events;
    private readonly OnlineFeatures _online;
    private readonly PartitionStore _months;
    private readonly TimeProvider _clock;
    private readonly MessageBatcher<OrderChanged> _batcher;

    public OrderChangeWriter(
        NpgsqlDataSource database, EventWriter events, OnlineFeatures online, PartitionStore months, TimeProvider clock)
    {
        (_database, _events, _online, _months, _clock) = (database, events, online, months, clock);
        _batcher = new MessageBatcher<OrderChanged>(Page.MaxItems, RecordBatchAsync);
    }

    /// <summary>Records a change in a batch with others. An outdated or repeated one has no effect.</summary>
    public Task RecordAsync(OrderChanged change, CancellationToken cancellation) =>
        _batcher.WriteAsync(change, cancellation);

    private async Task RecordBatchAsync(IReadOnlyList<OrderChanged> group, CancellationToken cancellation)
    {
        await _months.EnsureAsync(
            group.SelectMany(one => ShopEvents.From(one.Current))
                .Select(one => DateTimeOffset.FromUnixTimeMilliseconds(one.AtMs)),
            cancellation);
        await using var connection = await _database.OpenTransactionAsync(cancellation);
        await WriterLockStore.AcquireExclusiveAsync(connection, cancellation);
        var changes = await ChangedOrders.AdvanceAsync(
            connection, group, one => (one.OrderId, one.Version), cancellation);
        RecordedMessage[] current =
        [
            .. changes.SelectMany(one => ShopEvents.From(one.Current))
                .GroupBy(one => one.Id, (id, events) => new RecordedMessage(id, [.. events])),
        ];
        var removed = await OrderEventStore.DeleteAsync(
            connection, changes, [.. current.Select(one => one.MessageId)], cancellation);
        var added = await _events.WriteToMonthsAsync(
            connection, await _events.WithoutErasedAsync(connection, current, cancellation), true, cancellation);
        var affected = removed.Concat(added).SelectMany(one => one.Events).SelectMany(_online.Set.GetAffectedEntities);
        foreach (var entities in affected.Distinct().GroupBy(entity => entity.Kind))
        {
            await RecomputeAsync(connection, entities, cancellation);
        }

        await connection.CommitAsync(cancellation);
    }

    private async Task RecomputeAsync(
        NpgsqlConnection connection, IGrouping<EntityKind, EntityKey> entities, CancellationToken cancellation)
    {
        var set = new FeatureSet(_online.Set.GetDefinitions(entities.Key)
            .Where(definition => definition.Events.Any(ShopEvents.OrderKinds.Contains)));
        var now = _clock.GetUtcNow();
        var messages = await OrderEventStore.ReadAsync(connection, entities, now - set.Reach, cancellation);
        var deltas = set.Fold([.. messages.Select(one => KeyValuePair.Create(one.MessageId, one.Events))], now)
            .ToDictionary(delta => delta.Entity);
        await Task.WhenAll(entities.Select(entity =>
            _online.ReplaceAsync(entity, set.Definitions, deltas.GetValueOrDefault(entity), cancellation)));
    }
}
