using Ecom.Contracts.Models;
using Ecom.Messaging;
using MassTransit;

namespace Ecom.Fraud.Imports;

/// <summary>Queues the end of an import behind its events. A duplicate starts no model that exists.</summary>
internal sealed class HistoryImportedConsumer(ImportQueueStore imports) : IConsumer<HistoryImported>
{
    public Task Consume(ConsumeContext<HistoryImported> context) =>
        imports.AddAsync(InboxEntry.From(context), context.Message, context.CancellationToken);
}
