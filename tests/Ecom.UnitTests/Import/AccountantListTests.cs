using System.Text.Json;
using Ecom.Import.Reading;
using Ecom.Import.Sending;

namespace Ecom.UnitTests.Import;

/// <summary>Lists as accountants and their programs write them: discounts, credit notes, offers, postage.</summary>
public sealed class AccountantListTests : IDisposable
{
    private readonly ShopFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Fact]
    public void A_discount_in_a_column_and_in_the_line_total_counts_once() => Assert.Equal(35, Read("""
        N° commande        | 1          | 2
        Date               | 2026-03-01 | 2026-03-02
        Référence          | MUG        | MUG
        Qté                | 2          | 1
        Prix unitaire TTC  | 12.50      | 12.50
        Remise             | 0.00       | 2.50
        Total ligne        | 25.00      | 10.00
        """).Revenue);

    [Theory]
    [InlineData("Rechnung", "Gutschrift", "Angebot")]
    [InlineData("Invoice", "Credit Memo", "Quote")]
    [InlineData("Facture", "Avoir", "Devis")]
    public void Credit_notes_are_refunds_and_quotes_are_ignored(string invoice, string credit, string offer)
    {
        var report = Read($"""
            Document Type | {invoice}  | {credit}   | {offer}
            Document No   | 1          | 2          | 3
            Date          | 2026-03-01 | 2026-03-02 | 2026-03-03
            Item No       | MUG        | MUG        | MUG
            Quantity      | 2          | 1          | 9
            Unit Price    | 10.00      | 10.00      | 10.00
            """);

        Assert.Equal((1, 20, 1, 10), (report.Sales, report.Revenue, report.Refunds, report.Refunded));
        Assert.Equal([offer.ToLowerInvariant()], report.LeftOut.Keys);
    }

    [Fact]
    public void A_document_with_only_negative_amounts_is_a_credit_note()
    {
        var report = Read("""
            Invoice No | 1          | 2
            Date       | 2026-03-01 | 2026-03-02
            Item No    | MUG        | MUG
            Quantity   | 2          | 1
            Unit Price | 10.00      | (10.00)
            """);

        Assert.Equal((1, 20, 1, 10), (report.Sales, report.Revenue, report.Refunds, report.Refunded));
    }

    [Fact]
    public void Postage_is_not_a_product_and_cancelled_lines_are_not_sales()
    {
        var history = _files.Read(ShopFiles.Transpose("""
            Auftragsnummer | 1          | 1             | 2          | 3
            Auftragsdatum  | 2026-03-01 | 2026-03-01    | 2026-03-02 | 2026-03-03
            Artikelnummer  | MUG        |               | MUG        | MUG
            Artikelname    | Becher     | DHL           | Becher     | Becher
            Positionstyp   | Artikel    | Versandkosten | Artikel    | Artikel
            Menge          | 2          | 1             | 1          | 1
            VK Brutto      | 10.00      | 4.90          | 10.00      | 10.00
            Storniert      | N          | N             | J          | 0000-00-00
            """));

        var report = ShopFiles.Report(history);
        Assert.Equal((2, 30), (report.Sales, report.Revenue));
        Assert.Equal(1, report.LeftOut["cancelled"]);
        Assert.All(GetLines(history), line => Assert.Equal("MUG", line.GetProperty("product_id").GetString()));
    }

    [Fact]
    public void Lines_of_one_order_may_have_different_states()
    {
        var report = Read("""
            Order ID | 1          | 1          | 1
            Date     | 2026-03-01 | 2026-03-01 | 2026-03-01
            SKU      | CAP        | MUG        | TEE
            Quantity | 1          | 2          | 1
            Price    | 30.00      | 10.00      | 15.00
            Status   | cancelled  | shipped    | returned
            """);

        Assert.Equal((1, 35, 1, 15), (report.Sales, report.Revenue, report.Refunds, report.Refunded));
    }

    [Theory]
    [InlineData("Credit")]
    [InlineData("Shipping")]
    public void How_an_order_was_paid_or_sent_does_not_undo_it(string type) => Assert.Equal(1, Read($"""
        Order ID | 1
        Date     | 2026-03-01
        SKU      | MUG
        Quantity | 1
        Price    | 10.00
        Type     | {type}
        """).Sales);

    [Theory]
    [InlineData("New", "Refunded", 1, 1)]
    [InlineData("[8] Storniert", "Paid", 0, 0)]
    public void The_payment_status_applies_when_the_order_status_is_inconclusive(
        string status, string payment, int sales, int refunds)
    {
        var report = Read($"""
            Order ID       | 1
            Date           | 2026-03-01
            SKU            | MUG
            Quantity       | 1
            Price          | 10.00
            Order Status   | {status}
            Payment Status | {payment}
            """);

        Assert.Equal((sales, refunds, 0), (report.Sales, report.Refunds, report.Rejected));
    }

    [Fact]
    public void A_variant_that_repeats_its_product_at_no_price_is_not_sold_twice() =>
        Assert.Equal(2, Assert.Single(GetLines(_files.Read(ShopFiles.Transpose("""
            increment_id | 000021       | 000021
            created_at   | 2026-03-01   | 2026-03-01
            sku          | TEE-M        | TEE-M
            product_type | configurable | simple
            qty_ordered  | 2            | 2
            price        | 20.00        | 0.00
            """)))).GetProperty("quantity").GetInt32());

    [Theory]
    [InlineData("Returned Qty")]
    [InlineData("Refund Amount")]
    public void Returns_may_be_in_a_separate_column(string column)
    {
        var report = Read($"""
            Order ID   | 1          | 2
            Date       | 2026-03-01 | 2026-03-02
            SKU        | MUG        | MUG
            Quantity   | 3          | 1
            Unit Price | 1.00       | 1.00
            {column}   | 1          | 0
            """);

        Assert.Equal((2, 4, 1, 1), (report.Sales, report.Revenue, report.Refunds, report.Refunded));
    }

    [Theory]
    [InlineData("Invoice", "-60.00")]
    [InlineData("Credit Note", "60.00")]
    public void Credit_notes_need_no_lines(string type, string total)
    {
        var history = _files.Read(ShopFiles.Transpose($"""
            Invoice Number | 1          | 2
            Invoice Date   | 2026-03-01 | 2026-03-02
            Type           | Invoice    | {type}
            Total          | 120.00     | {total}
            """));

        var report = ShopFiles.Report(history);
        Assert.Equal((1, 120, 1, 60, 0), (report.Sales, report.Revenue, report.Refunds, report.Refunded, report.Lines));
        Assert.Equal(60, Assert.Single(ShopFiles.Events(history, "Order Refunded")).GetProperty("properties")
            .GetProperty("products")[0].GetProperty("price").GetDecimal());
    }

    [Theory]
    [InlineData("Price (EUR)", "EUR")]
    [InlineData("Unit Price €", "EUR")]
    [InlineData("Price_USD", "USD")]
    [InlineData("Price (incl. VAT)", "GBP")]
    public void The_name_of_a_column_may_state_the_currency(string price, string currency) => Assert.Equal(
        (currency, 10), (Read($"""
            Order ID | 1
            Date     | 2026-03-01
            SKU      | MUG
            Quantity | 1
            {price}  | 10.00
            """) is var report ? report.Currency : "", report.Revenue));

    [Fact]
    public void The_time_may_be_in_a_separate_column_from_the_date() => Assert.Equal(
        new DateTimeOffset(2026, 3, 1, 23, 30, 0, TimeSpan.Zero), _files.Read(ShopFiles.Transpose("""
            Order ID | 1
            Date     | 2026-03-01
            Time     | 23:30
            SKU      | MUG
            Quantity | 1
            Price    | 10.00
            """)).Figures.First);

    [Fact]
    public void Unrecognised_columns_are_reported() => Assert.Equal(["Gift wrap"], Read("""
        Order ID  | 1
        Date      | 2026-03-01
        SKU       | MUG
        Quantity  | 1
        Price     | 10.00
        Gift wrap | 2.50
        """).NotRead);

    private static IEnumerable<JsonElement> GetLines(History history) => ShopFiles.Events(history, "Order Completed")
        .SelectMany(order => order.GetProperty("properties").GetProperty("products").EnumerateArray());

    private ImportReport Read(string columns) => ShopFiles.Report(_files.Read(ShopFiles.Transpose(columns)));
}
