using System.Text.Json.Nodes;

namespace Ecom.IntegrationTests.Analytics;

/// <summary>
/// Recounts sales from the events that a simulated shop sends, without any code of the services. Its prices include
/// tax, shipping is free, and an order has at most one refund or cancellation.
/// </summary>
/// <param name="getEuroRate">Returns the pounds that a euro is worth on a day.</param>
internal sealed class SalesRecount(Func<DateOnly, decimal> getEuroRate)
{
    /// <summary>The number of lines, each of which can round its share of tax by a penny.</summary>
    public const string Lines = "lines";

    private static readonly TimeZoneInfo _london = TimeZoneInfo.FindSystemTimeZoneById("Europe/London");

    public Dictionary<(DateOnly Day, string Metric), decimal> Values { get; } = [];

    public static DateOnly GetDay(JsonNode sent) =>
        DateOnly.FromDateTime(TimeZoneInfo.ConvertTime((DateTimeOffset)sent["timestamp"]!, _london).DateTime);

    /// <summary>Adds all events of one order.</summary>
    public void Add(IEnumerable<JsonNode> orderEvents)
    {
        var events = orderEvents.ToDictionary(sent => (string)sent["event"]!);
        var day = GetDay(events["Order Completed"]);
        var order = events["Order Completed"]["properties"]!;
        Add(day, ("orders", 1));
        Sell(day, 1);
        if (events.TryGetValue("Order Updated", out var edit))
        {
            Sell(GetDay(edit), -1);
            order = edit["properties"]!;
            Sell(GetDay(edit), 1);
        }

        var paid = Minor(order["total"]);
        var (total, tax) = (ToPence(paid, day), ToPence(Minor(order["tax"]), day));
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

        void Sell(DateOnly on, int sign)
        {
            var (sum, vat) = (sign * ToPence(Minor(order["total"]), day), sign * ToPence(Minor(order["tax"]), day));
            var stated = order["products"]!.AsArray().Sum(line => Minor(line!["line_discount"] ?? 0m));
            var off = stated + Sum(order, line => Minor(line["price"])) - Minor(order["total"]);
            var discounts = sign * Round(ToPence(off, day) / 1.2m);
            Add(on, ("gross_sales", sum - vat + discounts), ("discounts", discounts), ("net_sales", sum - vat));
            Add(on, ("tax", vat), ("total_sales", sum), ("units", sign * Sum(order, _ => 1)));
            Add(on, (Lines, order["products"]!.AsArray().Count));
        }

        decimal ToPence(decimal amount, DateOnly on) =>
            (string?)order["currency"] == "EUR" ? Math.Round(amount * getEuroRate(on)) : amount;
    }

    private static decimal Minor(JsonNode? amount) => 100 * (decimal)amount!;

    private static decimal Round(decimal amount) => Math.Round(amount, MidpointRounding.AwayFromZero);

    private static decimal Sum(JsonNode goods, Func<JsonNode, decimal> perUnit) =>
        goods["products"]!.AsArray().Sum(line => (int)line!["quantity"]! * perUnit(line));

    private void Reverse(DateOnly day, decimal net, decimal tax, decimal total, JsonNode goods) => Add(
        day, ("refunds", net), ("net_sales", -net), ("tax", -tax), ("total_sales", -total),
        ("units", -Sum(goods, _ => 1)), (Lines, goods["products"]!.AsArray().Count));

    private void Add(DateOnly day, params (string Metric, decimal Amount)[] amounts)
    {
        foreach (var (metric, amount) in amounts)
        {
            Values[(day, metric)] = Values.GetValueOrDefault((day, metric)) + amount;
        }
    }
}
