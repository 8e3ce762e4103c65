using System.Text.Json.Nodes;
using Ecom.Ingestion.Connectors;
using Ecom.Ingestion.Envelopes;
using Ecom.Ledger;
using Ecom.Testing.Recordings;
using static Ecom.UnitTests.Ledgers.Reports;

namespace Ecom.UnitTests.Ledgers;

/// <summary>The versions of recorded orders, which were placed in February.</summary>
public sealed class WooCommerceLedgerTests
{
    private const string Teapot = "7 shipping 0 0 412 78; 7 tea 4 0 3174 222; 7 teapot 1 0 4958 942";

    [Theory]
    [InlineData("cancelled")]
    [InlineData("trash")]
    [InlineData("failed")]
    public void An_order_is_withdrawn_on_the_day_of_its_payment_until_it_is_restored(string status)
    {
        var (paid, withdrawn) = (Version("processing", 9), Version(status, 20));

        Assert.All([Show([.. paid, .. withdrawn]), Show([.. withdrawn, .. paid])], ledger =>
            Assert.Equal("9 coat 1 0 1000 0; 9 coat -1 0 -1000 0", ledger));
        Assert.Equal("9 coat 1 0 1000 0", Show([.. paid, .. withdrawn, .. Version("on-hold", 21)]));

        static ReadEvent[] Version(string status, int day) => Read(25, order =>
            (order["status"], order["date_paid_gmt"], order["date_modified_gmt"]) =
                (status, "2026-02-09T10:00:00", $"2026-02-{day:00}T10:00:00"));
    }

    [Fact]
    public void Money_without_a_quantity_stays_with_its_product_whenever_the_webhook_arrives()
    {
        var webhook = Read(30, _ => { });
        var pulled = Read(30, order => order["refunds"] = new JsonArray(WooCommerceRecording.Read("refunds", 31)));

        Assert.All([Show([.. webhook, .. pulled]), Show([.. pulled, .. webhook])], ledger =>
            Assert.Equal($"{Teapot}; 2 teapot 0 0 -2479 -471", ledger));
    }

    [Fact]
    public void A_refund_without_lines_returns_what_an_earlier_one_has_left()
    {
        var rest = WooCommerceRecording.Read("refunds", 40);
        (rest["amount"], rest["date_created_gmt"]) = ("68.36", "2026-03-03T09:00:00");
        var refunds = new JsonArray(rest, WooCommerceRecording.Read("refunds", 31));

        var pulled = Read(30, order => order["refunds"] = refunds);

        Assert.EndsWith(
            "-2479 -471; 3 shipping 0 0 -412 -78; 3 tea -4 0 -3174 -222; 3 teapot -1 0 -2479 -471",
            Show(pulled),
            StringComparison.Ordinal);
    }

    // The order has two posters for 20.00, shipping for 5.00 and a fee.
    [Theory]
    [InlineData(17, "13  0 0 -250 -50")]
    [InlineData(19, "14  0 0 -150 0")]
    [InlineData(25, "17 shipping 0 0 -500 -100")]
    [InlineData(31, "20 tip 0 0 -200 0")]
    [InlineData(33, "21  0 0 -250 -50")]
    public void A_refund_of_one_charge_takes_nothing_from_the_goods_even_without_its_record(int id, string expected)
    {
        var order = WooCommerceRecording.Read("fee-orders", id);
        order["number"] = "1";
        ReadEvent[] webhook = [.. Map(Vendor.WooCommerce, order)];
        order["refunds"] = new JsonArray(WooCommerceRecording.Read("fee-refunds", id + 1));
        ReadEvent[] pulled = [.. Map(Vendor.WooCommerce, order)];

        Assert.Equal(expected, Assert.Single(Show(pulled).Split("; "), one => one.Split(' ')[^2][0] == '-'));
        Assert.Equal(Show(pulled), Show(webhook));
    }

    [Theory]
    [InlineData(21)]
    [InlineData(23)]
    [InlineData(27)]
    [InlineData(29)]
    public void A_refund_without_its_record_has_the_right_net_sales_and_tax(int id)
    {
        var order = WooCommerceRecording.Read("fee-orders", id);
        order["number"] = "1";
        var report = WooCommerceRecording.Read("fee-report");

        var days = Apply(Map(Vendor.WooCommerce, order)).GroupBy(one => $"{one.At:yyyy-MM-dd}").ToArray();

        Assert.Equal(2, days.Length);
        Assert.All(days, day =>
        {
            var sums = report.Single(one => $"{one["interval"]}" == day.Key)["subtotals"]!;
            Assert.Equal(
                ((decimal)sums["net_revenue"]!, (decimal)sums["taxes"]!),
                (day.SumNetSales() / 100m, day.Sum(one => one.Base.Tax) / 100m));
        });
    }

    private static ReadEvent[] Read(int id, Action<JsonNode> change)
    {
        var order = WooCommerceRecording.Read("orders", id);
        (order["number"], order["transaction_id"]) = ("1", "ch_1");
        change(order);
        return [.. Map(Vendor.WooCommerce, order)];
    }
}
