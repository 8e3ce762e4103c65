using System.Diagnostics;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Catalogue;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Orders;
using Ecom.Contracts.Payments;
using Ecom.Ingestion.Envelopes;

namespace Ecom.Ingestion.Events;

/// <summary>Tags a request's span with the ids in its events, so that its trace can be found by any of them.</summary>
internal static class BusinessIds
{
    private const int MaxIdsPerKind = 64;

    public static void Tag(Activity? span, IReadOnlyCollection<ReadEvent> events)
    {
        if (span is not { IsAllDataRequested: true })
        {
            return;
        }

        Set("ecom.order.id", events.Select(GetOrder));
        Set("ecom.customer.id", events.Select(read => read.CustomerId));
        Set("ecom.payment.id", events.Select(GetPayment));

        // Nearly every event has these, so only the events that the trace follows add theirs.
        var traced = events.Where(read => read.TraceParent is not null).ToArray();
        Set("ecom.product.id", traced.SelectMany(GetProducts));
        Set("ecom.event.id", traced.SelectMany(read => new[] { read.EventId.ToString(), GetMessageId(read) }));

        void Set(string name, IEnumerable<string?> ids)
        {
            string[] known = [.. ids.OfType<string>().Distinct().Take(MaxIdsPerKind)];
            span.SetTag(name, known.Length > 0 ? known : null);
        }
    }

    // The console hashes customer ids, but not the message id of an identify event that was made from one.
    private static string? GetMessageId(ReadEvent read) =>
        read is { Kind: nameof(CustomerIdentified), CustomerId: { } id }
        && read.MessageId.Contains(id, StringComparison.Ordinal) ? null : read.MessageId;

    private static string? GetOrder(ReadEvent read) => read.Message switch
    {
        OrderPlaced placed => placed.OrderId,
        OrderCancelled cancelled => cancelled.OrderId,
        OrderRefunded refunded => refunded.OrderId,
        PaymentAttempted attempted => attempted.OrderId,
        _ => null,
    };

    private static string? GetPayment(ReadEvent read) => read.Message switch
    {
        PaymentAttempted attempted => attempted.PaymentId,
        PaymentDisputed disputed => disputed.PaymentId,
        _ => null,
    };

    private static IEnumerable<string> GetProducts(ReadEvent read) => read.Message switch
    {
        Interaction { ProductId: { } id } => [id],
        CustomEvent { ProductId: { } id } => [id],
        ProductChanged product => [product.ProductId],
        OrderPlaced placed => placed.Lines.Select(line => line.ProductId),
        _ => [],
    };
}
