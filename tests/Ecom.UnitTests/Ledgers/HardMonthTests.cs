using System.Text.Json;
using Ecom.Ingestion.Connectors;
using Ecom.Ingestion.Envelopes;
using Ecom.UnitTests.Import;
using Ecom.UnitTests.Ingestion;
using static Ecom.UnitTests.Ledgers.Reports;

namespace Ecom.UnitTests.Ledgers;

/// <summary>
/// Each order is placed on the 2nd and changed on the 20th. Its ledger is worked out by hand from Shopify's
/// definitions. Shopify's prices include tax, and WooCommerce's do not.
/// </summary>
public sealed class HardMonthTests
{
    private static readonly Item _lamp = new("lamp", 100, 0.19m);
    private static readonly Item _book = new("book", 100, 0.07m);
    private static readonly Item _mug = new("mug", 50, 0.19m);

    private static readonly Dictionary<string, Case> _cases = new()
    {
        ["two rates"] = new("2 book 1 0 10000 700; 2 lamp 1 0 10000 1900; 2 shipping 0 0 500 95", _book, _lamp)
        {
            Shipping = 5,
        },
        ["discounts"] = new(
            "2 lamp 1 1000 9000 1710; 2 mug 3 1000 14000 2660",
            _lamp with { Discount = 10 },
            _mug with { Quantity = 3, Discount = 10 }),
        ["free gift"] = new("2 lamp 1 0 10000 1900; 2 mug 1 5000 0 0", _lamp, _mug with { Discount = 50 }),
        ["gift card"] = new("2 gift_card 1 0 2500 0; 2 lamp 1 0 10000 1900", _lamp, new("Gift Card", 25, 0)),
        ["tip"] = new("2 mug 1 1000 4000 760; 2 tip 0 0 500 0", _mug with { Discount = 10 }, new("Tip", 5, 0)),
        ["metres"] = new("2 cloth 1.5 0 3000 570", new Item("cloth", 20, 0.19m) { Quantity = 1.5m }),
        ["refunded book"] = new(
            "2 book 1 0 10000 700; 2 lamp 1 0 10000 1900; 20 book -1 0 -10000 -700", _book with { Back = 1 }, _lamp),
        ["refunded shipping"] = new("2 book 1 0 10000 700; 2 shipping 0 0 500 95; 20 shipping 0 0 -500 -95", _book)
        {
            Shipping = 5, RefundedShipping = 5,
        },
        ["return without money"] = new(
            "2 lamp 1 0 10000 1900; 2 mug 1 0 5000 950; 20 lamp -1 0 -10000 -1900", _lamp with { Back = 1 }, _mug)
        {
            IsPaidBack = false,
        },
        ["exchange"] = new(
            "2 mug 1 0 5000 950; 20 lamp 1 0 10000 1900; 20 mug -1 0 -5000 -950",
            _mug with { Back = 1 },
            _lamp with { IsAdded = true })
        {
            IsPaidBack = false,
        },
    };

    public static TheoryData<string> Names => [.. _cases.Keys];

    [Theory]
    [MemberData(nameof(Names))]
    public void Shopify_WooCommerce_and_events_give_the_same_ledger(string name)
    {
        var order = _cases[name];

        Assert.Equal(order.Ledger, Show(ToEvents(order)));
        Assert.Equal(order.Ledger, Show(ToShopify(order)));

        // WooCommerce has no exchanges.
        if (name != "exchange")
        {
            Assert.Equal(order.Ledger, Show(ToWooCommerce(order)));
            Assert.DoesNotContain(Apply(ToShopify(order)), entry => entry.Estimated);
        }
    }

    [Theory]
    [InlineData("discounts")]
    [InlineData("free gift")]
    [InlineData("gift card")]
    [InlineData("tip")]
    [InlineData("metres")]
    public void An_export_agrees_where_it_has_the_facts(string name) =>
        Assert.Equal(_cases[name].Ledger, Show(ToExport(_cases[name])));

    [Fact]
    public void An_export_does_not_replace_the_tax_of_each_line()
    {
        var order = _cases["two rates"];

        Assert.Equal(order.Ledger, Show([.. ToShopify(order), .. ToExport(order)]));
        Assert.Equal(order.Ledger, Show([.. ToExport(order), .. ToShopify(order)]));
    }

    [Fact]
    public void A_line_that_was_shipped_before_a_return_is_no_exchange() => Assert.StartsWith(
        "2 lamp", Show(ToShopify(_cases["exchange"], shipped: "lamp")), StringComparison.Ordinal);

    [Fact]
    public void A_refund_that_WooCommerce_no_longer_lists_is_removed()
    {
        ReadEvent[] reports = [.. ToWooCommerce(_cases["refunded book"]), .. ToWooCommerce(new("", _book, _lamp), 21)];

        Assert.All([reports, [.. Enumerable.Reverse(reports)]], (ReadEvent[] sent) =>
            Assert.Equal("2 book 1 0 10000 700; 2 lamp 1 0 10000 1900", Show(sent)));
    }

