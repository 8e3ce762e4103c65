using System.Text.Json;
using Ecom.Contracts.Orders;
using Ecom.Ledger;

namespace Ecom.Profiling.Events;

/// <summary>Passes the lines of many orders or refunds to one statement.</summary>
internal static class LineDetails
{
    /// <summary>Expands a column "lines" from ToJson into parallel arrays.</summary>
    public const string Columns = """
        json_to_record(lines::json)
            as line (products text[], quantities int[], amounts bigint[], costs bigint[], net_amounts bigint[])
        """;

    public static string ToJson(OrderPlaced order) =>
        ToJson(order.Lines, order.GetLines().Select(line => line.Entries.SumNetSales()));

    public static string ToJson(IReadOnlyList<OrderLine> lines, IEnumerable<long>? net = null) =>
        JsonSerializer.Serialize(new
        {
            products = lines.Select(line => line.ProductId),
            quantities = lines.Select(line => line.Quantity),
            amounts = lines.Select(OrderFacts.GetBaseAmount),
            costs = lines.Select(line => line.GiftCard ? 0 : (long?)(line.Cost?.BaseAmount * line.GetQuantity())),
            net_amounts = net,
        });
}
