using System.Diagnostics;
using System.Net;
using System.Text.Json.Nodes;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Ecom.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.Logging;
using Xunit;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>Runs the command outside a checkout, with only its variables, through a proxy with path prefixes.</summary>
[Collection(nameof(DemoShop)), Lane(Lane.Alone)]
public sealed class RemoteCommandTests(DemoShop shop) : IAsyncLifetime
{
    private static readonly HttpClient _http = new();

    private readonly string _folder = Directory.CreateTempSubdirectory("ecom-remote-").FullName;
    private readonly Dictionary<string, string> _variables = [];
    private WebApplication _proxy = null!;

    public async Task InitializeAsync()
    {
        foreach (var file in Directory.GetFiles(Path.Combine(Repository.Root, "artifacts/bin/Ecom.Cli/release")))
        {
            File.Copy(file, Path.Combine(_folder, Path.GetFileName(file)));
        }

        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        _proxy = builder.Build();
        _proxy.Urls.Add("http://127.0.0.1:0");
        _proxy.Map("/ecom/{service}/{**rest}", ForwardAsync);
        await _proxy.StartAsync();
        _variables["ECOM_URL"] = $"{_proxy.Urls.First()}/ecom/{{service}}";
        _variables["ECOM_KEY"] = ApiKeyFile.Read(shop.Instance)["admin"];
        _variables["ECOM_HOME"] = Path.Combine(_folder, "home");
    }

    public async Task DisposeAsync()
    {
        await _proxy.DisposeAsync();
        Directory.Delete(_folder, recursive: true);
    }

    [Fact]
    public async Task An_operator_inspects_and_repairs_the_installation()
    {
        var status = JsonNode.Parse(await RunAsync("status --json"))!.AsArray();
        Assert.Equal($"{_proxy.Urls.First()}/ecom/ingestion", (string?)status[0]!["address"]);
        Assert.Equal(8, JsonNode.Parse(await RunAsync("errors list --json"))!["services"]!.AsObject().Count);
        Assert.Contains("/ecom/console/login/link?token=", await RunAsync("people link"));
        Assert.Contains("storefront", await RunAsync("keys"));
        Assert.Contains("profiling: rebuilt from", await RunAsync("rebuild profiling"));
        Assert.Contains("values compared, 0 differ", await RunAsync("verify --all"));
    }

    [Fact]
    public async Task Files_are_uploaded_and_rejected_rows_are_reported()
    {
        var id = TestShop.NewId("remote");
        var day = $"{TimeProvider.System.GetUtcNow().AddDays(-3):yyyy-MM-dd}";
        await File.WriteAllTextAsync(
            Path.Combine(_folder, "orders.csv"),
            $"Order,Date,SKU,Quantity,Unit price\n{id},{day},{id},1,9.50\n{id}-2,{day},{id},two,9.50\n");
        await File.WriteAllTextAsync(
            Path.Combine(_folder, "bad.csv"),
            $"Order,Date,SKU,Quantity,Unit price,Order total\n{id},{day},{id},2,10,99\n");
        await File.WriteAllTextAsync(Path.Combine(_folder, "plan.csv"), "supplier,leadTimeDays\nLamps,soon\n");

        Assert.Contains("--answer 'bad.csv:totals=keep'", await RunAsync("import bad.csv --yes", exitCode: 1));
        Assert.Contains(_variables["ECOM_HOME"], await RunAsync("import orders.csv --yes --no-training", exitCode: 1));
        Assert.Contains("0 of 1 lines", await RunAsync("plan suppliers plan.csv", exitCode: 1));

        Assert.Contains(id, $"{await shop.WithKey("admin").GetAsync("ingestion", $"/v1/orders/{id}")}");
    }

    [Fact]
    public async Task Mistakes_are_explained()
    {
        Assert.Contains("Use docker compose down", await RunAsync("down --purge", exitCode: 1));

        _variables["ECOM_KEY"] = "wrong";
        Assert.Contains("ECOM_KEY must be an active admin key", await RunAsync("shop", exitCode: 1));

        _variables["ECOM_FRAUD_URL"] = $"{shop.GetAddress("training")}";
        _variables["ECOM_PROFILING_URL"] = AbsentService.Address;
        var status = await RunAsync("status", exitCode: 1);
        Assert.Matches("fraud: .* is the address of training", status);
        Assert.Matches("profiling: .* does not answer", status);
    }

    [Fact]
    public async Task The_routes_for_a_recount_page_and_limit_their_input()
    {
        var api = shop.WithKey("admin");
        Assert.Contains("demo-1002-pay", await ListPaymentsAsync(5_000));
        Assert.Equal(await ListPaymentsAsync(5_000), await ListPaymentsAsync(200));
        foreach (var productIds in new[] { null, [null], ["\0"], Enumerable.Repeat<string?>("mug", 501).ToArray() })
        {
            using var response = await api.SendAsync(
                HttpMethod.Post, "analytics", "/v1/consistency/products", new { productIds });
            Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        }

        async Task<List<string>> ListPaymentsAsync(int limit)
        {
            var ids = new List<string>();
            for (var cursor = ""; cursor is not null;)
            {
                var page = await api.GetAsync(
                    "fraud", $"/v1/consistency/payments?limit={limit}&cursor={Uri.EscapeDataString(cursor)}");
                ids.AddRange(page["items"]!.AsArray().Select(item => $"{item!["paymentId"]}"));
                cursor = (string?)page["next"];
            }

            return ids;
        }
    }

    private async Task<string> RunAsync(string arguments, int exitCode = 0)
    {
        var start = new ProcessStartInfo("dotnet", $"ecom-cli.dll {arguments}") { WorkingDirectory = _folder };
        start.Environment.Clear();
        foreach (var (name, value) in _variables)
        {
            start.Environment[name] = value;
        }

        var result = await ExternalCommand.TryRunAsync(start, _ => { }, default);
        Assert.True(result.ExitCode == exitCode, $"{arguments} returned {result.ExitCode}:\n{result.Output}");
        return result.Output;
    }

    private async Task ForwardAsync(HttpContext context)
    {
        var parts = context.Features.GetRequiredFeature<IHttpRequestFeature>().RawTarget.Split('/', 4);
        using var request = new HttpRequestMessage(
            new HttpMethod(context.Request.Method), new Uri(shop.GetAddress(parts[2]), parts[3]));
        request.Headers.Add("X-Api-Key", $"{context.Request.Headers["X-Api-Key"]}");
        request.Content = new StreamContent(context.Request.Body);
        request.Content.Headers.TryAddWithoutValidation("Content-Type", context.Request.ContentType);
        await request.Content.LoadIntoBufferAsync();
        using var response = await _http.SendAsync(request);
        context.Response.StatusCode = (int)response.StatusCode;
        context.Response.ContentType = response.Content.Headers.ContentType?.ToString();
        await response.Content.CopyToAsync(context.Response.Body);
    }
}
