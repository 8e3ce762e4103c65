using Ecom.Shops;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Forecasting.Reorders;

/// <summary>Reads the purchase orders that are still expected to arrive.</summary>
/// <remarks>
/// Not every shop records its receipts. An order whose day has come therefore stops counting when a stock report shows
/// at least half of its units, or when it is too late to be believed.
/// </remarks>
internal static class DeliveryReader
{
    private const int MaxDaysLate = 60;
    private const int MaxDaysLateWithoutReceipts = 30;

    /// <summary>Returns each product's deliveries, the earliest first.</summary>
    public static async Task<ILookup<string, OpenDelivery>> ReadAsync(
        NpgsqlConnection connection, string[] productIds, Shop shop, DateTimeOffset now, CancellationToken cancellation)
    {
        const string Orders = """
            select order_id, product_id, quantity - received_quantity as units, expected_at,
                   greatest(placed_at, expected_at - interval '7 days') as earliest_at
            from purchase_orders
            where product_id = any(@productIds) and cancelled_at is null and received_quantity < quantity
              and expected_at > @now - make_interval(days => case
                  when exists (select from purchase_orders where received_quantity > 0) then @MaxDaysLate
                  else @MaxDaysLateWithoutReceipts end)
            order by expected_at, order_id
            """;
        const string Increases = """
            select product_id, reported_at, units from reported_deliveries
            where product_id = any(@productIds) and reported_at > @now - make_interval(days => @MaxDaysLate + 7)
            order by reported_at
            """;

        var arguments = new { productIds, now, MaxDaysLate, MaxDaysLateWithoutReceipts };
        var orders = await connection.QueryAsync<OrderRow>(Orders, arguments, cancellation);
        var increases = (await connection.QueryAsync<IncreaseRow>(Increases, arguments, cancellation))
            .ToLookup(increase => increase.ProductId);
        var today = shop.GetDay(now);
        var open = new List<(string ProductId, OpenDelivery Delivery)>();
        foreach (var order in orders)
        {
            // A date without a time is stored as midnight in UTC, which is the day before in the Americas.
            var utc = order.ExpectedAt.UtcDateTime;
            var day = utc == utc.Date ? DateOnly.FromDateTime(utc) : shop.GetDay(order.ExpectedAt);
            if (day <= today && increases[order.ProductId].FirstOrDefault(
                one => one.ReportedAt >= order.EarliestAt && 2 * one.Units >= order.Units) is { } arrival)
            {
                arrival.Units -= order.Units;
            }
            else
            {
                open.Add((order.ProductId, new OpenDelivery(order.OrderId, day, order.Units, day < today)));
            }
        }

        return open.ToLookup(one => one.ProductId, one => one.Delivery);
    }

    private sealed record OrderRow
    {
        public required Guid OrderId { get; init; }

        public required string ProductId { get; init; }

        public required int Units { get; init; }

        public required DateTimeOffset ExpectedAt { get; init; }

        public required DateTimeOffset EarliestAt { get; init; }
    }

    private sealed record IncreaseRow
    {
        public required string ProductId { get; init; }

        public required DateTimeOffset ReportedAt { get; init; }

        public required long Units { get; set; }
    }
}
