using System.Text;
using Ecom.Hosting.Keys;
using Ecom.Testing;
using Microsoft.Playwright;
using Xunit;
using static Ecom.IntegrationTests.ConsoleTasks.StockedProducts;
using static Microsoft.Playwright.Assertions;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>The everyday tasks of a planner.</summary>
[Collection(nameof(DemoShop)), Lane(Lane.Planning)]
public sealed class StockTests(DemoShop shop)
{
    private const string Markup = "<img src=x> sale";

    [Fact]
    public async Task A_planner_goes_from_exports_to_a_downloaded_purchase_order_and_receives_part_of_it()
    {
        var products = await ImportAsync();
        await using var tab = await shop.OpenAsync(Roles.Planner, "/stock/suppliers");
        await UploadAsync(tab, "suppliers", $"Vendor,Address,Min order value\n{products.Supplier},1 Kiln Road,5000");
        var terms = products.Ids.Select((id, index) => $"\n{id},{products.Supplier},K-{index},90,£1.50");
        await UploadAsync(tab, "supply", $"SKU,Vendor,Vendor SKU,Lead time,Cost{string.Concat(terms)}");
        var colleague = shop.As(Roles.Planner, 2);
        var proposals = await Eventually.ReadAsync(
            () => products.ListProposalsAsync(colleague), all => all.Length == 3);

        await tab.GoToAsync("/stock");
        await tab.Page.GetByLabel("Supplier", new() { Exact = true }).SelectOptionAsync(products.Supplier);
        await Expect(tab.Page.Locator(".product a")).ToHaveTextAsync(Enumerable.Reverse(products.Names));
        await tab.Button("Select all").ClickAsync();
        await tab.SeeAsync("3 selected");
        await tab.FillAsync("Quantity of Jug", "0");
        await tab.Button("Order selected").ClickAsync();
        await tab.SeeToastAsync($"The quantity of {products.Names[1]} must be between");
        await tab.FillAsync("Quantity of Jug", "240");
        await tab.FillAsync("Quantity of .*Pot", "60");
        await FillDialogAsync(tab, tab.Button("Order selected"), ("Note", Markup));
        await colleague.PostAsync(Service, $"/v1/reorder-proposals/{proposals[0]}/dismiss");
        await SeeRejectionAsync(tab, $"Nothing was ordered. {products.Names[0]}: the proposal was dismissed");
        await tab.SeeAsync("£4,550.00 below the minimum order value", tab.Dialog);
        await tab.SubmitAsync();

        var file = await tab.DownloadAsync(tab.Button("Download CSV"));
        Assert.Contains($"K-1,{products.Names[1]},,240,1.50,360.00,GBP", file, StringComparison.Ordinal);
        Assert.Matches(@"1 Kiln Road[\s\S]*PO-\d+.*GBP 450.00", await tab.DownloadAsync(tab.Button("Download order")));
        await tab.Button("Print or save PDF").ClickAsync();
        await Expect(tab.Page.FrameLocator("#printed").GetByText(Markup)).ToHaveCSSAsync("white-space", "pre-line");

        await tab.Card("1 order placed").GetByRole(AriaRole.Link).ClickAsync();
        await FillDialogAsync(tab, tab.Button("Receive"), ("Units of Jug", "241"));
        await SeeRejectionAsync(tab, "only 240 were ordered");
        await tab.FillAsync("Units of Jug", "100", tab.Dialog);
        await tab.SubmitAsync();
        await tab.SeeAsync("Partly received");
        await tab.SeeAsync("200 outstanding");
        await tab.CheckLayoutAsync("stock-order");

        await tab.GoToAsync($"/stock/buying-plan?supplier={products.Supplier}");
        await tab.SeeAsync("£450.00", tab.Figure("Already ordered"));
        await tab.CheckLayoutAsync("stock-buying-plan");
        await tab.Row(products.Supplier).GetByRole(AriaRole.Link).First.ClickAsync();
        await Expect(tab.Row(products.Names[1]).Locator("[data-title='In stock']")).ToHaveTextAsync("101");
        await tab.Button("Order these now").ClickAsync();
        await tab.SeeAsync("Total: £", tab.Dialog);
    }

