using Ecom.Contracts;
using Ecom.Contracts.Orders;

namespace Ecom.IntegrationTests.Messaging;

/// <summary>The smallest order: one tea for a pound.</summary>
internal static class TeaOrder
{
    public static OrderPlaced Create(string orderId)
    {
        var money = new Money { Amount = 100, Currency = "GBP", BaseAmount = 100, BaseCurrency = "GBP" };
        var at = new DateTimeOffset(2026, 11, 1, 0, 0, 0, TimeSpan.Zero);
        return new OrderPlaced
        {
            EventId = Guid.NewGuid(),
            OrderId = orderId,
            Lines = [new OrderLine { ProductId = "tea", Quantity = 1, UnitPrice = money }],
            Total = money,
            Source = new Source(),
            PlacedAt = at,
            ReceivedAt = at,
            PartitionKey = orderId,
        };
    }
}
