using System.Text.Json.Nodes;

namespace Ecom.IntegrationTests.Analytics;

/// <summary>
/// Recounts sales from the events that a simulated shop sends, without any code of the services. Its prices include
/// tax, shipping is free, and an order has at most one refund or cancellation.
/// </summary>
/// <param name="getEuroRate">Returns the pounds that a euro is worth on a day.</param>
internal sealed class SalesRecount(Func<DateOnly, decimal> getEuroRate)
{
    private static readonly TimeZoneInfo _london = TimeZoneInfo.FindSystemTimeZoneById("Europe/London");

    public Dictionary<(DateOnly Day, string Metric), decimal> Values { get; } = [];

    public static DateOnly GetDay(JsonNode sent) =>
        DateOnly.FromDateTime(TimeZoneInfo.ConvertTime((DateTimeOffset)sent["timestamp"]!, _london).DateTime);

    /// <summary>Adds all events of one order.</summary>
    public void Add(IEnumerable<JsonNode> orderEvents)
    {
        var events = orderEvents.ToDictionary(sent => (string)sent["event"]!);
        var day = GetDay(events["Order Completed"]);
        var order = events.GetValueOrDefault("Order Updated", events["Order Completed"])["properties"]!;
        var (paid, paidTax) = (Minor(order["total"]), Minor(order["tax"]));
        var (total, tax) = (ToPence(paid, day), ToPence(paidTax, day));
        var listed = Sum(order, ListPrice);
        var listedPence = Sum(order, line => ToPence(ListPrice(line), day));
        var discounts = Round((listed - paid) * (paid - paidTax) * listedPence / (paid * listed));
        Add(day, ("orders", 1), ("gross_sales", total - tax + discounts), ("discounts", discounts));
        Add(day, ("net_sales", total - tax), ("tax", tax), ("total_sales", total), ("units", Sum(order, _ => 1)));

        if (events.TryGetValue("Order Cancelled", out var cancelled))
        {
            Add(GetDay(cancelled), ("cancelled_orders", 1));
            Reverse(GetDay(cancelled), total - tax, tax, total, order);
        }

        if (events.TryGetValue("Order Refunded", out var refunded))
        {
            var refund = refunded["properties"]!;
            var value = Round(Minor(refund["total"]) * total / paid);
            var refundedTax = refund["tax"] is null || value == total
                ? Round(value * tax / total)
                : Round(Minor(refund["tax"]) * total / paid);
            var paidBack = ToPence(Minor(refund["total"]), GetDay(refunded));
            Reverse(GetDay(refunded), value - refundedTax, refundedTax, paidBack, refund);
        }

        decimal ToPence(decimal amount, DateOnly on) =>
            (string?)order["currency"] == "EUR" ? Math.Round(amount * getEuroRate(on)) : amount;
    }

    private static decimal Minor(JsonNode? amount) => 100 * (decimal)amount!;

    private static decimal ListPrice(JsonNode line) => Minor(line["list_price"] ?? line["price"]);

    private static decimal Round(decimal amount) => Math.Round(amount, MidpointRounding.AwayFromZero);

    private static decimal Sum(JsonNode goods, Func<JsonNode, decimal> perUnit) =>
        goods["products"]!.AsArray().Sum(line => (int)line!["quantity"]! * perUnit(line));

    private void Reverse(DateOnly day, decimal net, decimal tax, decimal total, JsonNode goods) => Add(
        day, ("refunds", net), ("net_sales", -net), ("tax", -tax), ("total_sales", -total),
        ("units", -Sum(goods, _ => 1)));

    private void Add(DateOnly day, params (string Metric, decimal Amount)[] amounts)
    {
        foreach (var (metric, amount) in amounts)
        {
            Values[(day, metric)] = Values.GetValueOrDefault((day, metric)) + amount;
        }
    }
}
