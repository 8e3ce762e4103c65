using System.Net;
using System.Text.Json.Nodes;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Customers;
using Ecom.IntegrationTests.Profiling;
using Ecom.Recommendation.Lists;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Xunit;
using static Ecom.IntegrationTests.Recommendation.RecommendationHost;

namespace Ecom.IntegrationTests.Recommendation;

/// <summary>Tests the export for mailings against the profiling service, which knows the consents.</summary>
public sealed class MailingTests(Backends backends) : ProfilingFixture(backends)
{
    private const string Route = "/v1/recommendations/export";
    private static readonly string[] _sent = ["ann", "objector", "withdrew", "silent", "erased", "=new", "ann"];

    [Fact]
    public async Task An_export_has_a_row_for_each_customer_who_may_be_contacted_and_its_clicks_are_credited()
    {
        await using var shop = await StartAsync(
            null,
            ("Services:Profiling", Service.Address.AbsoluteUri),
            ("Keys:Own", ServiceHost.GetKey("service")));
        await FillAsync(shop);

        // A list that Redis has lost is built for the export.
        await shop.Service.Services.GetRequiredService<ListStore>().EraseAsync(["c:ann"], [1]);
        var csv = await ExportAsync(shop, new { customerIds = _sent, count = 1, language = "de-CH" });

        var id = csv[1].Split(',')[2];
        Assert.StartsWith("customerId,status,recommendationId,product1Id,product1Name,product1Price,", csv[0]);
        Assert.StartsWith(
            $"ann,personal,{id},b,\"'=Tee, grün\",4.00,GBP,https://shop.example/b?v=1&recommendation_id={id}#top,",
            csv[1]);
        Assert.Equal(
            ["objector,general", "withdrew,no_consent", "silent,no_consent", "erased,erased", "\"'=new\",no_consent"],
            csv[2..].Select(line => string.Join(',', line.Split(',')[..2])));
        Assert.Equal("withdrew,no_consent,,,,,,,,,,", csv[3]);

        var click = Act(InteractionKind.ProductViewed, "phone", "b", id, DateTimeOffset.UtcNow);
        await shop.PublishAsync(new InteractionsRecorded { Interactions = [click] });
        var day = (await Eventually.ReadAsync(
            () => shop.Read.GetFromJsonAsync<JsonArray>("/v1/metrics/placements?placement=mailings"),
            days => (int)days![0]!["clicks"]! == 1))![0]!;
        Assert.Equal("2 0 0", $"{day["answers"]} {day["impressions"]} {day["modelVersion"]}");
        Assert.Equal("[]", await shop.Read.GetStringAsync("/v1/metrics/placements?placement=email"));

        await CheckSelectionsAsync(shop);
        await CheckControlGroupAsync(shop);
    }

    private static async Task CheckSelectionsAsync(RecommendationHost shop)
    {
        var lines = await ExportAsync(shop, new { allCustomers = true, format = "ndjson", brand = "Acme" });
        Assert.Equal(["ann d", "objector d"], lines.Select(line => JsonNode.Parse(line)!)
            .Select(row => $"{row["customerId"]} {row["items"]!.AsArray().Single()!["productId"]}"));
        var all = await ExportAsync(shop, new { allCustomers = true, requireConsent = false });
        Assert.Equal(["ann", "objector", "silent"], all[1..].Select(line => line.Split(',')[0]));

        (int Status, object Body)[] mistakes =
        [
            (400, new { }),
            (400, new { allCustomers = true, filter = "brand ==" }),
            (400, new { allCustomers = true, language = "xx" }),
            (400, new { allCustomers = true, customerId = "ann" }),
            (404, new { audienceId = Guid.Empty }),
            (409, new { allCustomers = true, purpose = "post" }),
        ];
        foreach (var (status, body) in mistakes)
        {
            Assert.Equal(status, (int)(await shop.Read.PostAsJsonAsync(Route, body)).StatusCode);
        }

        using var admin = shop.Service.CreateClient("admin");
        Assert.Equal(3, (await admin.GetFromJsonAsync<JsonArray>("/v1/audit?subject=mailings"))!.Count);
    }

    private static async Task CheckControlGroupAsync(RecommendationHost shop)
    {
        await shop.Ops.PutAsJsonAsync("/v1/control-group", new { share = 0.1 });
        var customerIds = Enumerable.Range(0, 520).ToArray();

        var rows = (await ExportAsync(shop, new { customerIds, requireConsent = false }))[1..]
            .Select(line => line.Split(',')).ToArray();

        Assert.Equal(customerIds.Select(id => $"{id}"), rows.Select(row => row[0]));
        var control = Array.FindAll(rows, row => row is [_, "control_group", "", "", ..]);
        Assert.InRange(control.Length, 32, 72);
        Assert.True((await shop.QueryAsync($"customerId={control[0][0]}")).ControlGroup);
    }

    private static async Task<string[]> ExportAsync(RecommendationHost shop, object request)
    {
        using var response = await shop.Read.PostAsJsonAsync(Route, request);
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        return (await response.Content.ReadAsStringAsync()).TrimEnd().ReplaceLineEndings("\n").Split('\n');
    }

    private async Task FillAsync(RecommendationHost shop)
    {
        var at = DateTimeOffset.UtcNow.AddMinutes(-5);
        var yes = new Consent { Purpose = "marketing", Granted = true, At = at };
        var no = yes with { Granted = false };
        (string, Consent[])[] customers =
        [
            ("ann", [yes]), ("objector", [yes, no with { Purpose = "profiling" }]), ("withdrew", [no]), ("silent", []),
            ("erased", [yes]),
        ];
        foreach (var (customer, consents) in customers)
        {
            var identified = ShopMessages.Identified(customer, "GB", at) with { Consents = consents };
            await PublishAsync(identified);
            await shop.PublishAsync(identified);
            await shop.PublishAsync(Order(customer, null, at, ("a", 1)));
        }

        await PublishAsync(ShopMessages.Erased("erased", at));
        var tea = Product("b", price: 4) with
        {
            Names = new Dictionary<string, string> { ["de"] = "=Tee, grün" },
            Url = "https://shop.example/b?v=1#top",
        };
        await shop.SendCatalogueAsync(Product("a"), tea, Product("c"), Product("d", brand: "Acme"));
        await shop.ConsumedAsync();
        await shop.PromoteAsync([.. Enumerable.Range(0, 20).Select(i => i % 2 == 0 ? new[] { "a", "b" } : ["c", "d"])]);
        await SettleAsync();
    }
}
