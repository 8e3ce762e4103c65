using System.Diagnostics;
using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Ecom.Console.Assistants;
using Ecom.Hosting.Keys;
using Ecom.IntegrationTests.ApiReference;
using Ecom.Testing;
using Xunit;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>Asks a shop through the official MCP client for TypeScript.</summary>
[Collection(nameof(EmptyShop))]
public sealed class AssistantTests(EmptyShop shop)
{
    private const string Buyer = "zelda";
    private const string Jug = "jug/1 ?#";

    private readonly DateTime _now = DateTime.UtcNow;

    private ShopApi Admin => shop.WithKey("admin");

    private string AdminKey => ApiKeyFile.Read(shop.Instance)["admin"];

    [Fact]
    public async Task Every_tool_returns_the_figures_of_the_API_and_names_nobody()
    {
        var (from, to) = (GetDay(-7), GetDay(-1));
        await FillAsync();
        string[] metrics = ["net_sales", "units"], jugs = [$"product:{Jug}"];
        var calls = new (string Tool, object Arguments)[]
        {
            ("list_metrics", new { }),
            ("get_sales", new { from, to, metrics, filters = jugs, interval = "day", compare = "week" }),
            ("break_down_sales", new { from, to, by = "product", limit = 1 }),
            ("explain_change", new { from, to }),
            ("get_funnel", new { from, to, by = "channel" }),
            ("find_products", new { limit = 1, offset = 1 }),
            ("get_product_forecast", new { productId = Jug }),
            ("get_demand_forecast", new { }),
            ("list_reorders", new { }),
            ("get_stock_health", new { search = "Jug" }),
            ("get_fraud_results", new { }),
        };

        var (tools, results) = await CallAsync(await CreateViewKeyAsync(), calls);

        Assert.All(results, result => Assert.Null((string?)result["error"]));
        Assert.Equal(calls.Select(call => call.Tool).Order(), tools.Select(tool => $"{tool["name"]}").Order());
        Assert.All(tools, tool => Assert.True((bool)tool["annotations"]!["readOnlyHint"]!));
        var of = calls.Select(call => call.Tool).Zip(results).ToDictionary();
        var stats = await Admin.GetAsync(
            "analytics",
            $"/v1/stats?from={from}&to={to}&metrics=net_sales,units&interval=day&compare=week"
                + $"&filter={Uri.EscapeDataString(jugs[0])}");
        Assert.Equal(
            stats["rows"]!.AsArray().Select(row => (decimal)row!["values"]!["net_sales"]! / 100),
            of["get_sales"]["rows"]!.AsArray().Select(row => (decimal)row!["values"]!["net_sales"]!));
        Assert.Equal("30 10", Read(of["get_sales"]["totals"]!, metrics));
        Assert.Equal($"{stats["currency"]} 0", Read(of["get_sales"]["shop"]!, "currency", "minorDigits"));
        Assert.Equal("2 1", Read(of["break_down_sales"], "totalRows", "nextOffset"));
        Assert.Equal(Jug, Read(GetRow("break_down_sales"), "key"));
        Assert.Equal("50 0", Read(of["explain_change"], "netSales", "previousNetSales"));
        Assert.Equal(50, of["explain_change"]["split"]!.AsArray().Sum(part => (decimal)part!["amount"]!));
        Assert.Equal("product 5", Read(GetRow("get_funnel")["steps"]![1]!, "name", "visits"));
        Assert.Equal("Jug 3", Read(GetRow("find_products"), "name", "price"));
        Assert.Null(of["find_products"]["nextOffset"]);
        Assert.Equal("Jug", Read(of["get_product_forecast"], "name"));
        Assert.InRange((double)of["get_product_forecast"]["next28Days"]!, 28, 84);
        Assert.InRange((double)GetRow("get_demand_forecast")["units"]!, 56, 168);
        Assert.Equal("Jug kiln 1", Read(GetRow("list_reorders"), "name", "supplier", "unitCost"));
        Assert.Equal("Jug low 1", Read(GetRow("get_stock_health"), "name", "state", "stock"));
        Assert.Equal("1 25", Read(of["get_fraud_results"], "undecided", "undecidedAmount"));
        Assert.DoesNotMatch("\"(coupon|campaign|landing_page)\"", $"{of["list_metrics"]}");

        // The API names the campaign to the same key.
        Assert.Matches(Buyer, $"{await Admin.GetAsync("analytics", $"/v1/changes?from={from}&to={to}")}");
        Assert.All(
            results.Concat((await CallAsync(AdminKey, calls)).Results),
            result => Assert.DoesNotMatch($"(?i){Buyer}|@shop|decidedBy|ordersSetAside", $"{result}"));

        JsonNode GetRow(string tool) => of[tool]["rows"]![0]!;
    }

