using System.Text;
using Ecom.Hosting.Keys;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>Corrects a mapping, downloads rejected rows and continues an upload in the console.</summary>
[Collection(nameof(DemoShop)), Lane(Lane.Planning)]
public sealed class ImportPageTests(DemoShop shop)
{
    [Fact]
    public async Task A_corrected_mapping_is_used_for_the_next_file()
    {
        var (id, day) = (DemoShop.NewId("import"), DateTime.UtcNow.AddDays(-3));
        var rows = Enumerable.Range(1, 20).Select(i =>
            $"{id}-{i},{day.AddMinutes(i):u},{id}@shop.example,{id},1,9.00,{(i == 20 ? "<b>free</b>" : "4.00")}\n");
        var file = new FilePayload
        {
            Name = $"{id}.csv",
            MimeType = "text/csv",
            Buffer = Encoding.UTF8.GetBytes($"Order,Date,Email,SKU,Quantity,Price,{id}\n{string.Concat(rows)}"),
        };
        await using var tab = await shop.OpenAsync(Roles.Ops, "/imports");

        await tab.Page.Locator("[type=file]").SetInputFilesAsync(file);
        await tab.SeeAsync("£180.00");
        await Expect(tab.Card("Columns").GetByLabel("Buyer")).ToContainTextAsync("i***@shop.example");
        var amount = tab.Page.GetByLabel("Amount", new() { Exact = true });
        await Expect(amount).ToContainTextAsync("Price (9.00)");
        await amount.SelectOptionAsync(id);
        await tab.Button("Continue").ClickAsync();
        await tab.SeeAsync("£76.00");
        await tab.CheckLayoutAsync("import-preview");
        await tab.Page.GetByLabel("More files will follow").CheckAsync();
        await tab.Button("Start import").ClickAsync();
        await tab.SeeAsync("Already known");
        var result = tab.Page.Url;
        var rejected = await tab.DownloadAsync(tab.Button("Download all"));
        Assert.Contains("<b>free</b>,21,", rejected, StringComparison.Ordinal);

        await tab.GoToAsync("/imports");
        await tab.CheckLayoutAsync("imports");
        await tab.Page.Locator("[type=file]").SetInputFilesAsync(file);
        await tab.SeeAsync("£76.00");
        await tab.Button("Cancel import").ClickAsync();
        await tab.SubmitAsync();
        await tab.Button("Remove from list").ClickAsync();
        await tab.SubmitAsync();
        await tab.Button("Delete", tab.Row(id)).ClickAsync();
        await tab.SubmitAsync();
        await tab.GoToAsync(new Uri(result).AbsolutePath);
        await tab.Button("Undo import").ClickAsync();
        await tab.SubmitAsync();
        await tab.SeeAsync("19", tab.Card("The import is undone"));
        await shop.As(Roles.Ops).AssertAuditedAsync(
            "ingestion", operation => operation.Path.StartsWith("/v1/import", StringComparison.Ordinal));
    }

    [Fact]
    public async Task An_interrupted_upload_continues_when_the_file_is_chosen_again()
    {
        var (name, modifiedAt) = ($"{DemoShop.NewId("orders")}.csv", DateTime.UtcNow.Date);
        var path = Path.Combine(shop.Instance.Root, name);
        var text = "Order,Date,Customer ID,SKU,Quantity,Price,Note\n" + string.Concat(
            Enumerable.Range(1, 1_000).Select(i => $"{i},2024-03-14,k,MUG,1,2.00,{new string('x', 1_500)}\n"));
        await File.WriteAllTextAsync(path, text);
        File.SetLastWriteTimeUtc(path, modifiedAt);
        var api = shop.As(Roles.Ops);
        var files = new[] { new { name, size = text.Length, modifiedAt } };
        var page = $"/imports/{(await api.PostAsync("ingestion", "/v1/imports", new { files }))["id"]}";
        await api.PutAsync("ingestion", $"/v1{page}/files/0", new StringContent(text[..(text.Length / 4)]));
        await using var tab = await shop.OpenAsync(Roles.Ops, page);
        await tab.SeeAsync("has arrived");

        await tab.Page.Locator("[type=file]").SetInputFilesAsync(path);

        await tab.SeeAsync("£2,000.00");
        await Expect(tab.Page).ToHaveURLAsync(page);
        await api.DeleteAsync("ingestion", $"/v1{page}");
    }

