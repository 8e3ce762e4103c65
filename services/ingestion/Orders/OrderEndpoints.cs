using System.Text.Json.Serialization;
using Ecom.Contracts;
using Ecom.Contracts.Orders;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Ledger;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Ingestion.Orders;

/// <summary>Shows the current state of an order.</summary>
internal static class OrderEndpoints
{
    public static void MapOrders(this IEndpointRouteBuilder app) =>
        app.MapGet("/v1/orders/{orderId}", GetOrder).WithName(nameof(GetOrder))
            .RequireScope(Scopes.Read, Scopes.Customers).WithTags("Orders")
            .ProducesErrors(404)
            .WithSummary("Returns the newest version of an order, with its edits, refunds and ledger.")
            .WithDescription("To find the order that lists a payment, write payment: and the payment's id.");

    private static async Task<Results<Ok<OrderResponse>, ProblemHttpResult>> GetOrder(
        string orderId, OrderStore orders, CancellationToken cancellation)
    {
        var history = await orders.ReadAsync(orderId, cancellation);
        while (history.MovedTo is { } other)
        {
            history = await orders.ReadAsync(other, cancellation);
        }

        if (history is { Order: null, Cancellation: null, Refunds: [], PartialCancellations: [], IsAwaited: false })
        {
            return TypedResults.Problem(
                title: "Unknown order",
                detail: "No order has this id. In a path, write # as %23 and / as %2F.",
                statusCode: StatusCodes.Status404NotFound);
        }

        var edits = history.Version == 1 ? [] : await orders.ReadEditsAsync(history.OrderId, cancellation);
        return TypedResults.Ok(
            OrderResponse.From(history) with { Edits = [.. edits.Select(edit => edit.WithShopTime(history))] });
    }
}

/// <summary>The current state of an order.</summary>
internal sealed record OrderResponse
{
    public required string OrderId { get; init; }

    /// <summary>Either placed, cancelled, or missing if only a refund or cancellation has arrived.</summary>
    public required string Status { get; init; }

    /// <summary>The version of the latest OrderChanged message, or 1 if there is none.</summary>
    public required int Version { get; init; }

    public string? CustomerId { get; init; }

    /// <summary>Whether the buyer may only have typed the customer's address, without signing in.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsGuest { get; init; }

    public string? AnonymousId { get; init; }

    public DateTimeOffset? PlacedAt { get; init; }

    /// <summary>The newest updated_at of an Order Completed event; null if none had one.</summary>
    public DateTimeOffset? UpdatedAt { get; init; }

    public DateTimeOffset? CancelledAt { get; init; }

    /// <summary>The shop's reason for the cancellation.</summary>
    public string? CancellationReason { get; init; }

    /// <summary>The edits, oldest first. It is null in a customer's export, which has them as events.</summary>
    public IReadOnlyList<OrderRevision>? Edits { get; init; }

    /// <summary>The lines after edits and partial cancellations. They include returned goods.</summary>
    public required IReadOnlyList<OrderLine> Lines { get; init; }

    /// <summary>The total before refunds.</summary>
    public Money? Total { get; init; }

    public Money? Tax { get; init; }

    public Money? Shipping { get; init; }

    public required IReadOnlyList<string> PaymentIds { get; init; }

    /// <summary>The sum of the refunds, in minor units of the base currency.</summary>
    public required long Refunded { get; init; }

    /// <summary>The refunds that count.</summary>
    public required IReadOnlyList<OrderRefund> Refunds { get; init; }

    /// <summary>The refunded total according to each system. The largest counts.</summary>
    public required IReadOnlyList<RefundReporter> Reporters { get; init; }

    /// <summary>The dated entries that every report adds up, oldest first.</summary>
    public required IReadOnlyList<LedgerEntry> Ledger { get; init; }

    public static OrderResponse From(OrderHistory history)
    {
        var (state, order) = (history.Published, history.Published.Order);
        return new OrderResponse
        {
            OrderId = history.OrderId,
            Status = order is null ? "missing" : state.Cancellation is null ? "placed" : "cancelled",
            Version = history.Version,
            CustomerId = order?.CustomerId,
            IsGuest = order?.IsGuest ?? false,
            AnonymousId = order?.AnonymousId,
            PlacedAt = order?.PlacedAt,
            UpdatedAt = history.UpdatedAt,
            CancelledAt = state.Cancellation?.CancelledAt,
            CancellationReason = state.Cancellation?.Reason,
            Lines = order?.Lines ?? [],
            Total = order?.Total,
            Tax = order?.Tax,
            Shipping = order?.Shipping,
            PaymentIds = history.PaymentIds,
            Refunded = Sum(state.Refunds),
            Ledger = state.GetEntries(),
            Refunds =
            [
                .. state.Refunds.OrderBy(refund => refund.RefundedAt)
                    .Select(one => new OrderRefund(one.RefundId, one.RefundedAt, one.Total, one.Lines, one.PaidBack)),
            ],
            Reporters =
            [
                .. history.GetCounted().GroupBy(report => report.ReportedBy)
                    .OrderBy(reports => reports.Key, StringComparer.Ordinal)
                    .Select(reports => new RefundReporter(reports.Key, Sum(RefundLedger.Reconcile(reports)))),
            ],
        };

        static long Sum(IEnumerable<OrderRefunded> refunds) => refunds.Sum(refund => refund.Total.BaseAmount);
    }
}

/// <summary>A refund of an order, with the goods that were returned.</summary>
internal sealed record OrderRefund(
    string RefundId, DateTimeOffset RefundedAt, Money Total, IReadOnlyList<OrderLine> Lines, Money? PaidBack);

/// <summary>A system that reported refunds.</summary>
/// <param name="ReportedBy">Its name; null for refunds without reported_by.</param>
/// <param name="Refunded">The sum of its refunds, in minor units of the base currency.</param>
internal sealed record RefundReporter(string? ReportedBy, long Refunded);
