using Ecom.Contracts;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Catalogue;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Orders;
using Ecom.Contracts.Profiles;

namespace Ecom.IntegrationTests.Analytics;

/// <summary>Creates messages with amounts in pence. Set other fields with <c>with</c>.</summary>
internal static class ShopMessages
{
    public static Money Pence(long amount) =>
        new() { Amount = amount, Currency = "GBP", BaseAmount = amount, BaseCurrency = "GBP" };

    public static OrderLine Line(string product, long price, int quantity = 1, long? list = null, long? cost = null) =>
        new()
        {
            ProductId = product,
            Quantity = quantity,
            UnitPrice = Pence(price),
            ListPrice = list is null ? null : Pence(list.Value),
            Cost = cost is null ? null : Pence(cost.Value),
        };

    public static OrderPlaced Order(string id, string? customer, DateTimeOffset at, params OrderLine[] lines) => new()
    {
        EventId = Guid.NewGuid(),
        OrderId = id,
        CustomerId = customer,
        Lines = lines,
        Total = Pence(lines.Sum(line => line.UnitPrice.BaseAmount * line.Quantity)),
        Source = new Source(),
        PlacedAt = at,
        ReceivedAt = at,
        PartitionKey = customer ?? id,
    };

    public static OrderRefunded Refund(
        string id, string? order, DateTimeOffset at, long total, params OrderLine[] lines) => new()
    {
        EventId = Guid.NewGuid(),
        RefundId = id,
        OrderId = order,
        Lines = lines,
        Total = Pence(total),
        RefundedAt = at,
        ReceivedAt = at,
        PartitionKey = order ?? id,
    };

    public static OrderCancelled Cancellation(string order, DateTimeOffset at) => new()
    {
        EventId = Guid.NewGuid(),
        OrderId = order,
        CancelledAt = at,
        ReceivedAt = at,
        PartitionKey = order,
    };

    public static OrderChanged Change(string order, int version, OrderState previous, OrderState current) => new()
    {
        EventId = Guid.NewGuid(),
        OrderId = order,
        Version = version,
        Previous = previous,
        Current = current,
        ReceivedAt = AnalyticsFixture.Now,
        PartitionKey = order,
    };

    public static ProductChanged Product(
        string id, DateTimeOffset at, long version = 1, long? price = null, long? cost = null) => new()
    {
        EventId = Guid.NewGuid(),
        ProductId = id,
        Version = version,
        Name = id,
        Price = price is null ? null : Pence(price.Value),
        Cost = cost is null ? null : Pence(cost.Value),
        ChangedAt = at,
        ReceivedAt = at,
        PartitionKey = id,
    };

    public static Interaction Event(InteractionKind kind, string browser, DateTimeOffset at, string? product = null) =>
        new()
        {
            EventId = Guid.NewGuid(),
            Kind = kind,
            AnonymousId = browser,
            ProductId = product,
            Source = new Source(),
            OccurredAt = at,
            ReceivedAt = at,
            PartitionKey = browser,
        };

    public static CustomerIdentified Identified(string customer, DateTimeOffset at, string? browser = null) => new()
    {
        EventId = Guid.NewGuid(),
        CustomerId = customer,
        AnonymousId = browser,
        Source = new Source(),
        IdentifiedAt = at,
        ReceivedAt = at,
        PartitionKey = customer,
    };

    public static SegmentsAssigned Segment(string segment, DateTimeOffset at, params string[] customers) => new()
    {
        Customers = [.. customers.Select(id => new AssignedSegment { CustomerId = id, Segment = segment })],
        ModelVersion = 1,
        AssignedAt = at,
    };

    public static CustomerErased Erased(string customer, DateTimeOffset at, params string[] browsers) => new()
    {
        EventId = Guid.NewGuid(),
        CustomerId = customer,
        AnonymousIds = browsers,
        RequestedAt = at,
        PartitionKey = customer,
    };
}
