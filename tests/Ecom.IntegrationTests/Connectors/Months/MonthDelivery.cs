using System.Net;
using System.Text.Json.Nodes;
using Dapper;
using Ecom.Cli.Import;
using Ecom.Cli.Services;
using Ecom.Import.Sending;
using Ecom.IntegrationTests.ConsoleTasks;
using Ecom.Testing;
using Xunit;

namespace Ecom.IntegrationTests.Connectors.Months;

/// <summary>Delivers a month to a running system, and compares what its services count with what happened.</summary>
internal sealed class MonthDelivery(TestShop shop, VendorFormat format, string way)
{
    private readonly ShopApi _api = shop.WithKey("admin");
    private readonly string _key = ApiKeyFile.Read(shop.Instance)["admin"];

    /// <summary>Delivers a month of each vendor as an export, as webhooks, and as both.</summary>
    public static IEnumerable<Task> RunAll(TestShop shop)
    {
        var number = 0;
        var end = new DateTimeOffset(DateTime.UtcNow.Date.AddDays(-1));
        Func<ShopMonth, VendorFormat>[] vendors =
            [one => new ShopifyFormat(one), one => new WooCommerceFormat(one), one => new StripeFormat(one)];
        string[] ways = ["export", "webhooks", "both"];
        return vendors.SelectMany(
            _ => ways, (vendor, way) => new MonthDelivery(shop, vendor(new ShopMonth(++number, end)), way).RunAsync());
    }

    private async Task RunAsync()
    {
        if (format.GetServerEvents() is [_, ..] batch)
        {
            await _api.PostAsync("ingestion", "/v1/batch", new { batch });
        }

        // Some orders of this export change afterwards.
        if (way == "both")
        {
            await ImportAsync(format.Month.End.AddDays(-10));
        }

        if (way != "export")
        {
            await ConnectAsync();
            await AssertAsync("pulled", format.Buyers, format.Month.Variants);
        }

        if (way != "webhooks")
        {
            await ImportAsync(format.Month.End);
            await AssertAsync("imported", format.Buyers, format.Month.Variants);
        }
    }

    private async Task ImportAsync(DateTimeOffset at)
    {
        var folder = Directory.CreateTempSubdirectory("ecom-month-");
        foreach (var (index, lines) in format.Export(at).Index())
        {
            var path = Path.Combine(folder.FullName, $"export-{index}.csv");
            await File.WriteAllLinesAsync(path, lines);
            File.SetLastWriteTimeUtc(path, at.UtcDateTime);
        }

        var paths = Directory.GetFiles(folder.FullName);
        var client = new ImportClient(
            IngestionGateway.Connect(shop.GetAddress("ingestion"), _key, TimeProvider.System));
        var import = await client.CreateAsync(paths, new ImportOptions(), default);
        await client.RunAsync(import, paths, train: false, (_, _, _) => { }, default);
        folder.Delete(recursive: true);
    }

    // The webhooks are shuffled, a tenth of them are lost, and a fifth arrive twice.
    private async Task ConnectAsync()
    {
        await using var mock = await format.StartMockAsync();
        using var admin = new HttpClient { BaseAddress = shop.GetAddress("ingestion") };
        admin.DefaultRequestHeaders.Add("X-Api-Key", _key);
        var connector = await TestConnector.CreateAsync(admin, mock);
        var changes = format.GetChanges().ToArray();
        Array.ForEach(changes, change => mock.Put(change.List, change.Json));
        new Random(way.Length).Shuffle(changes);
        var lost = changes[..(changes.Length / 10)];
        var webhooks = changes[lost.Length..].Select(change => mock.CreateWebhook(change.Topic, change.Json)).ToArray();
        foreach (var webhook in webhooks.Concat(webhooks[..(changes.Length / 5)]))
        {
            Assert.Equal(HttpStatusCode.OK, (await connector.SendAsync(webhook)).Status);
        }

        await connector.WaitAsync();
        await AssertAsync("received", format.Buyers.Where(buyer => lost.All(change => change.Buyer != buyer)), []);
        await connector.PullAsync();
    }

    private async Task AssertAsync(string step, IEnumerable<Buyer> buyers, Variant[] variants)
    {
        foreach (var buyer in buyers)
        {
            // Each order has one payment, but the shops' exports here do not list it.
            var payments = way == "export" && format is not StripeFormat ? 0
                : format.Month.GetSales(format.Month.End).Count(sale => sale.Buyer == buyer);
            var expected = format.GetTotals(buyer) with { Payments = payments };
            await WaitForAsync(buyer, expected, () => ReadTotalsAsync(buyer));
        }

        foreach (var variant in variants.Where(variant => format.GetProductId(variant) is not null))
        {
            var path = $"/v1/products/{Uri.EscapeDataString(format.GetProductId(variant)!)}";
            await WaitForAsync(
                variant, variant.Stock, async () => (int?)(await _api.GetAsync("ingestion", path))["stock"]);
        }

        Task WaitForAsync<T>(object subject, T expected, Func<Task<T>> read) => Eventually.ReadAsync(
            async () => new { format.GetType().Name, way, step, subject, expected, actual = await read() },
            result => Equals(result.actual, expected));
    }

    // Returns null unless the buyer is exactly one customer.
    private async Task<BuyerTotals?> ReadTotalsAsync(Buyer buyer)
    {
        const string Sql = """
            select coalesce(sum(base_amount) filter (where 'provider' = any(reporters)), 0), count(*)::int,
                count(*) filter (where payment_id in (select payment_id from fraud.labels where fraud))::int
            from fraud.decisions where customer_id = @id
            """;
        var found = await _api.PostAsync("ingestion", "/v1/customers/search", new { text = buyer.Email + buyer.Phone });
        if (found.AsArray() is not [{ } match])
        {
            return null;
        }

        var id = (string)match["customerId"]!;
        using var response = await _api.SendAsync(HttpMethod.Get, "profiling", $"/v1/customers/{id}/profile");
        var profile = JsonNode.Parse(await response.Content.ReadAsStringAsync())!;
        await using var connection = await shop.ConsoleDatabase.OpenConnectionAsync();
        var (charged, payments, frauds) = await connection.QuerySingleAsync<(decimal, int, int)>(Sql, new { id });
        return new BuyerTotals(
            (int)Get("orders"), Get("spent") / 100, Get("refunded") / 100, charged / 100, frauds, payments);

        decimal Get(string field) => (decimal?)profile[field] ?? 0;
    }
}
