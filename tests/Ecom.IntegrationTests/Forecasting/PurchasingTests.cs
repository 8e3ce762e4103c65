using System.Text.Json.Nodes;
using Ecom.Api.Forecasting;
using Ecom.Client;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using Xunit;
using static Ecom.IntegrationTests.Forecasting.PurchasingShop;
using SupplyStore = Ecom.Forecasting.Suppliers.SupplyStore;

namespace Ecom.IntegrationTests.Forecasting;

/// <summary>Tests whole purchase orders, their sheet and the buying plan.</summary>
public sealed partial class PurchasingTests(PurchasingShop shop) : IClassFixture<PurchasingShop>
{
    private const string Orders = "purchasing/orders";

    private readonly PlanningClient _api = shop.Planning;

    [Fact]
    public async Task An_order_is_priced_in_the_suppliers_currency_and_placed_once()
    {
        var (cup, jug) = await shop.AddSupplierAsync("once");
        var sent = new PurchaseRequest { OrderId = Guid.NewGuid(), Lines = [Line(cup, 1_000), Line(jug, 10)] };
        Assert.Equal(540_000, (long)(await shop.PostAsync("purchasing/preview", sent))["shortfall"]!);

        await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => _api.PlacePurchaseAsync(sent)));

        var order = await _api.GetPurchasesAsync("placed", "once").SingleAsync();
        Assert.Equal(("JPY", 360_000, 190_800), (order.Currency, order.Value, order.BaseValue));
        Assert.Equal((540_000, Today.AddDays(30)), (order.Shortfall, order.ExpectedOn));
        Assert.Equal([186, 530], order.Lines.Select(line => line.UnitCost).Order());
        await RejectAsync(Orders, sent with { Lines = [Line(cup, 1)] }, "already exists", 409);

        // The sequence skips a number that the shop has used.
        var number = int.Parse(order.Number[3..]);
        await _api.PlacePurchaseAsync(sent with { OrderId = null, Number = $"po-{number + 1:00000}" });
        var single = await _api.PlacePurchaseAsync(new() { Lines = [Line(cup, 2)] });
        Assert.Equal($"PO-{number + 2:00000}", single.Number);
        Assert.Equal(700, (await _api.GetPurchaseAsync(single.Number)).Value);
        await RejectAsync($"{Orders}/{single.Number}/change", new { order.Number }, "Another order", 409);
    }

    [Fact]
    public async Task A_delivery_is_saved_whole_or_not_at_all_and_adds_to_the_stock_once()
    {
        var (cup, jug) = await shop.AddSupplierAsync("parts");
        var order = await _api.PlacePurchaseAsync(new() { Number = "26/7", Lines = [Line(cup, 20)] });
        var path = $"{Orders}/{order.OrderId}";
        await _api.ChangePurchaseAsync("26/7", new() { Lines = [Line(jug, 10)] });
        await _api.ChangePurchaseAsync("26/7", new() { Lines = [Line(jug, 10)] });
        ReceivedLine[] lines =
            [new() { ProductId = cup, ReceivedQuantity = 8 }, new() { ProductId = jug, ReceivedQuantity = 11 }];

        await RejectAsync($"{path}/received", new { lines }, "only 10 were ordered, but this makes 11");
        await shop.AssertStockAsync(cup, 5);
        await Task.WhenAll(Enumerable.Range(0, 3).Select(_ => _api.ReceivePurchaseAsync("26/7", lines[..1])));
        await shop.AssertStockAsync(cup, 13);

        order = await _api.GetPurchasesAsync("partly_received", "parts").SingleAsync();
        Assert.Equal([12, 10], order.Lines.Select(line => line.Outstanding));
        await RejectAsync($"{path}/change", new PurchaseRequest { Lines = [Line(cup, 7)] }, "8 units have arrived");
        await _api.ChangePurchaseAsync("26/7", new() { Lines = [new() { ProductId = jug, Cancel = true }] });
        await RejectAsync($"{path}/received", new { lines }, "was cancelled", 409);
        await _api.CancelPurchaseAsync("26/7");
        await _api.CancelPurchaseAsync("26/7");
        Assert.Equal(8 * 350, (await _api.GetPurchasesAsync("cancelled", "parts").SingleAsync()).Value);
    }

    [Fact]
    public async Task Documents_keep_text_as_text_and_the_file_loads_again()
    {
        var (cup, _) = await shop.AddSupplierAsync("paper");
        await _api.PlacePurchaseAsync(
            new() { Number = "<i>1", DeliveryAddress = "Dock 2\nLeeds", Note = "A\v & B", Lines = [Line(cup, 10)] });

        var html = await shop.Http.GetStringAsync($"/v1/{Orders}/<i>1?format=html");
        var csv = await shop.Http.GetStringAsync($"/v1/{Orders}/<i>1?format=csv");

        Assert.DoesNotMatch("<[bi]>", html);
        Assert.Matches(@"(?s)paper Ltd.*Gifu.*Dock 2\sLeeds.*K-1.*&lt;b&gt;Cup.*JPY 3,500<.*A &amp; B", html);
        Assert.Contains(
            $"paper Ltd,{cup},K-1,\"'=<b>Cup</b>\",,10,350,3500,JPY,2026-12-21", csv, StringComparison.Ordinal);
        Assert.Equal(1, (int)(await shop.UploadAsync("purchase-orders", csv))["unchanged"]!);
    }

    [Theory]
    [InlineData("""{"lines":[]}""", "Enter 1 to 2000 lines")]
    [InlineData("""{"lines":[null]}""", "Must not be null")]
    [InlineData("""{"lines":[{"quantity":1}]}""", "needs a productId")]
    [InlineData("""{"lines":[{"productId":"bad-cup"}]}""", "order 1 to")]
    [InlineData("""{"lines":[{"productId":"bad-cup","quantity":1,"unitPrice":-1}]}""", "negative")]
    [InlineData("""{"lines":[CUP,{"productId":"cap","quantity":1}]}""", "neither the catalogue")]
    [InlineData("""{"lines":[CUP,CUP]}""", "listed twice")]
    [InlineData("""{"lines":[CUP],"currency":"USD"}""", "no exchange rate for USD")]
    [InlineData("""{"lines":[CUP],"supplier":"nobody"}""", "No supplier")]
    [InlineData("""{"lines":[CUP],"number":".."}""", "letter or digit")]
    [InlineData("""{"lines":[CUP],"expectedOn":"2026-11-20"}""", "in the past")]
    [InlineData("""{"lines":[CUP],"expectedOn":"9999-12-31"}""", "within 10 years")]
    public async Task An_invalid_order_is_explained(string body, string problem)
    {
        await shop.AddSupplierAsync("bad");
        var json = body.Replace("CUP", """{"productId":"bad-cup","quantity":1}""", StringComparison.Ordinal);

        await RejectAsync(Orders, JsonNode.Parse(json)!, problem);

        Assert.Empty(await _api.GetPurchasesAsync(supplier: "bad").ToListAsync());
    }

    [Fact]
    public async Task Terms_survive_older_programs_and_costs_follow_the_exchange_rate()
    {
        var (cup, _) = await shop.AddSupplierAsync("rates");
        var supplier = await _api.SetSupplierAsync("rates", new() { LeadTimeDays = 9 });
        var terms = await _api.SetSupplyAsync(cup, new() { Supplier = "rates", PackSize = 6 });
        Assert.Equal(("Gifu", "JPY", 900_000), (supplier.Address, supplier.Currency, supplier.MinimumOrderValue));
        Assert.Equal(("K-1", 350, 186), (terms.ArticleNumber, terms.SupplierPrice, terms.UnitCost));

        // The service's own job can restore today's rate in between.
        await Eventually.BeTrueAsync(async () =>
        {
            await shop.Running.Service.Services.GetRequiredService<SupplyStore>()
                .ConvertPricesAsync(shop.Running.Clock.Now.AddMonths(2), default);
            return (await _api.GetSupplyAsync(cup)).UnitCost == 210;
        });

        terms = await _api.SetSupplyAsync(cup, new() { Supplier = "rates", UnitCost = 400 });
        Assert.Equal((null, 400), (terms.SupplierPrice, terms.UnitCost));
        await Assert.ThrowsAsync<EcomRequestException>(
            () => _api.SetSupplierAsync("rates", new() { Currency = "USD" }));
        Assert.Equal(477_000, (await _api.SetSupplierAsync("rates", new() { Currency = "gbp" })).MinimumOrderValue);
    }

    [Fact]
    public async Task A_sheet_of_open_orders_loads_once_and_adds_no_stock()
    {
        var (cup, jug) = await shop.AddSupplierAsync("sheet");
        var sheet = $"""
            PO #;Vendor;SKU;Qty;Received;Unit cost;Order date;ETA;Status;Buyer
            4711;SHEET LTD;{cup};100;40;¥340;1 Oct 2026;15 Nov 2026;Open;A
            4711;;{cup};50;;340;;15 Jan 2027;Open;A
            4711;;{jug};10;11;;;;;A
            4711;;unknown;10;;;;;;A
            4712;Newcomer;{jug};6;;£4.80;;2026-12-01;Cancelled;A
            4713;Newcomer;{jug};6;;€4.80;;;;A
            """;

        var first = await shop.UploadAsync("purchase-orders", sheet);
        var again = await shop.UploadAsync("purchase-orders", sheet);

        Assert.Equal(
            ["4 receivedQuantity", "5 productId", "7 currency"],
            first["wrong"]!.AsArray().Select(line => $"{line!["line"]} {line["field"]}"));
        Assert.Equal(("""["4711","4712"]""", 2), (first["added"]!.ToJsonString(), (int)again["unchanged"]!));
        var order = await _api.GetPurchasesAsync(supplier: "sheet").SingleAsync();
        Assert.Equal([(60, true), (50, false)], order.Lines.Select(line => (line.Outstanding, line.Late)));
        Assert.Equal((51_000, 10), (order.Value, order.PlacedAt.Month));
        Assert.Equal("cancelled", (await _api.GetPurchasesAsync(supplier: "Newcomer").SingleAsync()).State);

        // A newer sheet moves a day and reports more units, which the older one then cannot undo.
        await shop.UploadAsync("purchase-orders", sheet.Replace(";40;", ";70;").Replace("15 Jan", "20 Jan"));
        Assert.Equal([15, 20], (await _api.GetPurchaseAsync("4711")).Lines.Select(line => line.ExpectedOn.Day));
        await shop.UploadAsync("purchase-orders", sheet);
        Assert.Equal([30, 50], (await _api.GetPurchaseAsync("4711")).Lines.Select(line => line.Outstanding));
        await shop.AssertStockAsync(cup, 5);
    }

    private static PurchaseLineRequest Line(string product, int quantity) =>
        new() { ProductId = product, Quantity = quantity };

    private async Task RejectAsync(string path, object body, string problem, int status = 400) =>
        Assert.Contains(problem, $"{await shop.PostAsync(path, body, status)}", StringComparison.Ordinal);
}
