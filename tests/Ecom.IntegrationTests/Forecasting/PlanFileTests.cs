using System.Net;
using System.Text;
using System.Text.Json;
using Xunit;

namespace Ecom.IntegrationTests.Forecasting;

/// <summary>Tests plans that are uploaded as sheets, repeatedly and with some invalid lines.</summary>
public sealed class PlanFileTests : IAsyncLifetime
{
    private RunningForecasting? _running;

    private RunningForecasting Shop => _running!;

    public async Task InitializeAsync()
    {
        _running = await RunningForecasting.StartAsync();
        foreach (var product in new[] { "tea", "mint", "pen" })
        {
            await Shop.PublishAsync(Shop.Product(product, stock: 100) with
            {
                Category = product == "pen" ? "Office" : "Drinks / Tea",
            });
        }

        await Shop.ConsumedAsync();
    }

    public async Task DisposeAsync() => await Shop.DisposeAsync();

    [Fact]
    public async Task Uploading_a_promotion_sheet_repeatedly_enters_each_promotion_once()
    {
        const string Sheet = """
            ID;Discount;First day;Last day;Category;Products
            advent;20 %;01.12.2026;06.12.2026;Drinks;
            café;0,1;07.12.2026;08.12.2026;;pen
            café;0,1;07.12.2026;08.12.2026;;tea
            café;0,3;07.12.2026;08.12.2026;;mint
            lost;0,1;07.12.2026;08.12.2026;Toys;
            clash;0,5;06.12.2026;07.12.2026;;mint
            """;
        for (var time = 0; time < 2; time++)
        {
            var response = await PutAsync(
                "promotions", Encoding.Latin1.GetBytes(Sheet), type: "text/csv; charset=cp1252");

            Assert.Equal("windows-1252", response.GetProperty("encoding").GetString());
            Assert.Equal(3, response.GetProperty("taken").GetInt32());
            var wrong = response.GetProperty("wrong").EnumerateArray().ToArray();
            Assert.Equal([5, 6, 7], wrong.Select(line => line.GetProperty("line").GetInt32()));
            Assert.Contains("differs", Reason(wrong[0]), StringComparison.Ordinal);
            Assert.Contains("No product is in the category \"Toys\"", Reason(wrong[1]), StringComparison.Ordinal);
            Assert.Contains("20% off of \"advent\" count", Reason(wrong[2]), StringComparison.Ordinal);
        }

        var sent = (await Shop.ReadAsync<List<PlanEntry>>("/v1/promotions")).ToDictionary(one => one.PromotionId);
        Assert.Equal(["advent", "café"], sent.Keys.Order());
        Assert.Equal(0.2, sent["advent"].Discount);
        Assert.Equal(["pen", "tea"], sent["café"].Products!);

        // Each promotion moves to days that the other one frees.
        await PutAsync("promotions", """
            id,discount,firstDay,lastDay,category
            café,0.1,2026-12-05,2026-12-06,Drinks
            advent,0.2,2026-12-01,2026-12-04,Drinks
            """u8.ToArray(), taken: 2);
    }

    [Fact]
    public async Task A_correction_in_a_sheet_replaces_that_of_its_days()
    {
        await PutAsync("corrections", Correction("1.5"), taken: 1);
        foreach (var (change, factor) in new[] { ("+50 %", 1.5), ("-20 %", 0.8), ("120 %", 1.2) })
        {
            await PutAsync("corrections", Correction(change), taken: 1);
            Assert.Equal(factor, Assert.Single(await Shop.ReadAsync<List<PlanEntry>>("/v1/corrections")).Factor, 1e-9);
        }

        await PutAsync("corrections", Correction("2,5"), taken: 1);
        Assert.Equal(2.5, Assert.Single(await Shop.ReadAsync<List<PlanEntry>>("/v1/corrections")).Factor);

        // Past corrections are retained and may remain in the sheet.
        Shop.Clock.Now = Shop.Clock.Now.AddDays(30);
        await PutAsync("corrections", Correction("2,5"), taken: 1);
        var late = await PutAsync("corrections", Correction("3"), taken: 0);
        Assert.Contains("over", Reason(late.GetProperty("wrong")[0]), StringComparison.Ordinal);

        static byte[] Correction(string factor) => Encoding.Unicode.GetBytes(
            $"\uFEFFproductId\tfactor\tfirstDay\tlastDay\treason\r\ntea\t{factor}\t2026-12-01\t2026-12-02\tfair\r\n");
    }

