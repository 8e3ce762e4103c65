using System.Diagnostics;
using System.Text.Json;
using System.Text.Json.Nodes;
using Ecom.Cli.Demo;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Ecom.Cli.Training;
using Ecom.IntegrationTests.ConsoleTasks;
using Ecom.Testing;
using Xunit;
using Xunit.Abstractions;

namespace Ecom.IntegrationTests.EndToEnd;

/// <summary>
/// Runs every curl command of the manual with bash against a small demo shop, and compares the response with the one
/// that the page shows. The quick start runs first, because other pages use its product, customer and payment.
/// </summary>
[Trait("Length", "Long")]
[Collection(nameof(DemoShop)), Lane(Lane.Last)]
public sealed class ManualTests(DemoShop shop, ITestOutputHelper output)
{
    private const string QuickStart = "docs/start/quickstart.md";

    // Stops at an unset variable, and makes curl print the status line.
    private const string Prelude =
        """set -eu; curl() { command curl --silent --show-error --include --noproxy '*' --max-time 100 "$@"; }""";

    [Fact]
    public async Task Every_request_of_the_manual_gets_the_response_that_its_page_shows()
    {
        var pages = Directory.GetFiles(Path.Combine(Repository.Root, "docs"), "*.md", SearchOption.AllDirectories)
            .Select(path => Path.GetRelativePath(Repository.Root, path))
            .Order(StringComparer.Ordinal)
            .Prepend("README.md")
            .Prepend(QuickStart)
            .Distinct()
            .ToArray();
        var examples = pages.ToDictionary(
            page => page,
            page => ManualExample.Parse(page, File.ReadAllText(Path.Combine(Repository.Root, page))).ToArray());
        Assert.NotEmpty(examples[QuickStart]);

        await PrepareShopAsync();

        await Assert.AllAsync(pages, page => RunPageAsync(examples[page]));
    }

    private async Task PrepareShopAsync()
    {
        const string Model = "/v1/models/recommendation";
        using var client = new SystemClient(shop.Instance);
        await client.PostAsync("ingestion", "/v1/batch", new { batch = CreateOrdersAtTwoPrices() }, default);
        await new Backlog(client).DrainAsync(Log, default);
        await new FirstDecisions(client).PrepareAsync(Log, default);

        // A page promotes the model that it trains, which must not happen automatically. A rollback pauses that.
        var first = new { version = 1, immediate = true, reason = "A trial" };
        await client.PostAsync("training", $"{Model}/promote", first, default);
        await client.PostAsync("training", $"{Model}/rollback", new { first.reason }, default);
    }

    // Price advice needs sales at different prices. Whether the simulated shop has enough of them depends on the date.
    private static IEnumerable<object> CreateOrdersAtTwoPrices() =>
        from day in Enumerable.Range(1, 170)
        let isReduced = day / 7 % 3 == 1
        select new
        {
            @event = "Order Completed",
            anonymousId = $"guest-{day}",
            timestamp = TimeProvider.System.GetUtcNow().AddDays(-day),
            context = new { backfill = true },
            properties = new
            {
                order_id = $"guest-{day}",
                products = new[]
                {
                    new { product_id = "p-0001", price = isReduced ? 18 : 26, quantity = isReduced ? 8 : 4 },
                },
            },
        };

    private async Task RunPageAsync(ManualExample[] examples)
    {
        var variables = ServiceDefinition.All.ToDictionary(
            service => ToVariable(service.Name),
            service => shop.GetAddress(service.Name).AbsoluteUri.TrimEnd('/'));
        variables["WEBHOOK_URL"] = $"{variables["CONSOLE"]}/webhook";
        foreach (var (client, key) in ApiKeyFile.Read(shop.Instance))
        {
            variables[$"{ToVariable(client)}_KEY"] = key;
        }

        foreach (var example in examples)
        {
            Log(example.Location);

            // Events are processed in the background, so a request may have to wait for those before it.
            var result = await Eventually.ReadAsync(
                () => RunAsync(example, variables), run => run.Differences.Length == 0 || !example.IsRepeatable);
            Assert.True(result.Differences.Length == 0, result.ToString());
            foreach (var (name, value) in FindIds(result.Response.Json).DistinctBy(id => id.Name))
            {
                variables[name] = value;
            }
        }
    }

    private static async Task<Result> RunAsync(ManualExample example, Dictionary<string, string> variables)
    {
        var start = new ProcessStartInfo("bash", ["-c", $"{Prelude}\n{example.Command}"]);
        foreach (var (name, value) in variables)
        {
            start.Environment[name] = value;
        }

        var run = await ExternalCommand.TryRunAsync(start, _ => { }, default);
        Assert.True(run.ExitCode == 0, $"{example.Location}: {run.Output}");
        var response = PrintedResponse.Parse(run.Output);
        return new Result(example.Location, string.Join(", ", example.Response.FindDifferences(response)), response);
    }

    // The fields that later commands of the page can use as variables, for example alertId as $ALERT_ID.
    private static IEnumerable<(string Name, string Value)> FindIds(JsonNode? json) => json switch
    {
        JsonArray items => items.SelectMany(FindIds),
        JsonObject fields => fields.SelectMany(pair =>
            pair.Value is JsonValue && (pair.Key is "id" or "number" or "version" || pair.Key is [.., 'I', 'd'])
                ? [(ToVariable(pair.Key), pair.Value.ToString())]
                : FindIds(pair.Value)),
        _ => [],
    };

    private static string ToVariable(string name) =>
        JsonNamingPolicy.SnakeCaseUpper.ConvertName(name).Replace('-', '_');

    private void Log(string line) => output.WriteLine($"{TimeProvider.System.GetUtcNow():HH:mm:ss}  {line}");

    private sealed record Result(string Location, string Differences, PrintedResponse Response)
    {
        public override string ToString() => $"{Location}: {Differences}. The response was: {Response.Body}";
    }
}