    [Fact]
    public async Task A_buyer_sees_a_style_with_its_sizes_and_stops_and_resumes_restocking()
    {
        var products = await CreateAsync(shop);
        var style = $"{Markup} {products.Supplier}";
        foreach (var (index, size) in new[] { "L", "XS" }.Index())
        {
            var variant = new { group = $"{products.Supplier}/set", group_name = style, options = new { size } };
            await shop.WithKey("importer").PutAsync("ingestion", products.GetPath(index), variant);
        }

        await Eventually.ReadAsync(
            () => shop.As(Roles.Planner).GetAsync(Service, $"/v1/reorder-proposals?supplier={products.Supplier}"),
            all => all.AsArray().Count(one => (string?)one!["state"] == "open" && one["group"] is not null) == 2);
        await using var tab = await shop.OpenAsync(Roles.Planner, $"/stock?search={products.Supplier}");
        var names = tab.Page.Locator(".product a");
        await Expect(names).ToHaveTextAsync([style, "XS", "L", products.Names[2]]);
        await Expect(tab.Row(style).Locator("[data-title='Sold in 8 weeks']")).ToHaveTextAsync("20");
        Assert.Equal(4, (await tab.DownloadAsync(tab.Button("Export CSV").First)).Count(letter => letter == '\n'));

        await tab.Page.GetByLabel($"Select {style}").CheckAsync();
        await tab.SeeAsync("2 selected");
        await tab.Button("Stop restocking selected").ClickAsync();
        await Expect(names).ToHaveTextAsync([products.Names[2]]);
        await tab.Button("Undo").ClickAsync();
        await tab.Button("Stop restocking", tab.Row(style)).ClickAsync();
        await Expect(names).ToHaveTextAsync([products.Names[2]]);

        await tab.Link("Not restocked").ClickAsync();
        await tab.SeeAsync("Restock again", tab.Row(style));
        await tab.CheckLayoutAsync("stock-not-restocked");
        await tab.Link(style).ClickAsync();
        await tab.SeeAsync("This is not restocked");
        await tab.Button("Restock again").ClickAsync();
        await Expect(tab.Button("Stop restocking")).ToBeVisibleAsync();
        await tab.GoToAsync($"/stock?search={products.Supplier}");
        await Expect(names).ToHaveCountAsync(4);
        await tab.CheckLayoutAsync("stock-styles");
    }

