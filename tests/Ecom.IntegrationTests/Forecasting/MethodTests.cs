using Ecom.Client;
using Xunit;
using static Ecom.IntegrationTests.Forecasting.RunningForecasting;

namespace Ecom.IntegrationTests.Forecasting;

/// <summary>A planner compares methods and pins one, using the typed client.</summary>
public sealed class MethodTests : IAsyncLifetime
{
    private RunningForecasting _shop = null!;

    private PlanningClient Read => new(_shop.Service.CreateClient("read"));

    private PlanningClient Ops => new(_shop.Service.CreateClient("ops"));

    // Four per day, but eight in the last week.
    public async Task InitializeAsync()
    {
        _shop = await StartAsync();
        await _shop.SellAsync("tea", days: 70, unitsOn: day => day > LastDay.AddDays(-7) ? 8 : 4);
        await _shop.ForecastAsync("tea", f => f.HistoryDays == 70);
    }

    public async Task DisposeAsync() => await _shop.DisposeAsync();

    [Fact]
    public async Task Any_replica_compares_all_methods_and_changes_nothing()
    {
        var before = await Read.GetForecastAsync("tea");
        await using var second = await _shop.StartReplicaAsync();

        var compared = await new PlanningClient(second.CreateClient("read")).CompareMethodsAsync("tea");

        Assert.Equal(
            "adida arima combined croston ets imapa mean mean-28 mean-56 mstl optimised-theta recent-rate sba "
                + "seasonal-naive slow-demand theta tsb",
            string.Join(' ', compared.Methods.Select(one => one.Method).Order(StringComparer.Ordinal)));
        Assert.Equal((before.Method, null), (compared.Automatic, compared.Fixed));
        Assert.Equal(before.Days, compared.Methods.Single(one => one.Method == before.Method).Days);
        Assert.Equal(140, compared.Methods.Single(one => one.Method == "mean-28").Next28Days, 1e-6);
        Assert.Equal(compared.Methods.OrderBy(one => one.Backtest.Rmse), compared.Methods);
        Assert.All(compared.Methods, one =>
        {
            Assert.Equal((29, 28), (one.Backtest.Origins, one.Days.Count));
            Assert.InRange(one.Next28Days, one.Next28DaysIntervals!.Low80, one.Next28DaysIntervals.High80);
        });
        Assert.Equal(before.Days, (await Read.GetForecastAsync("tea")).Days);
    }

    [Fact]
    public async Task A_pinned_method_drives_forecast_and_proposal_until_it_is_unpinned()
    {
        await _shop.StockAsync("tea", 3);
        var automatic = await Read.GetForecastAsync("tea");
        var croston = (await Read.CompareMethodsAsync("tea")).Methods.Single(one => one.Method == "croston");

        await Ops.FixMethodAsync("tea", "croston");

        await _shop.SettleAsync();
        var made = await Read.GetForecastAsync("tea");
        Assert.Equal("croston", made.Method);
        Assert.Equal(28 * (8 - (4 * Math.Pow(0.9, 7))), made.Next28Days, 1e-6);
        Assert.Equal((croston.OrderUpTo, "croston"), (made.OrderUpTo, made.FixedMethod));
        await _shop.ReadProposalsAsync(list => Math.Abs(list.Single().OrderUpTo - croston.OrderUpTo) < 0.01);

        await _shop.RestartAsync("Forecasting:ReviewDays", "1");
        await _shop.ForecastAllAsync();
        Assert.Equal(made.Days, (await Read.GetForecastAsync("tea")).Days);
        Assert.Equal(1, await _shop.CountAsync("accuracy_records where days = 28 and method = 'croston'"));
        Assert.Equal("croston", (await Read.CompareMethodsAsync("tea")).Fixed?.Method);

        await Ops.UnfixMethodAsync("tea");
        await Ops.UnfixMethodAsync("tea");
        await _shop.SettleAsync();
        var undone = await Read.GetForecastAsync("tea");
        Assert.Null(undone.FixedMethod);
        Assert.Equal(automatic.Days, undone.Days);
    }

    [Fact]
    public async Task Invalid_methods_are_rejected_and_unusable_ones_are_explained()
    {
        var name = await Assert.ThrowsAsync<EcomRequestException>(() => Ops.FixMethodAsync("tea", "prophet"));
        var product = await Assert.ThrowsAsync<EcomRequestException>(() => Ops.FixMethodAsync("tee", "ets"));
        var scope = await Assert.ThrowsAsync<EcomRequestException>(() => Read.FixMethodAsync("tea", "ets"));
        var unsold = await Assert.ThrowsAsync<EcomRequestException>(() => Read.CompareMethodsAsync("tee"));

        Assert.Equal([400, 400, 403, 404], new[] { name, product, scope, unsold }.Select(one => one.Status));
        Assert.Contains("slow-demand, croston, adida, imapa, ets, arima", name.Message, StringComparison.Ordinal);
        Assert.Equal(0, await _shop.CountAsync("fixed_methods"));

        // One product is too few to learn from.
        await Ops.FixMethodAsync("tea", "boosted-mean");
        await _shop.SettleAsync();
        var warned = await _shop.ReadAsync<Warned>("/v1/products/tea/forecast");
        Assert.StartsWith("The fixed method boosted-mean is not learnt", warned.Warning, StringComparison.Ordinal);
    }

    private sealed record Warned(string? Warning);
}