    [Fact]
    public async Task A_supply_sheet_follows_the_same_rules_as_a_single_product()
    {
        var response = await PutAsync("supply", """
            product ID;supplier;lead time (days);pack size;service level;unit cost
            tea;Assam Ltd;9;6;97,5 %;4,80
            mint;Assam Ltd;400;6;;
            pen;;;0;;
            """u8.ToArray());

        Assert.Equal(["leadTimeDays", "packSize"], response.GetProperty("wrong").EnumerateArray()
            .Select(line => line.GetProperty("field").GetString()));
        var tea = await Shop.ReadAsync<JsonElement>("/v1/products/tea/supply");
        Assert.Equal((9, 6, 0.975, 480), (tea.GetProperty("leadTimeDays").GetInt32(),
            tea.GetProperty("packSize").GetInt32(), tea.GetProperty("serviceLevel").GetDouble(),
            tea.GetProperty("unitCost").GetInt32()));

        // Policies can be uploaded too. Values without a column are unchanged.
        await PutAsync("supply", "productId;policy;orderQuantity\nmint;fixed_quantity;24\n"u8.ToArray(), taken: 1);
        await PutAsync("supply", "productId;packSize;unitCost\nmint;6;\ntea;12;\n"u8.ToArray(), taken: 2);
        var mint = await Shop.ReadAsync<JsonElement>("/v1/products/mint/supply");
        Assert.Equal((24, 6), (mint.GetProperty("orderQuantity").GetInt32(), mint.GetProperty("packSize").GetInt32()));
        tea = await Shop.ReadAsync<JsonElement>("/v1/products/tea/supply");
        Assert.Equal(
            ("Assam Ltd", 9, 12),
            (tea.GetProperty("supplier").GetString(), tea.GetProperty("leadTimeDays").GetInt32(),
                tea.GetProperty("packSize").GetInt32()));
        Assert.False(tea.TryGetProperty("unitCost", out var cost) && cost.ValueKind == JsonValueKind.Number);
    }

