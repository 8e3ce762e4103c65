using System.CommandLine;
using System.Globalization;
using System.Text;
using System.Text.Json;
using Ecom.Lab.Commands;
using Ecom.Lab.Evaluate.Replay;

namespace Ecom.UnitTests.Lab.Evaluate;

/// <summary>The commands <c>evaluate quarter</c>, <c>evaluate year</c> and <c>evaluate prices</c>.</summary>
[Trait("Category", "Slow")]
public sealed class ReplayCommandTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("ecom-quarter").FullName;

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public async Task Constant_sales_never_cause_a_stockout()
    {
        var sales = WriteSales(days: 200, _ => 3);

        var served = (await EvaluateAsync("quarter", "--sales", sales, "--threads", "1"))["proposals"];

        Assert.Equal(1, served.GetProperty("fill rate").GetDouble());
        Assert.Equal(1, served.GetProperty("cycle service").GetDouble());

        // An order of two weeks, and the day on which it was due.
        Assert.InRange(served.GetProperty("orders").GetDouble(), 5, 7);
        Assert.InRange(served.GetProperty("mean stock").GetDouble(), 3, 3 * 22);
    }

    [Fact]
    public async Task Demand_that_grows_tenfold_overnight_is_lost_until_it_is_observed()
    {
        var sales = WriteSales(days: 200, day => day < 150 ? 3 : 30);

        var served = (await EvaluateAsync("quarter", "--sales", sales, "--threads", "1"))["proposals"];

        Assert.InRange(served.GetProperty("fill rate").GetDouble(), 0.3, 0.95);
        Assert.InRange(served.GetProperty("cycle service").GetDouble(), 0, 0.9);
    }

    [Fact]
    public async Task A_distant_supplier_delivers_for_the_season_with_less_stock_than_the_mean_needs()
    {
        var random = new Random(1);
        var sales = WriteSales(days: 1_096, day => random.Next(1, 6) * (day % 365 is >= 200 and < 260 ? 5 : 1));

        var rows = await EvaluateAsync("year", "--sales", sales, "--threads", "1");

        double Get(string row, string metric) => rows[row].GetProperty(metric).GetDouble();
        Assert.InRange(Get("proposals", "fill rate"), 0.9, 1);
        Assert.Equal(Get("proposals", "fill rate"), Get("mean of 56 days", "fill rate"));
        Assert.Equal(Get("proposals", "fill rate"), Get("same weeks last year", "fill rate"));
        Assert.InRange(Get("proposals", "mean stock") / Get("mean of 56 days", "mean stock"), 0.01, 0.5);
    }

    [Theory]
    [InlineData(0.53, 0.53, 530)]
    [InlineData(0.9, 0.8, 25_600)]
    public async Task A_baseline_gets_the_stock_of_the_fill_rate_or_shows_that_it_cannot_reach_it(
        double wanted, double reached, double stock)
    {
        var result = await ReplayEvaluation.ReachAsync(
            wanted, factor => Task.FromResult(new ReplayResult(Math.Min(0.8, factor / 10), 0, 100 * factor, 0, 0)));

        Assert.Equal((reached, stock), (result.FillRate, Math.Round(result.MeanStock, 6)));
    }

    [Fact]
    public async Task A_history_shorter_than_a_quarter_is_rejected()
    {
        var failure = await Assert.ThrowsAsync<SetupException>(
            () => EvaluateAsync("quarter", "--sales", WriteSales(days: 90, _ => 1)));

        Assert.Contains("longer history", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Learnt_price_effects_are_compared_with_the_truth()
    {
        var rows = await EvaluateAsync("prices", "--seed", "2");

        var learnt = rows["learnt"];
        Assert.InRange(learnt.GetProperty("in 95 %").GetDouble(), 0.85, 1);
        Assert.InRange(learnt.GetProperty("promotions off by").GetDouble(), 0.001, 0.25);
        Assert.InRange(
            learnt.GetProperty("of best margin").GetDouble(),
            rows["prices of today"].GetProperty("of best margin").GetDouble(),
            1);
    }

    [Fact]
    public async Task A_price_that_never_changed_is_forecast_exactly_and_advised_a_test()
    {
        var file = WriteSales(250, _ => 12);

        var forecast = (await EvaluateAsync("prices", "--sales", file))["all"];
        var advice = Assert.Single(await EvaluateAsync("prices", "--sales", file, "--advice")).Value;

        Assert.Equal((8, 0), (forecast.GetProperty("weeks").GetInt32(), forecast.GetProperty("error %").GetInt32()));
        Assert.Equal(1, advice.GetProperty("test").GetInt32());
        await Assert.ThrowsAsync<SetupException>(() => EvaluateAsync("prices", "--sales", file, "--fading"));
    }

    private string WriteSales(int days, Func<int, int> units)
    {
        var lines = new StringBuilder(
            "InvoiceNo,StockCode,Description,Quantity,InvoiceDate,UnitPrice,CustomerID,Country\n");
        for (var day = 0; day < days; day++)
        {
            var date = new DateTime(2022, 1, 1).AddDays(day);
            lines.Append(
                CultureInfo.InvariantCulture,
                $"{day},10001,tea,{units(day)},{date:yyyy-MM-dd HH:mm:ss},2.5,17850,UK\n");
        }

        var path = Path.Combine(_directory, "sales.csv");
        File.WriteAllText(path, lines.ToString());
        return path;
    }

    // The metrics of each model.
    private async Task<Dictionary<string, JsonElement>> EvaluateAsync(string task, params string[] options)
    {
        var json = Path.Combine(_directory, "result.json");
        var root = new RootCommand { EvaluateCommand.Create() };
        Assert.Equal(0, await root.Parse(["evaluate", task, "--json", json, .. options])
            .InvokeAsync(new InvocationConfiguration { EnableDefaultExceptionHandler = false }));
        return JsonElement.Parse(await File.ReadAllTextAsync(json)).GetProperty("results").EnumerateArray()
            .ToDictionary(row => row.GetProperty("model").GetString()!, row => row.GetProperty("metrics"));
    }
}