    [Fact]
    public void An_explanation_loses_its_coupons_and_staff_but_keeps_its_amounts()
    {
        var report = Dimensions.LimitChanges(JsonNode.Parse("""
            {
              "causes": [{"filter": "coupon:zelda", "label": "zelda", "text": "The coupon zelda", "amount": -900}],
              "contributors": [{"filter": "brand:Kiln", "label": "Kiln"}],
              "events": [{"kind": "audit", "text": "zelda changed a rule."}, {"kind": "holiday"}]
            }
            """)!.AsObject());

        Assert.DoesNotMatch(Buyer, $"{report}");
        Assert.Matches("(?s)-900.*brand:Kiln.*holiday", $"{report}");
    }

    [Fact]
    public async Task Bad_arguments_and_a_stopped_service_are_explained()
    {
        string[] coupon = ["coupon:A"], profit = ["profit"], nothing = [null!], named = ["product:Jug"];
        var cases = new (string Tool, object Arguments, string Error)[]
        {
            ("get_sales", new { filter = "device:mobile" }, "filter is unknown.*filters"),
            ("get_sales", new { metrics = "orders" }, "metrics must have the type array of strings"),
            ("get_sales", new { filters = nothing }, "filters must have the type array of strings"),
            ("get_sales", new { metrics = profit }, "profit.*net_sales"),
            ("get_sales", new { from = "May" }, "from"),
            ("get_sales", new { filters = coupon }, "can name people"),
            ("get_sales", new { filters = named }, "never had.*product:Jug.*find_products"),
            ("break_down_sales", new { by = "campaign" }, "can name people"),
            ("get_funnel", new { by = "landing_page" }, "can name people"),
            ("break_down_sales", new { }, "by is required"),
            ("find_products", new { limit = 201 }, "from 1 to 200"),
            ("find_products", new { limit = 1.5 }, "limit must have the type integer"),
            ("get_product_forecast", new { productId = ".." }, "No forecast"),
            ("get_stock_health", new { state = "bad" }, "overstock"),
            ("get_fraud_results", new { to = "0001-01-01" }, "to must be a day"),
            ("get_fraud_results", new { from = "2026-02-02", to = "2026-02-01" }, "must not be after"),
            ("get_fraud_results", new { }, "fraud service is unavailable"),
        };
        JsonNode[] results = [];

        await shop.Services.RestartAsync(
            "fraud",
            async () => results = (await CallAsync(AdminKey, cases.Select(one => (one.Tool, one.Arguments)))).Results);

        Assert.All(cases, (one, index) => Assert.Matches(one.Error, $"{results[index]["error"]}"));
    }

    [Fact]
    public async Task The_console_shows_the_address_which_needs_a_key_with_view()
    {
        using var forms = new SignInForms(shop.Console);
        await forms.SignInWithKeyAsync(AdminKey);
        await using var tab = await ConsoleTab.OpenAsync(shop);
        await forms.CopyToAsync(tab.Page);
        await tab.GoToAsync("/settings/keys");
        await tab.SeeAsync($"{shop.Console}mcp", tab.Card("Assistants"));

        var list = new { jsonrpc = "2.0", id = 1, method = "tools/list" };
        using var withCookie = await forms.Http.PostAsJsonAsync("/mcp", list);
        using var withOtherScope = await shop.WithKey("checkout").SendAsync(HttpMethod.Post, "console", "/mcp", list);
        using var stream = await Admin.SendAsync(HttpMethod.Get, "console", "/mcp");
        using var large = await Admin.SendAsync(HttpMethod.Post, "console", "/mcp", new string('x', 70_000));
        using var malformed = await Admin.SendAsync(
            HttpMethod.Post, "console", "/mcp", "x", ("Accept", "application/json, text/event-stream"));
        Assert.Equal(HttpStatusCode.Unauthorized, withCookie.StatusCode);
        Assert.Equal(HttpStatusCode.Forbidden, withOtherScope.StatusCode);
        Assert.Equal(HttpStatusCode.MethodNotAllowed, stream.StatusCode);
        Assert.Equal(HttpStatusCode.RequestEntityTooLarge, large.StatusCode);
        Assert.Equal(HttpStatusCode.BadRequest, malformed.StatusCode);
    }