    private static IEnumerable<ReadEvent> ToEvents(Case order)
    {
        var products = JsonSerializer.Serialize(order.Items.Select(item => new
        {
            sku = item.Name, price = item.WithTax(item.Net) / item.Quantity, quantity = item.Quantity,
            line_total = item.WithTax(item.Net), line_discount = item.WithTax(item.Discount), line_tax = item.Tax,
            tax_rate = item.Rate, added_at = item.IsAdded ? Day(20) : null,
            kind = item.IsTip ? "tip" : item.IsCard ? "gift_card" : null,
        }));
        yield return Event("Completed", 2, $"""
            'taxes_included':true,'products':{products},
            'shipping':{order.Shipping * 1.19m},'shipping_tax':{order.Shipping * 0.19m}
            """);
        if (order.Refunded > 0)
        {
            yield return Event("Refunded", 20, order.Returned is [var item]
                ? $"'products':[{{'sku':'{item.Name}'}}],'paid_back':{(order.IsPaidBack ? order.Refunded : 0)}"
                : $"'total':{order.Refunded},'shipping':{order.Refunded}");
        }
    }

    private static IEnumerable<ReadEvent> ToShopify(Case order, string? shipped = null) => Map(Vendor.Shopify, new
    {
        name = "1", created_at = Day(9), processed_at = Day(2), updated_at = Day(20), financial_status = "paid",
        currency = "GBP", taxes_included = true, total_price = order.Total, total_tax = order.Tax,
        total_discounts = order.Items.Sum(item => item.WithTax(item.Discount)),
        shipping_lines =
            One(new { price = order.Shipping * 1.19m, tax_lines = One(new { price = order.Shipping * .19m }) }),
        fulfillments = One(new { created_at = Day(3), line_items = One(new { id = shipped }) }),
        line_items = order.Items.Select(item => new
        {
            id = item.Name, name = item.Name, quantity = item.Quantity, price = item.WithTax(item.Price),
            gift_card = item.IsCard, tax_lines = One(new { rate = item.Rate, price = item.Tax }),
            discount_allocations = One(new { amount = item.WithTax(item.Discount) }),
        }),
        refunds = order.Refunded == 0 ? [] : One(new
        {
            id = 7, created_at = Day(20),
            transactions = order.IsPaidBack ? One(new { amount = order.Refunded }) : [],
            order_adjustments = One(new
            {
                kind = "shipping_refund", amount = -order.RefundedShipping, tax_amount = order.RefundedShipping * -.19m,
            }),
            refund_line_items = order.Returned.Select(item => new
            {
                line_item_id = item.Name, quantity = 1, subtotal = item.WithTax(item.Net), total_tax = item.Tax,
                restock_type = "return",
            }),
        }),
    });

    private static IEnumerable<ReadEvent> ToWooCommerce(Case order, int modified = 20) => Map(Vendor.WooCommerce, new
    {
        number = "1", status = "completed", date_created_gmt = Day(2), date_modified_gmt = Day(modified),
        currency = "GBP", prices_include_tax = true, total = order.Total, total_tax = order.Tax,
        shipping_total = order.Shipping, shipping_tax = order.Shipping * 0.19m,
        fee_lines = order.Items.Where(item => item.IsTip).Select(item => new { name = "Tip", total = item.Net }),
        line_items = order.Items.Where(item => !item.IsTip).Select(item => new
        {
            sku = item.Name, quantity = item.Quantity, subtotal = item.Price * item.Quantity, total = item.Net,
            total_tax = item.Tax, meta_data = item.IsCard ? One(new { key = "pw_gift_card_amount", value = 25 }) : [],
        }),
        refunds = order.Refunded == 0 ? [] : One(new
        {
            id = 7, total = -order.Refunded, date_created_gmt = Day(20),
            shipping_lines = One(new { total = -order.RefundedShipping, total_tax = order.RefundedShipping * -0.19m }),
            line_items = order.Returned.Select(
                item => new { sku = item.Name, quantity = -1, total = -item.Net, total_tax = -item.Tax }),
        }),
    });

    private static ReadEvent[] ToExport(Case order)
    {
        using var files = new ShopFiles();
        var export = files.Read(
            "Name,Email,Financial Status,Created at,Fulfilled at,Subtotal,Shipping,Taxes,Total,Lineitem quantity,"
            + "Lineitem name,Lineitem price,Lineitem compare at price,Lineitem discount"
            + string.Concat(order.Items.Select(item => $"\n1,a@x.example,paid,{Day(2)},{Day(25)},"
                + $"{order.Items.Sum(one => one.IsTip ? 0 : one.WithTax(one.Net)):F2},{order.Shipping * 1.19m},"
                + $"{order.Tax:F2},{order.Total:F2},{item.Quantity},{item.Name},{item.WithTax(item.Price)},500.00,"
                + $"{item.WithTax(item.Discount)}")));
        return [.. ShopFiles.Events(export).Select(json => Read.Json(json.GetRawText()))];
    }

    private static object[] One(object item) => [item];

    private sealed record Item(
        string Name,
        decimal Price,
        decimal Rate,
        decimal Quantity = 1,
        decimal Discount = 0,
        int Back = 0,
        bool IsAdded = false)
    {
        public decimal Net => (Price * Quantity) - Discount;

        public decimal Tax => Net * Rate;

        public bool IsTip => Name == "Tip";

        public bool IsCard => Name == "Gift Card";

        public decimal WithTax(decimal amount) => amount * (1 + Rate);
    }

    private sealed record Case(string Ledger, params Item[] Items)
    {
        public decimal Shipping { get; init; }

        public decimal RefundedShipping { get; init; }

        public bool IsPaidBack { get; init; } = true;

        public Item[] Returned => Array.FindAll(Items, item => item.Back > 0);

        public decimal Tax => Items.Sum(item => item.Tax) + (Shipping * 0.19m);

        public decimal Total => Items.Sum(item => item.Net) + Shipping + Tax;

        public decimal Refunded => Returned.Sum(item => item.WithTax(item.Net)) + (RefundedShipping * 1.19m);
    }
}
