using System.CommandLine;
using System.Globalization;
using System.Text;
using System.Text.Json;
using Ecom.Lab.Commands;

namespace Ecom.UnitTests.Lab.Evaluate;

/// <summary>The command <c>evaluate forecast</c> on tiny files, good and bad.</summary>
[Trait("Category", "Slow")]
public sealed class ForecastCommandTests : IDisposable
{
    private const string Header =
        "InvoiceNo,StockCode,Description,Quantity,InvoiceDate,UnitPrice,CustomerID,Country\n";

    private readonly string _directory = Directory.CreateTempSubdirectory("ecom-forecast").FullName;

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public async Task Constant_sales_are_forecast_without_error()
    {
        var lines = new StringBuilder(Header);
        for (var day = 0; day < 120; day++)
        {
            var date = new DateTime(2026, 1, 1).AddDays(day);
            lines.Append(CultureInfo.InvariantCulture, $"{day},10001,tea,3,{date:yyyy-MM-dd HH:mm:ss},2.5,17850,UK\n");
        }

        var rows = await EvaluateAsync("--sales", Write("sales.csv", lines.ToString()));

        var served = rows["served"];
        Assert.Equal(1, rows["served, 22 to 28 ahead"].GetProperty("in80").GetDouble());
        Assert.Equal(0, served.GetProperty("wape").GetDouble(), 9);
        Assert.Equal(0, served.GetProperty("bias").GetDouble(), 9);
        Assert.Equal(1, served.GetProperty("in95").GetDouble());
        Assert.Equal(1, served.GetProperty("shop in80").GetDouble());
        Assert.Equal(0, served.GetProperty("above reorder point").GetDouble());
    }

    [Fact]
    public async Task Every_second_week_is_shown_beside_the_better_mean()
    {
        var lines = Enumerable.Range(0, 140).Select(day =>
            $"{day},10001,tea,{(day < 70 ? 2 : 4)},{new DateOnly(2025, 1, 1).AddDays(day):O},2.5,17850,UK\n");

        await EvaluateAsync("--sales", Write("sales.csv", Header + string.Concat(lines)));

        var dates = JsonElement.Parse(await File.ReadAllTextAsync(Path.Combine(_directory, "result.json")))
            .GetProperty("dates").EnumerateArray().ToArray();
        Assert.Equal(
            ["2025-02-25", "2025-03-11", "2025-03-25", "2025-04-08", "2025-04-22"],
            dates.Select(date => date.GetProperty("date").GetString()));
        Assert.Equal(
            [0.333, 0.5, 0.25, 0, 0], dates.Select(date => Math.Round(date.GetProperty("plainError").GetDouble(), 3)));
        Assert.Equal(0.5, dates[1].GetProperty("error").GetDouble(), 9);
    }

    [Fact]
    public async Task A_file_cannot_be_scaled()
    {
        var rejected = await Assert.ThrowsAsync<SetupException>(
            () => EvaluateAsync("--sales", Write("sales.csv", Header), "--scale", "2"));

        Assert.StartsWith("--scale is for the simulated shop", rejected.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_competition_error_matches_its_definition()
    {
        // Forecasts 10, 20 for the actual 12, 22, scaled by the in-sample seasonal error of 1.
        var train = Write("train.csv", "unique_id,t,y\na,1,8\na,2,18\na,3,9\na,4,19\na,5,10\na,6,20\n");
        var test = Write("test.csv", "unique_id,t,y\na,7,12\na,8,22\n");
        var info = Write("info.csv", "unique_id,period,freq\na,HALF,2\n");

        var naive = (await EvaluateAsync("--train", train, "--test", test, "--info", info))["seasonal-naive"];

        Assert.Equal(2, naive.GetProperty("mase").GetDouble(), 9);
        Assert.Equal(100 * ((4.0 / 22) + (4.0 / 42)) / 2, naive.GetProperty("smape").GetDouble(), 9);
    }

    [Fact]
    public async Task The_last_periods_of_a_file_are_held_out()
    {
        var series = Write("all.csv", "\uFEFFt;y;unique_id\n".Replace(';', ',') + string.Concat(
            Enumerable.Range(1, 30).Select(t => $"{t},{t % 3},\"a\"\n")));

        var naive = (await EvaluateAsync("--series", series, "--horizon", "6", "--season", "3"))["seasonal-naive"];

        Assert.Equal(0, naive.GetProperty("smape").GetDouble(), 9);
    }

    [Theory]
    [InlineData("unique_id,t,y\na,1,5\na,2,much\n", "line 3: 'much' is not a number")]
    [InlineData("unique_id,t,y\na,1\n", "line 2: 3 fields are needed")]
    [InlineData("", "the file is empty")]
    [InlineData("id,when,what\na,1,5\n", "unique_id, t, y")]
    [InlineData("unique_id,t,y\nb,1,5\n", "has no series a")]
    public async Task An_invalid_series_is_reported_with_its_line(string train, string problem)
    {
        var test = Write("test.csv", "unique_id,t,y\na,3,5\n");

        var failure = await Assert.ThrowsAsync<SetupException>(
            () => EvaluateAsync("--train", Write("train.csv", train), "--test", test));

        Assert.Contains(problem, failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Files_that_do_not_belong_together_and_short_histories_are_rejected()
    {
        var series = Write("all.csv", "unique_id,t,y\na,1,5\n");
        var sales = Write("sales.csv", Header + "1,10001,tea,3,2026-01-01,2.5,17850,UK\n");

        Assert.Contains("--train", (await Assert.ThrowsAsync<SetupException>(
            () => EvaluateAsync("--train", series))).Message, StringComparison.Ordinal);
        Assert.Contains("longer history", (await Assert.ThrowsAsync<SetupException>(
            () => EvaluateAsync("--sales", sales))).Message, StringComparison.Ordinal);
        Assert.Contains("longer than", (await Assert.ThrowsAsync<SetupException>(
            () => EvaluateAsync("--series", series))).Message, StringComparison.Ordinal);
    }

    private string Write(string name, string text)
    {
        var path = Path.Combine(_directory, name);
        File.WriteAllText(path, text);
        return path;
    }

    // The metrics of each model.
    private async Task<Dictionary<string, JsonElement>> EvaluateAsync(params string[] options)
    {
        var json = Path.Combine(_directory, "result.json");
        var root = new RootCommand { EvaluateCommand.Create() };
        Assert.Equal(0, await root.Parse(["evaluate", "forecast", "--threads", "1", "--json", json, .. options])
            .InvokeAsync(new InvocationConfiguration { EnableDefaultExceptionHandler = false }));
        return JsonElement.Parse(await File.ReadAllTextAsync(json)).GetProperty("results").EnumerateArray()
            .ToDictionary(row => row.GetProperty("model").GetString()!, row => row.GetProperty("metrics"));
    }
}
