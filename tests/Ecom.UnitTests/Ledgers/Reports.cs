using System.Text;
using System.Text.Json;
using Ecom.Contracts.Orders;
using Ecom.Ingestion.Connectors;
using Ecom.Ingestion.Connectors.Deliveries;
using Ecom.Ingestion.Envelopes;
using Ecom.Ingestion.Orders;
using Ecom.Ledger;
using Ecom.UnitTests.Ingestion;

namespace Ecom.UnitTests.Ledgers;

/// <summary>Sends reports about the order "1" through ingestion's mapping and history. Days are in January.</summary>
internal static class Reports
{
    public static string Day(int day) => $"2026-01-{day:00}T12:00:00Z";

    public static ReadEvent Event(string name, int day, string properties) => Read.Json($$"""
        {"type":"track","event":"Order {{name}}","userId":"u","messageId":"m","timestamp":"{{Day(day)}}",
         "context":{"backfill":true},"properties":{"order_id":"1",{{properties.Replace('\'', '"')}} } }
        """);

    public static IEnumerable<ReadEvent> Map(Vendor vendor, object body, VendorResource resource = VendorResource.Order)
    {
        var mapped =
            VendorMapping.Read(vendor, resource, JsonSerializer.SerializeToElement(body), new() { Now = Read.Now });
        Assert.Empty(mapped.Errors);
        return mapped.Events.Select(json => Read.Json(Encoding.UTF8.GetString(json.Span)));
    }

    /// <summary>Returns the ledger that a consumer gets from the published messages.</summary>
    public static IReadOnlyList<LedgerEntry> Apply(params IEnumerable<ReadEvent> reports)
    {
        string[] ids = ["1", "payment:ch_1"];
        var book = new OrderBook(ids.ToDictionary(id => id, id => new OrderHistory { OrderId = id }));
        var state = new OrderState();
        foreach (var read in reports.Select(one => one with { EventId = Guid.NewGuid() }))
        {
            Assert.Null(read.Rejection);
            foreach (var published in book.Apply(OrderBook.Prepare(read)) is null ? book.GetPublished(read) : [])
            {
                state = published.Message switch
                {
                    OrderPlaced order => state with { Order = order },
                    OrderRefunded refund => state with { Refunds = [.. state.Refunds, refund] },
                    OrderCancelled cancelled => state with { Cancellation = cancelled },
                    OrderChanged changed => changed.Current,
                    _ => state,
                };
            }
        }

        Assert.All(state.Refunds, refund => Assert.NotNull(refund.Ledger));
        return state.GetEntries();
    }

    /// <summary>Shows each entry as its day, item, quantity, discount, net and tax.</summary>
    public static string Show(params IEnumerable<ReadEvent> reports) => string.Join(
        "; ",
        from entry in Apply(reports)
        let item = entry.Kind == LedgerKinds.Product ? entry.ProductId : entry.Kind
        orderby entry.At, item
        select $"{entry.At.Day} {item} {entry.Quantity:0.##} {entry.Base.Discount} {entry.Base.Net} {entry.Base.Tax}");
}
