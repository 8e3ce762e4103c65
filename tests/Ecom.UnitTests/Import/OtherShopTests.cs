using Ecom.Cli.Import;

namespace Ecom.UnitTests.Import;

/// <summary>Orders as further platforms export them, and lists of any shop in eight languages.</summary>
public sealed class OtherShopTests : IDisposable
{
    private const string Etsy = """
        Sale Date       | 03/05/26  | 03/05/26 | 03/07/26
        Item Name       | Linen bag | Patch    | Patch
        Buyer           | ann1      | ann1     | lee9
        Quantity        | 2         | 1        | 1
        Price           | 22.00     | 8.50     | 8.50
        Discount Amount | 2.00      | 2.00     | 0
        Order Shipping  | 5.95      | 5.95     | 0
        Currency        | USD       | USD      | USD
        Listing ID      | 901       | 902      | 902
        Order ID        | 31        | 31       | 32
        SKU             | BAG       |          |
        """;

    private const string Ebay = """
        Sales Record Number   | 1         | 1         | 1         | 2
        Order Number          | 7-1       | 7-1       | 7-1       | 7-2
        Buyer Username        | ann1      | ann1      | ann1      | lee9
        Item Number           |           | 901       | 902       | 902
        Item Title            |           | Linen bag | Patch     | Patch
        Custom Label          |           | BAG       |           |
        Quantity              | 3         | 2         | 1         | 1
        Sold For              | $52.50    | $22.00    | $8.50     | $6.00
        Shipping And Handling | $5.00     |           |           | $0.00
        Total Price           | $57.50    |           |           | $6.00
        Sale Date             | Mar-05-26 | Mar-05-26 | Mar-05-26 | Mar-07-26
        """;

    private const string Square = """
        Date           | 2026-03-05                 | 2026-03-05                 | 2026-03-06
        Time           | 21:15:00                   | 21:15:00                   | 10:00:00
        Time Zone      | Eastern Time (US & Canada) | Eastern Time (US & Canada) | Eastern Time (US & Canada)
        Item           | Linen bag                  | Patch                      | Patch
        Qty            | 2.0                        | 1.0                        | -1.0
        SKU            | BAG                        |                            |
        Gross Sales    | $44.00                     | $10.50                     | -$8.50
        Net Sales      | $44.00                     | $8.50                      | -$8.50
        Transaction ID | T1                         | T1                         | T1
        """;

    private const string Wix = """
        Order number    | 31          | 31          | 32
        Date created    | Mar 5, 2026 | Mar 5, 2026 | Mar 7, 2026
        Time            | 9:15:51 PM  | 9:15:51 PM  | 9:00:00 AM
        Contact email   | a@x.example | a@x.example | b@x.example
        Item            | Linen bag   | Patch       | Patch
        SKU             | BAG         | PATCH       | PATCH
        Qty             | 2           | 1           | 1
        Price           | 22          | 8.5         | 8.5
        Payment status  | Paid        | Paid        | Unpaid
        Total           | 57.4        | 57.4        | 8.5
        Shipping rate   | 4.9         | 4.9         | 0
        Currency        | EUR         | EUR         | EUR
        Refunded amount | 8.5         | 8.5         | 0
        """;

    private const string Squarespace = """
        Order ID          | 00012                     | 00012
        Email             | a@x.example               |
        Financial Status  | PAID                      |
        Currency          | USD                       |
        Subtotal          | 52.50                     |
        Amount Refunded   | 8.50                      |
        Total             | 50.50                     |
        Discount Amount   | 2.00                      |
        Created at        | 2026-03-05 21:15:00 -0500 |
        Lineitem quantity | 2                         | 1
        Lineitem name     | Linen bag                 | Patch
        Lineitem price    | 22.00                     | 8.50
        Lineitem sku      | BAG                       |
        """;

    private const string Odoo = """
        Order Reference        | S1                  |       | S2
        Order Date             | 2026-03-05 20:15:00 |       | 2026-03-06 08:00:00
        Status                 | Sales Order         |       | Quotation
        Order Lines/Product    | [BAG] Linen bag     | Patch | Patch
        Order Lines/Quantity   | 2.00                | 1.00  | 1.00
        Order Lines/Unit Price | 22.00               | 8.50  | 8.50
        """;

    private const string ItemRows = """
        order_number     | 31               | 31               | 32
        order_date       | 2026-03-05 21:15 | 2026-03-05 21:15 | 2026-03-06 21:15
        status           | completed        | completed        | failed
        billing_email    | a@x.example      | a@x.example      | b@x.example
        item_name        | Linen bag        | Patch            | Patch
        item_sku         | BAG              |                  |
        item_quantity    | 2                | 1                | 1
        item_total       | 44.00            | 8.50             | 8.50
        order_currency   | EUR              | EUR              | EUR
        """;

