using System.CommandLine;
using System.Text.Json;
using Ecom.Lab.Commands;

namespace Ecom.UnitTests.Lab.Evaluate;

/// <summary>
/// Tests the commands that use planned prices and deals, on a shop whose products sell three times as much on a deal.
/// </summary>
[Trait("Category", "Slow")]
public sealed class PlannedCommandTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("ecom-planned").FullName;

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public async Task Knowing_future_deals_needs_less_stock_for_the_same_service_level()
    {
        var rows = await EvaluateAsync("inventory", WriteSales(weeks: 110), "price,deal", "--horizon", "20");

        var (textbook, planned) = (rows["mean and deviation"], rows["planned"]);
        Assert.Equal(1, textbook.GetProperty("cost").GetDouble());
        Assert.InRange(planned.GetProperty("cost").GetDouble(), 0, 0.6);
        Assert.InRange(planned.GetProperty("cycle service").GetDouble(), 0.85, 0.97);
    }

    [Fact]
    public async Task The_effect_of_prices_and_deals_is_reported()
    {
        var effects = (await EvaluateAsync("prices", WriteSales(weeks: 40), "price,deal"))["all series"];

        Assert.Equal(-2, effects.GetProperty("price").GetDouble(), 0.1);
        Assert.Equal(Math.Log(3), effects.GetProperty("deal").GetDouble(), 0.1);
    }

    [Fact]
    public async Task The_stock_simulation_needs_a_year_of_history() =>
        Assert.Contains(
            "no series has 52 periods before the last 20",
            (await Assert.ThrowsAsync<SetupException>(
                () => EvaluateAsync("inventory", WriteSales(weeks: 60), "price", "--horizon", "20"))).Message,
            StringComparison.Ordinal);

    // Prices move by a tenth, and every fourth week or so there is a deal at the same price.
    private string WriteSales(int weeks)
    {
        var random = new Random(7);
        var path = Path.Combine(_directory, "sales.csv");
        File.WriteAllLines(path, Enumerable.Range(0, 40).SelectMany(product => Enumerable.Range(1, weeks).Select(week =>
        {
            var (price, isDeal) = (3 + (0.3 * random.NextDouble()), random.NextDouble() < 0.25);
            var units = 2_000 * (isDeal ? 3 : 1) / (price * price) * (0.9 + (0.2 * random.NextDouble()));
            return FormattableString.Invariant(
                $"p{product},s{product % 5},{week},{units:0},{price:0.0000},{(isDeal ? 1 : 0)}");
        })).Prepend("unique_id,store,week,units,price,deal"));
        return path;
    }

    // The metrics of each model.
    private async Task<Dictionary<string, JsonElement>> EvaluateAsync(
        string task, string sales, string planned, params string[] options)
    {
        var json = Path.Combine(_directory, "result.json");
        var root = new RootCommand { EvaluateCommand.Create() };
        string[] columns = ["--planned", planned, "--within", "store", "--time", "week", "--value", "units"];
        Assert.Equal(0, await root.Parse(["evaluate", task, "--series", sales, .. columns, "--json", json, .. options])
            .InvokeAsync(new InvocationConfiguration { EnableDefaultExceptionHandler = false }));
        return JsonElement.Parse(await File.ReadAllTextAsync(json)).GetProperty("results").EnumerateArray()
            .ToDictionary(row => row.GetProperty("model").GetString()!, row => row.GetProperty("metrics"));
    }
}