    [Fact]
    public async Task An_order_is_written_changed_and_cancelled_and_its_history_says_by_whom()
    {
        var number = DemoShop.NewId("26/PO");
        await using var tab = await shop.OpenAsync(Roles.Planner, "/stock/orders");
        await tab.CheckLayoutAsync("stock-orders");
        await FillDialogAsync(tab, tab.Button("New order"), ("Order number", number), ("Quantity", "10"));
        await tab.PickProductAsync("p-0003");
        await tab.SeeAsync("Total: £", tab.Dialog);
        await tab.SubmitAsync();

        await FillDialogAsync(tab, tab.Button("Change"), ("Quantity", "12"));
        var admin = shop.As(Roles.Admin);
        var lines = new[] { new { productId = "p-0003", quantity = 11 } };
        await admin.PostAsync(Service, $"/v1/purchasing/orders/{Uri.EscapeDataString(number)}/change", new { lines });
        await SeeRejectionAsync(tab, $"{admin.Name} changed this");
        await tab.SubmitAsync();
        await Expect(tab.Row("→ 11 × p-0003")).ToContainTextAsync(admin.Name);
        await Expect(tab.Row("→ 12 × p-0003")).ToContainTextAsync(DemoShop.GetName(Roles.Planner));

        await FillDialogAsync(tab, tab.Button("Cancel order"), ("Reason", "Discontinued"));
        await tab.SubmitAsync();
        await tab.SeeAsync("Discontinued", tab.Card("History"));
        await Expect(tab.Button("Receive")).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task A_planner_sees_a_promotions_effect_plans_it_and_finds_its_name_as_text_in_the_chart()
    {
        var products = await CreateAsync(shop);
        await using var tab = await shop.OpenAsync(Roles.Planner, "/stock/calendar");
        await FillDialogAsync(tab, tab.Button("New promotion"), ("Name", Markup), ("Discount", "120"));
        await SeeRejectionAsync(tab, "below 100%");
        await tab.FillAsync("Discount", "20", tab.Dialog);
        await tab.FillAsync("First day", $"{Today:O}", tab.Dialog);
        await tab.FillAsync("Last day", $"{Today.AddDays(30):O}", tab.Dialog);

        // Whether the shop's history has enough price changes for an estimate depends on the season.
        await Expect(tab.Row("Demand in units").Or(tab.Dialog.GetByText("too rarely"))).ToBeVisibleAsync();
        await tab.PickProductAsync(products.Names[0]);
        await tab.SeeAsync("Remove", tab.Dialog);
        await tab.SubmitAsync();
        await tab.SeeAsync($"{Markup}, 20% off");

        await tab.Row(products.Names[0]).GetByRole(AriaRole.Link).ClickAsync();
        var timeline = tab.Page.GetByLabel("Daily sales, forecast, stock and price");
        await timeline.Locator("svg").HoverAsync(new() { Position = new() { X = 950, Y = 410 } });
        await tab.SeeAsync(Markup, timeline.Locator("> div:not(:has(svg))"));
        await Expect(tab.Page.Locator("main img")).ToHaveCountAsync(0);

        await tab.Page.GoBackAsync();
        var fair = DemoShop.NewId("Fair");
        await FillDialogAsync(tab, tab.Button("New event"), ("Name", fair), ("First day", $"{Today.AddDays(3):O}"));
        await tab.SubmitAsync();
        foreach (var row in new[] { tab.Row(fair), tab.Row(products.Names[0]) })
        {
            await tab.Button("Delete", row).ClickAsync();
            await tab.SubmitAsync();
            await Expect(row).ToHaveCountAsync(0);
        }
    }

    [Fact]
    public async Task A_planner_finds_a_forecast_by_name_and_adjusts_a_product_whose_id_has_a_slash()
    {
        var products = await CreateAsync(shop);
        await using var tab = await shop.OpenAsync(Roles.Planner, "/products");
        await tab.FillAsync("Search", products.Names[2]);
        await Expect(tab.Page.Locator("tbody tr")).ToHaveCountAsync(1);
        await tab.Row(products.Names[2]).GetByRole(AriaRole.Link).ClickAsync();
        await Expect(tab.Page.Locator("h1")).ToHaveTextAsync(products.Names[2]);
        await tab.GoToAsync(tab.Page.Url);
        await tab.SeeAsync("units in 8 of 10 cases");

        await tab.OpenProductTabAsync("Forecast");
        await tab.FillAsync("Units in stock", "5000");
        await tab.Button("Compare").ClickAsync();
        await Expect(tab.Row("Units to order now").Locator("[data-title=Changed]")).ToHaveTextAsync("0");
        await FillDialogAsync(tab, tab.Button("Correct forecast"), ("Change", "50"), ("Reason", "On television"));
        await tab.SubmitAsync();
        await Expect(tab.Row("On television")).ToContainTextAsync("50.0%");
        await tab.OpenProductTabAsync("Price");
        await FillDialogAsync(tab, tab.Button("Plan a price"), ("List price", "4.50"));
        await tab.SubmitAsync();
        await tab.SeeAsync("4.50 is planned from");
        await tab.OpenProductTabAsync("Forecast");
        await FillDialogAsync(tab, tab.Button("Choose method"), ("Reason", "A steady trend"));
        await tab.Dialog.GetByLabel("Method", new() { Exact = true }).SelectOptionAsync("theta");
        await tab.SubmitAsync();
        await tab.OpenProductTabAsync("History");
        await Expect(tab.Row("A steady trend")).ToContainTextAsync("theta");
        await tab.OpenProductTabAsync("Supply");
        await FillDialogAsync(tab, tab.Button("Edit terms"), ("Pack size", "6"), ("Lead time", "400"));
        await SeeRejectionAsync(tab, "at most a year ahead");
        await tab.FillAsync("Lead time", "9", tab.Dialog);
        await tab.SubmitAsync();
        await tab.SeeAsync("in packs of 6");
        await tab.SeeAsync(products.Supplier, tab.Card("Supply"));
    }

    [Fact]
    public async Task Suppliers_are_added_and_uploaded_and_two_editors_do_not_overwrite_each_other_unawares()
    {
        var name = DemoShop.NewId("Mill A/S");
        await using var tab = await shop.OpenAsync(Roles.Planner, "/stock/suppliers");
        await FillDialogAsync(tab, tab.Button("New supplier"), ("Name", name));
        await tab.Dialog.GetByLabel("Thu").CheckAsync();
        await tab.Button("Add closed period", tab.Dialog).ClickAsync();
        await tab.Dialog.GetByLabel("Closed from").FillAsync("2099-01-01");
        await tab.Dialog.GetByLabel("Closed until").FillAsync("2099-12-31");
        await SeeRejectionAsync(tab, "no order for a whole year");
        await tab.CheckLayoutAsync("stock-supplier-calendar");
        await tab.Dialog.GetByLabel("Closed until").FillAsync("2099-01-21");
        await tab.SubmitAsync();
        await tab.Button("Upload a sheet").ClickAsync();
        await tab.Dialog.GetByLabel("CSV or Excel file").SetInputFilesAsync(new FilePayload
        {
            Name = "suppliers.csv",
            MimeType = "text/csv",
            Buffer = Encoding.UTF8.GetBytes($"Supplier,Pack size\n{name},48\nOther,many"),
        });
        await SeeRejectionAsync(tab, "Line 3, Pack size");
        await tab.Button("Cancel", tab.Dialog).ClickAsync();
        await tab.FillAsync("Search", name);
        await Expect(tab.Page.Locator("tbody tr")).ToHaveCountAsync(1);
        await tab.Row(name).GetByRole(AriaRole.Link).ClickAsync();
        await tab.SeeAsync("In packs of 48");
        await tab.SeeAsync("It takes orders on Thursday. It is closed from 1 Jan 2099 to 21 Jan 2099.");

        await FillDialogAsync(tab, tab.Button("Edit supplier"), ("Lead time", "11"));
        var colleague = shop.As(Roles.Planner, 2);
        var terms = new { leadTimeDays = 3, packSize = 12 };
        await colleague.PutAsync(Service, $"/v1/suppliers/{Uri.EscapeDataString(name)}", terms);
        await SeeRejectionAsync(tab, "Someone changed this after you opened it: Lead time days.");
        await tab.SeeAsync("3 days");
        await tab.SubmitAsync();
        await tab.SeeAsync("11 days");
        await tab.SeeAsync("In packs of 12");
        await FillDialogAsync(tab, tab.Button("Delete"), ("Reason", "Closed down"));
        await tab.SubmitAsync();
        await Expect(tab.Page.Locator("h1")).ToHaveTextAsync("Suppliers");
    }

    [Fact]
    public async Task The_format_of_a_sheet_is_chosen_beside_its_values()
    {
        var name = DemoShop.NewId("Müller");
        var sheet = Encoding.Latin1.GetBytes($"Supplier;Pack size\n{name};1.200");
        await using var tab = await shop.OpenAsync(Roles.Planner, "/stock/suppliers");
        await tab.Button("Upload a sheet").ClickAsync();
        await tab.Dialog.GetByLabel("CSV or Excel file")
            .SetInputFilesAsync(new FilePayload { Name = "suppliers.csv", MimeType = "text/csv", Buffer = sheet });

        await ChooseAsync("not text in UTF-8", "Western European: Müller");
        await ChooseAsync("The number 1.200", "Decimal comma: 1200");
        await tab.CheckLayoutAsync("stock-sheet-format");
        await tab.Button("Upload", tab.Dialog).ClickAsync();

        await tab.SeeAsync($"Added: {name}");
        await tab.GoToAsync($"/stock/suppliers/{Uri.EscapeDataString(name)}");
        await tab.SeeAsync("In packs of 1,200");

        async Task ChooseAsync(string question, string reading)
        {
            await tab.Button("Upload", tab.Dialog).ClickAsync();
            var field = tab.Dialog.GetByLabel(question);
            var option = field.Locator("option", new() { HasText = reading });
            await field.SelectOptionAsync((await option.GetAttributeAsync("value"))!);
        }
    }

    [Fact]
    public async Task A_viewer_reads_everything_changes_nothing_and_is_told_of_an_unknown_product()
    {
        await using var tab = await shop.OpenAsync(Roles.Viewer, "/stock");
        await Expect(tab.Button("Dismiss")).ToHaveCountAsync(0);
        await tab.Page.Locator(".product a").First.ClickAsync();
        await tab.SeeAsync("Bought together");
        foreach (var name in new[] { "Overview", "Forecast", "Price", "Supply" })
        {
            await tab.OpenProductTabAsync(name);
            await tab.CheckLayoutAsync($"product-{name.ToLowerInvariant()}");
            await Expect(tab.Page.Locator("main [role=alert]")).ToHaveCountAsync(0);
            await Expect(tab.Page.Locator("main button", new() { HasNotText = "Compare" })).ToHaveCountAsync(0);
        }

        await Expect(tab.Page.Locator("nav[aria-label=Planning] a"))
            .ToHaveTextAsync(["Reorder", "Purchasing", "Products", "Forecast", "Calendar", "Prices"]);
        await tab.GoToAsync("/products?show=stock");
        await tab.SeeAsync("Runs out");
        await tab.CheckLayoutAsync("stock-health");
        await tab.GoToAsync("/products?show=stock&search=no%26such&sort=orderBy");
        await tab.SeeAsync("Nothing in this list matches “no&such”");
        await tab.Link("Catalogue").ClickAsync();
        await tab.SeeAsync("No products found");
        await tab.Link("Size curves").ClickAsync();
        await tab.SeeAsync("No groups found");

        foreach (var (path, text) in new[]
        {
            ("accuracy", "With every proposal"), ("suppliers/harbour", "Top up to a target"),
        })
        {
            await tab.GoToAsync($"/stock/{path}");
            await tab.SeeAsync(text);
            await tab.CheckLayoutAsync($"stock-{path.Replace('/', '-')}");
        }

        await tab.GoToAsync("/products/no-such-product");
        await tab.SeeAsync("This product is not in the catalogue");
        await tab.SeeAsync("No sales or stock are known");
    }

    // A last file would also retrain the models that other tests use.
    private async Task<StockedProducts> ImportAsync()
    {
        var products = new StockedProducts(DemoShop.NewId("kiln"));
        var stock = products.Ids.Select((id, index) => $"\n{id},{products.Names[index]},{2 + index}.00,1");
        var sales = Enumerable.Range(1, 14).SelectMany(back => products.Ids.Select((id, index) =>
            $"\n{products.Supplier}-{back},{DateTime.UtcNow.AddDays(-back):u},{id},2,{2 + index}.00"));
        await using var tab = await shop.OpenAsync(Roles.Ops, "/imports", 2);
        await tab.Page.Locator("[type=file]").SetInputFilesAsync(
        [
            CreateCsv("products", $"SKU,Name,Price,Stock{string.Concat(stock)}"),
            CreateCsv("orders", $"Order,Date,SKU,Quantity,Unit price{string.Concat(sales)}"),
        ]);
        await tab.SeeAsync("£252.00");
        await tab.Page.GetByLabel("More files will follow").CheckAsync();
        await tab.Button("Start import").ClickAsync();
        await tab.SeeAsync("Already known");
        await products.WaitForSalesAsync(shop.As(Roles.Planner), 28);
        return products;
    }

    private static async Task UploadAsync(ConsoleTab tab, string kind, string csv)
    {
        await tab.Button("Upload a sheet").ClickAsync();
        await tab.Dialog.GetByLabel("Contents", new() { Exact = true }).SelectOptionAsync(kind);
        await tab.Dialog.Locator("[type=file]").SetInputFilesAsync(CreateCsv(kind, csv));
        await tab.Button("Upload", tab.Dialog).ClickAsync();
        await tab.Dialog.Locator("[type=submit]", new() { HasText = "Close" }).ClickAsync();
        await Expect(tab.Dialog).ToHaveCountAsync(0);
    }

    private static FilePayload CreateCsv(string name, string text) =>
        new() { Name = $"{name}.csv", MimeType = "text/csv", Buffer = Encoding.UTF8.GetBytes(text) };

    private static async Task FillDialogAsync(ConsoleTab tab, ILocator button, params (string, string)[] fields)
    {
        await button.First.ClickAsync();
        await Expect(tab.Dialog.Locator("form :focus")).ToHaveCountAsync(1);
        foreach (var (label, value) in fields)
        {
            await tab.FillAsync(label, value, tab.Dialog);
        }
    }

    private static async Task SeeRejectionAsync(ConsoleTab tab, string message)
    {
        await tab.Dialog.Locator("[type=submit]").ClickAsync();
        await tab.SeeAsync(message, tab.Dialog);
    }
}