    private const string Amazon = """
        order-id           | 028-1                     | 028-1
        purchase-date      | 2026-03-05T21:15:00+01:00 | 2026-03-05T21:15:00+01:00
        payments-date      | 2026-03-05T21:15:00+01:00 | 2026-03-05T21:15:00+01:00
        buyer-email        | a@market.example          | a@market.example
        sku                | BAG                       | PATCH
        product-name       | Linen bag                 | Patch
        quantity-purchased | 2                         | 1
        currency           | EUR                       | EUR
        item-price         | 44.00                     | 8.50
        """;

    private readonly ShopFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Theory]
    [InlineData("etsy-items", Etsy, 2, 59.00, 0, "USD")]
    [InlineData("ebay-orders", Ebay, 2, 58.50, 0, "USD")]
    [InlineData("square-items", Square, 1, 52.50, 8.50, "USD")]
    [InlineData("wix-orders", Wix, 1, 52.50, 8.50, "EUR")]
    [InlineData("squarespace-orders", Squarespace, 1, 50.50, 8.50, "USD")]
    [InlineData("odoo-orders", Odoo, 1, 52.50, 0, "GBP")]
    [InlineData("woocommerce-items", ItemRows, 1, 52.50, 0, "EUR")]
    [InlineData("amazon-orders", Amazon, 1, 52.50, 0, "EUR")]
    public void Exports_of_other_platforms_are_recognised(
        string name, string columns, int sales, decimal revenue, decimal refunded, string currency)
    {
        var history = _files.Read(ShopFiles.Transpose(columns));

        var report = ShopFiles.Report(history);
        Assert.Equal((name, 0), (history.Tables[0].Mapping.Name, history.Rejected.Count));
        Assert.Equal(
            (sales, revenue, refunded, currency), (report.Sales, report.Revenue, report.Refunded, report.Currency));
        var order = ShopFiles.Events(history, "Order Completed")[0];
        Assert.StartsWith("2026-03-0", order.GetProperty("timestamp").GetString(), StringComparison.Ordinal);
        var lines = order.GetProperty("properties").GetProperty("products");
        Assert.Equal(2, lines.GetArrayLength());
        Assert.Equal("BAG", lines[0].GetProperty("product_id").GetString());
        Assert.Equal(2, lines[0].GetProperty("quantity").GetInt32());
    }

    [Fact]
    public void Square_times_use_the_zone_in_the_adjacent_column()
    {
        var order = ShopFiles.Events(_files.Read(ShopFiles.Transpose(Square)), "Order Completed")[0];

        Assert.Equal("2026-03-06T02:15:00Z", order.GetProperty("timestamp").GetString());
    }

    [Theory]
    [InlineData("Order ID,Order Date,Order Status,Customer ID,Order Currency Code,Order Total,Product Details\n"
        + "31,26/04/2026,Shipped,54,USD,52.50,\""
        + "Product ID: 9, Product Qty: 2, Product SKU: BAG, Product Name: Bag, L, Product Weight: 0.8, "
        + "Product Variation Details: , Product Unit Price: 22.00, Product Total Price: 44.00|"
        + "Product ID: 7, Product Qty: 1, Product SKU: , Product Name: Patch, Product Weight: 0.5, "
        + "Product Variation Details: , Product Unit Price: 8.50, Product Total Price: 8.50\"\n")]
    [InlineData("order_number,order_date,status,order_total,order_currency,line_item_1,line_item_2\n"
        + "31,2026-04-26,completed,52.50,USD,name:Bag|product_id:9|sku:BAG|quantity:2|total:44.00|sub_total:44.00,"
        + "name:Patch|product_id:7|sku:|quantity:1|total:8.50|sub_total:8.50\n"
        + "32,2026-04-26,pending,8.50,USD,name:Patch|product_id:7|sku:|quantity:1|total:8.50|sub_total:8.50,\n")]
    public void Lines_packed_into_columns_are_split(string text)
    {
        var history = _files.Read(text);

        Assert.Equal((1, 52.50m, 0), (
            ShopFiles.Report(history).Sales, ShopFiles.Report(history).Revenue, history.Rejected.Count));
        Assert.Equal(["7", "BAG"], history.Catalogue.ToShop().Select(product => product.ProductId));
    }

    [Theory]
    [InlineData("Bestellnummer;Bestelldatum;Kundennr.;Artikelnr.;Bezeichnung;Anzahl;Einzelpreis;Status;Land",
        "05.03.2026", "22,00 €", "versendet", "storniert", "Deutschland")]
    [InlineData("Numéro de commande;Date de commande;N° client;Référence;Produit;Quantité;Prix unitaire;Statut;Pays",
        "05/03/2026", "22,00 €", "Livré", "Annulé", "Allemagne")]
    [InlineData("Número de pedido;Fecha del pedido;ID cliente;Referencia;Producto;Cantidad;Precio unitario;Estado;País",
        "05/03/2026", "22,00 €", "Enviado", "Cancelado", "Alemania")]
    [InlineData("Numero ordine;Data ordine;ID cliente;Codice articolo;Descrizione;Quantità;Prezzo unitario;Stato;Paese",
        "05/03/2026 10:15", "€ 22,00", "Spedito", "Annullato", "Germania")]
    [InlineData("Ordernummer;Besteldatum;Klantnummer;Artikelnummer;Omschrijving;Aantal;Stukprijs;Status;Land",
        "05-03-2026", "€ 22,-", "Verzonden", "Geannuleerd", "Duitsland")]
    [InlineData("Numer zamówienia;Data zamówienia;ID klienta;Kod produktu;Nazwa;Ilość;Cena jednostkowa;Status;Kraj",
        "5.03.2026", "22,00 EUR", "Wysłane", "Anulowane", "Niemcy")]
    [InlineData("Número do pedido;Data do pedido;ID do cliente;Código do produto;Produto;Quantidade;Preço;Status;País",
        "05/03/2026", "22,00 €", "Enviado", "Cancelado", "Alemanha")]
    public void Lists_of_orders_are_read_in_the_language_of_the_shop(
        string header, string date, string price, string done, string undone, string country)
    {
        var history = _files.Read(
            $"{header}\n1;{date};K7;BAG;Bag;2;{price};{done};{country}\n2;{date};K8;BAG;Bag;1;8,50;{undone};{country}\n"
            + $"3;31.12.2025;K8;BAG;Bag;1;8,50;{undone};{country}\n");

        var report = ShopFiles.Report(history);
        Assert.Equal((3, 1, 44m, "EUR"), (report.Orders, report.Sales, report.Revenue, report.Currency));
        var order = Assert.Single(ShopFiles.Events(history, "Order Completed"));
        Assert.Equal("K7", order.GetProperty("userId").GetString());
        Assert.StartsWith("2026-03-05", order.GetProperty("timestamp").GetString(), StringComparison.Ordinal);
        Assert.Equal("DE", Ecom.Shops.Tables.Countries.Code(country));
    }

    [Fact]
    public void Orders_without_lines_are_sales_of_unnamed_goods()
    {
        var history = _files.Read("""
            ID,Purchase Date,Grand Total (Purchased),Status,Customer Email,Shipping and Handling
            000101,"Mar 5, 2026, 9:15:51 PM",$57.50,complete,a@x.example,$5.00
            000102,"Mar 6, 2026, 9:15:51 PM",$13.50,canceled,b@x.example,$5.00

            """);

        var report = ShopFiles.Report(history);
        Assert.Equal((2, 1, 52.50m, "USD"), (report.Orders, report.Sales, report.Revenue, report.Currency));
    }

    [Fact]
    public void Customers_of_Shopify_are_those_of_its_orders()
    {
        var customers = _files.Write("customers.csv", """
            Customer ID,First Name,Email,Accepts Email Marketing,Phone,Total Spent,Total Orders
            '694,Ann,a@x.example,yes,,57.40,1
            '695,Bob,,no,'+49301234567,0.00,0
            """);
        var orders = _files.Write("orders.csv", """
            Name,Email,Financial Status,Created at,Lineitem name,Lineitem quantity,Lineitem price
            #1,A@x.example,paid,2026-03-01,Mug,1,5.00
            """);

        Assert.Equal(
            "694 #1 - -; 694 - - [{marketing True shopify}]",
            ShopFiles.Show(ShopFiles.Events(_files.Read([orders, customers]))[..2], "userId order_id phone consents"));
        Assert.Equal(
            "694 -; 695 +49301234567", ShopFiles.Show(ShopFiles.Events(_files.Read([customers])), "userId phone"));
    }

    // Each has a column that a product or customer list has too.
    [Theory]
    [InlineData("Voucher,Day,SKU,Qty,Price\n1,2026-03-05,BAG,2,5\n")]
    [InlineData("Name,Email,Price,Paid on\nAnn,a@x.example,5,2026-03-05\n")]
    public void A_list_of_sales_with_unknown_columns_is_no_catalogue(string text) =>
        Assert.NotEmpty(Assert.Throws<SetupException>(() => _files.Read(text)).Prompts);
}
