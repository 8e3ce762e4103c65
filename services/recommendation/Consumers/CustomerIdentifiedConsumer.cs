using Ecom.Contracts.Customers;
using Ecom.Recommendation.Jobs;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Storage;
using Ecom.ServiceDefaults.Messaging;
using MassTransit;

namespace Ecom.Recommendation.Consumers;

/// <summary>Hands a browser's history, cart and what it hid over to the customer it turned out to be.</summary>
[Gathered(InBundles = true)]
internal sealed class CustomerIdentifiedConsumer(
    BrowserLinks links, Reactions reactions, ImportedVisitors imported)
    : IConsumer<CustomerIdentified>
{
    public async Task Consume(ConsumeContext<CustomerIdentified> context)
    {
        var identified = context.Message;
        if (identified.AnonymousId is not { } anonymousId)
        {
            return;
        }

        await links.AddAsync(
            InboxEntry.Of(context), identified.CustomerId, anonymousId, identified.IdentifiedAt,
            context.CancellationToken);

        // Of a redelivered message too: it may have been interrupted here.
        string[] both = [Visitor.Customer(identified.CustomerId), Visitor.Anonymous(anonymousId)];
        await (identified.Backfill
            ? imported.AddAsync(both, context.CancellationToken)
            : reactions.ApplyAsync(both, context.CancellationToken));
    }
}