    [Fact]
    public async Task A_buyers_own_sheets_are_read_and_the_result_says_what_changed()
    {
        await PutAsync("suppliers", "Vendor ID,Vendor name\nlamps/uk,Lamps Ltd"u8.ToArray(), taken: 1);
        var first = await PutAsync("supply", """
            SKU,Vendor,Lead time (days),MOQ,Case pack,Cost,Notes
            tea,LAMPS LTD,12,100,6,£4.80,call Ann
            tea,Lamps Ltd,12 days,100,6,4.8,
            mint,Lamps Ltd,12,n/a,6,1,
            mint,Herbs,12,n/a,6,1,
            pen,Pens,12,100,6,$4.80,
            pen,Pens,12,100,6,4,80,
            """u8.ToArray(), taken: 2);

        Assert.Equal(("tea", "Notes"), (Join(first, "added"), Join(first, "ignoredColumns")));
        Assert.Matches("two suppliers: 'Lamps Ltd' in line 4 and 'Herbs' in", Reason(first.GetProperty("wrong")[1]));
        Assert.Matches("amount in GBP", Reason(first.GetProperty("wrong")[2]));
        Assert.Equal(1, await Shop.CountAsync("supply where (supplier, lead_time_days, minimum_quantity, pack_size, "
            + "unit_cost) = ('lamps/uk', 12, 100, 6, 480)"));
        Assert.Single(await Shop.ReadAsync<JsonElement[]>("/v1/supply?supplier=lamps%2Fuk"));

        var terms = "Item code,Lead time (weeks),Vendor\ntea,13,Assam\u00a0Ltd\n4711.0,2,Wu"u8.ToArray();
        var second = await PutAsync("supply", terms, taken: 2, "application/octet-stream");
        Assert.Equal(("4711", "tea"), (Join(second, "added"), Join(second, "replaced")));
        Assert.Matches("lacks 1 .* 4711", Join(second, "warnings"));
        Assert.Equal(1, await Shop.CountAsync("supply where lead_time_days = 91 and supplier = 'Assam Ltd'"));
        Assert.Equal(2, (await PutAsync("supply", terms)).GetProperty("unchanged").GetInt32());

        const string Promotion = "Name,Discount %,Category,Start,End\nSpring/Summer,20,Office,";
        await PutAsync("promotions", Encoding.UTF8.GetBytes($"{Promotion}1 March 2027,7-Mar-27"), taken: 1);
        var moved = await PutAsync("promotions", Encoding.UTF8.GetBytes($"{Promotion}15 March 2027,21-Mar-27"));
        Assert.Equal("Spring/Summer 2027-03-15", Join(moved, "added"));
        Assert.Matches("2027-03-01\" still exists", Join(moved, "warnings"));
        foreach (var path in new[] { "promotions/Spring%2FSummer 2027-03-01", "suppliers/lamps%2Fuk" })
        {
            using var deleted = await Shop.Service.CreateClient("ops").DeleteAsync($"/v1/{path}");
            Assert.Equal(HttpStatusCode.NoContent, deleted.StatusCode);
        }
    }

    [Fact]
    public async Task Nothing_is_saved_until_the_format_is_clear()
    {
        const string Sheet = "number;productId;quantity;unitPrice\n1.0;tea;5;2\n2;pen;5;1.200";
        using var ops = Shop.Service.CreateClient("ops");

        using var asked = await ops.PutAsync("/v1/purchase-orders", new StringContent(Sheet, null, "text/csv"));

        Assert.Equal(HttpStatusCode.BadRequest, asked.StatusCode);
        var question = (await asked.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("question");
        Assert.Equal("decimal", question.GetProperty("parameter").GetString());
        var answered = await PutAsync("purchase-orders?decimal=comma", Encoding.UTF8.GetBytes(Sheet), taken: 2);
        Assert.Equal("1|2", Join(answered, "added"));
    }

    [Fact]
    public async Task An_invalid_sheet_is_rejected_with_the_reason()
    {
        using var ops = Shop.Service.CreateClient("ops");
        using var json = await ops.PutAsJsonAsync("/v1/promotions", new { discount = 0.2 });
        Assert.Equal(HttpStatusCode.UnsupportedMediaType, json.StatusCode);
        using var empty = await ops.PutAsync("/v1/promotions", new StringContent("id,discount", null, "text/csv"));
        Assert.Equal(HttpStatusCode.BadRequest, empty.StatusCode);
        Assert.Contains("must name the columns", await empty.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    private async Task<JsonElement> PutAsync(string what, byte[] sheet, int? taken = null, string type = "text/csv")
    {
        using var content = new ByteArrayContent(sheet) { Headers = { { "Content-Type", type } } };
        using var response = await Shop.Service.CreateClient("ops").PutAsync($"/v1/{what}", content);
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        var file = await response.Content.ReadFromJsonAsync<JsonElement>();
        Assert.Equal(taken ?? file.GetProperty("taken").GetInt32(), file.GetProperty("taken").GetInt32());
        return file;
    }

    private static string Join(JsonElement result, string list) =>
        string.Join('|', result.GetProperty(list).EnumerateArray());

    private static string Reason(JsonElement line) => line.GetProperty("reason").GetString()!;

    private sealed record PlanEntry(
        string PromotionId = "", double Discount = 0, double Factor = 0, string[]? Products = null);
}