    private static string Read(JsonNode node, params string[] names) =>
        string.Join(' ', names.Select(name => node[name]));

    private string GetDay(int offset) => $"{DateOnly.FromDateTime(_now).AddDays(offset):O}";

    private async Task<string> CreateViewKeyAsync()
    {
        string[] scopes = [Scopes.View];
        var key = $"{(await Admin.PostAsync("console", "/v1/keys", new { name = "assistant", scopes }))["secret"]}";
        using var forms = new SignInForms(shop.Console);
        await Eventually.BeTrueAsync(async () => await forms.SignInWithKeyAsync(key) == "/");
        return key;
    }

    // One buyer visits and buys two cups and two jugs on each of five days, and then has a payment blocked.
    private async Task FillAsync()
    {
        var email = $"{Buyer}@example.com";
        var products = new[]
        {
            new { product_id = "cup", name = "Cup 杯子", price = 2, quantity = 2 },
            new { product_id = Jug, name = "Jug", price = 3, quantity = 2 },
        };
        foreach (var product in products)
        {
            var path = $"/v1/products/{Uri.EscapeDataString(product.product_id)}";
            await Admin.PutAsync("ingestion", path, new { product.name, product.price, cost = 1, stock = 1 });
        }

        var batch = Enumerable.Range(1, 5).SelectMany(back => new[]
        {
            Track("Product Viewed", back, new { product_id = "cup" }),
            Track("Order Completed", back, new { order_id = $"{Buyer}-{back}", coupon = Buyer, products }),
        });
        await Admin.PostAsync("ingestion", "/v1/batch", new { batch });
        await Admin.PostAsync(
            "fraud", "/v1/lists", new { name = "thieves", entity = "email", action = "Block", description = "Theft" });
        await Admin.PostAsync("fraud", "/v1/lists/thieves/entries", new { value = email, reason = "Theft" });
        await shop.Services.SettleAsync();
        var id = TestShop.NewId(Buyer);
        await Admin.PostAsync(
            "fraud", "/v1/assess", new { paymentId = id, customerId = id, amount = 2500, currency = "GBP", email });
        await shop.As(Roles.Planner).PutAsync(
            "forecasting", "/v1/supply", StockedProducts.Sheet($"productId,supplier\ncup,kiln\n{Jug},kiln"));
        await Admin.PostAsync("forecasting", "/v1/forecast-runs");
        await shop.Services.SettleAsync();

        object Track(string name, int back, object properties) => new
        {
            type = "track",
            @event = name,
            userId = Buyer,
            anonymousId = $"{Buyer}-phone",
            timestamp = _now.Date.AddDays(-back).AddHours(12),
            context = new { campaign = new { name = $"for-{Buyer}", medium = "email" }, userAgent = Browser.UserAgent },
            properties,
        };
    }

    private async Task<(JsonNode[] Tools, JsonNode[] Results)> CallAsync(
        string key, IEnumerable<(string Tool, object Arguments)> calls)
    {
        var json = JsonSerializer.Serialize(calls.Select(call => new { name = call.Tool, arguments = call.Arguments }));
        var start = new ProcessStartInfo("node", ["mcp.js", $"{shop.Console}mcp", key, json])
        {
            WorkingDirectory = OpenApiFixture.Libraries,
        };
        var run = await ExternalCommand.TryRunAsync(start, _ => { }, default);
        Assert.True(run.ExitCode == 0, run.Output);
        var output = JsonSerializer.Deserialize<Dictionary<string, JsonNode[]>>(run.Output)!;
        return (output["tools"], output["results"]);
    }
}
