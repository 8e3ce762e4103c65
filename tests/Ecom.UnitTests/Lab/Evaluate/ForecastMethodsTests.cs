using System.CommandLine;
using System.Text.Json;
using Ecom.Lab.Commands;

namespace Ecom.UnitTests.Lab.Evaluate;

/// <summary><c>evaluate forecast --methods</c>, and the speed of each method.</summary>
public sealed class ForecastMethodsTests : IDisposable
{
    private const int Series = 300;

    private readonly string _directory = Directory.CreateTempSubdirectory("ecom-methods").FullName;

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Theory]
    [InlineData(1, "optimised-theta, theta", "theta", "optimised-theta")]
    [InlineData(5, "slow-demand,imapa", "imapa", "slow-demand")]
    [Trait("Category", "Slow")]
    public async Task Only_the_named_methods_run_and_each_has_its_speed_per_core(
        int sellsEvery, string methods, string first, string second)
    {
        var rows = await EvaluateAsync("--series", Write(sellsEvery), "--methods", methods);

        Assert.Equal([first, second], rows.Select(row => row.GetProperty("model").GetString()));
        Assert.All(rows, row => Assert.Equal(
            Series / row.GetProperty("fitCpuSeconds").GetDouble(),
            row.GetProperty("metrics").GetProperty("seriesPerSecond").GetDouble(),
            1e-6));
    }

    [Theory]
    [InlineData(1, "theta,croston", "'croston' is not a method for these series. They are: seasonal-naive, theta,")]
    [InlineData(5, "ets", "'ets' is not a method for these series. They are: always zero, croston,")]
    [InlineData(1, ",", "'' is not a method")]
    public async Task An_unknown_method_is_rejected_with_the_known_ones(int sellsEvery, string methods, string problem)
    {
        var failure = await Assert.ThrowsAsync<SetupException>(
            () => EvaluateAsync("--series", Write(sellsEvery), "--methods", methods));

        Assert.Contains(problem, failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_shop_has_no_choice_of_methods()
    {
        var failure = await Assert.ThrowsAsync<SetupException>(() => EvaluateAsync("--methods", "ets"));

        Assert.Contains("needs --train or --series", failure.Message, StringComparison.Ordinal);
    }

    private string Write(int sellsEvery)
    {
        var path = Path.Combine(_directory, "series.csv");
        var lines =
            from id in Enumerable.Range(0, Series)
            from t in Enumerable.Range(0, 60)
            select $"s{id},{t},{(t % sellsEvery == 0 ? 1 + ((id + t) % 4) : 0)}";
        File.WriteAllLines(path, lines.Prepend("unique_id,t,y"));
        return path;
    }

    private async Task<JsonElement[]> EvaluateAsync(params string[] options)
    {
        var json = Path.Combine(_directory, "result.json");
        var root = new RootCommand { EvaluateCommand.Create() };
        Assert.Equal(0, await root.Parse(["evaluate", "forecast", "--threads", "2", "--json", json, .. options])
            .InvokeAsync(new InvocationConfiguration { EnableDefaultExceptionHandler = false }));
        return [.. JsonElement.Parse(await File.ReadAllTextAsync(json)).GetProperty("results").EnumerateArray()];
    }
}
