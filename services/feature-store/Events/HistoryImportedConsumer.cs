using Ecom.Contracts.Models;
using Ecom.Messaging;
using MassTransit;

namespace Ecom.FeatureStore.Events;

/// <summary>Tells training that an import can be read. A duplicate starts no model that exists or is queued.</summary>
internal sealed class HistoryImportedConsumer(Outbox outbox) : IConsumer<HistoryImported>
{
    public Task Consume(ConsumeContext<HistoryImported> context)
    {
        // Training reads payments from fraud. As a bulk message, this one follows the import's products.
        var kinds = context.Message.Kinds.Except(["PaymentAttempted"]);
        var stored = new HistoryStored { EventId = Guid.NewGuid(), Kinds = [.. kinds] };
        return outbox.AddAsync(new(stored.EventId, stored) { IsBulk = true }, context.CancellationToken);
    }
}