    [Fact]
    public async Task An_added_column_leads_to_a_reading_that_the_file_confirms()
    {
        var text = "Order,Date,Customer ID,SKU,Quantity,Unit price,Rahti,Order Total\n"
            + "1,2024-03-14,k,MUG,2,10.00,4.50,24.50\n2,2024-04-15,k,JUG,1,7.00,3.00,10.00\n";
        await using var tab = await shop.OpenAsync(Roles.Ops, "/imports");
        await tab.Page.Locator("[type=file]").SetInputFilesAsync(
            new FilePayload { Name = "delivery.csv", MimeType = "text/csv", Buffer = Encoding.UTF8.GetBytes(text) });
        await tab.SeeAsync("contradict this reading");
        await tab.SeeAsync("2 × MUG at £10.00", tab.Card("Order 1"));
        await tab.SeeAsync("2 × MUG", tab.Card("Best sellers"));
        await tab.SeeAsync("These columns are not read");
        await Expect(tab.Button("Start import")).ToHaveCountAsync(0);
        await tab.CheckLayoutAsync("import-warning");

        await tab.Card("Columns").Locator("summary").ClickAsync();
        await tab.Card("Columns").GetByLabel("Shipping", new() { Exact = true }).SelectOptionAsync("Rahti");
        await tab.Button("Continue").ClickAsync();

        await tab.SeeAsync("own totals confirm this reading");
        await tab.SeeAsync("£24.50", tab.Row("Mar 2024"));
        await Expect(tab.Button("Start import")).ToBeVisibleAsync();
        await shop.As(Roles.Ops).DeleteAsync("ingestion", $"/v1{new Uri(tab.Page.Url).AbsolutePath}");
    }

    [Fact]
    public async Task What_decides_the_money_is_asked_until_it_is_answered()
    {
        var text = "Order,Date,SKU,Quantity,Price,VAT,Status\n1,2024-03-14,Café,2,10.00,4.00,valmis\n"
            + "2,2024-03-15,Jug,1,7.00,1.40,peruttu\n3,2024-03-16,Jug,1,7.00,1.40,noudettu\n";
        await using var tab = await shop.OpenAsync(Roles.Ops, "/imports");
        await tab.Page.Locator("[type=file]").SetInputFilesAsync(
            new FilePayload { Name = "till.csv", MimeType = "text/csv", Buffer = Encoding.Latin1.GetBytes(text) });

        await tab.Page.GetByLabel("Which encoding")
            .SelectOptionAsync(new SelectOptionValue { Value = "windows-1252" });
        await tab.Button("Continue").ClickAsync();
        await tab.Page.GetByLabel("The amount is for").SelectOptionAsync("unit");
        await tab.Page.GetByLabel("The tax is").SelectOptionAsync("added");
        await tab.Page.GetByLabel("What does 'peruttu'").SelectOptionAsync("none");
        await tab.Page.GetByLabel("Statuses that you leave open").SelectOptionAsync("sale");
        await Expect(tab.Button("Start import")).ToHaveCountAsync(0);
        await tab.CheckLayoutAsync("import-questions");
        await tab.Button("Continue").ClickAsync();

        await Expect(tab.Button("Start import")).ToBeVisibleAsync();
        await tab.SeeAsync("£32.40", tab.Row("Mar 2024"));
        await tab.SeeAsync("2 × Café", tab.Card("Best sellers"));
        await shop.As(Roles.Ops).DeleteAsync("ingestion", $"/v1{new Uri(tab.Page.Url).AbsolutePath}");
    }
}
