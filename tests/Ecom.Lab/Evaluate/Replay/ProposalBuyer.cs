using Ecom.Api.Forecasting;
using Ecom.Forecasting;
using Ecom.Forecasting.Algorithms.Inventory;
using Ecom.Forecasting.Reorders;
using Ecom.Forecasting.Returns;
using Ecom.Lab.Evaluate.Forecast;

namespace Ecom.Lab.Evaluate.Replay;

/// <summary>Accepts every proposal. The forecasts and the proposals come from the service's code.</summary>
internal sealed class ProposalBuyer(int threads, CancellationToken cancellation) : IBuyer
{
    private static readonly ForecastingOptions _options = new();

    private ProductStock[] _products = [];
    private DateOnly _firstDay;
    private IReadOnlyList<ShopProduct> _sold = [];
    private (int Day, ReturnEstimate?[] Estimates) _learnt = (-1, []);

    /// <summary>The returns from which it learns each day, or null if it ignores them.</summary>
    public ReplayReturns? Returns { get; init; }

    public async Task PlanAsync(ShopDemand shop, int day)
    {
        var forecasts = await new ServedForecasts(shop, threads, cancellation).ForecastAsync(day);
        (_firstDay, _sold) = (shop.FirstDay, shop.Products);
        _products =
        [
            .. shop.Products.Zip(forecasts, (product, forecast) => new ProductStock
            {
                ProductId = product.Id,
                IsStocked = true,
                SoldFrom = product.FirstDay,
                SoldUntil = product.LastDay,
                Supply = product.Supply,
                Today = shop.FirstDay.AddDays(day),
                Outlook = forecast?.Outlook is { } units ? new(product.Id, forecast.Origin, units) : null,
            }),
        ];
    }

    public double GetOpeningStock(int product)
    {
        var day = _products[product].Today.DayNumber - _firstDay.DayNumber;
        var unlimited = Project(product, day, new StockLedger(0, int.MaxValue));
        return unlimited.GetOrder().Levels.OrderUpTo;
    }

    public int GetOrder(int product, int day, StockLedger stock) => Project(product, day, stock).GetOrder().Quantity;

    public long GetPlan(int product, int day, StockLedger stock, int days) =>
        Project(product, day, stock).Plan(days).Orders.Sum(order => (long)order.Quantity);

    private ReturnEstimate? GetReturns(int product, int day)
    {
        if (Returns is not null && _learnt.Day != day)
        {
            ReturnHistory[] histories = [.. _sold.Select(one => Returns.GetHistory(one, day))];
            var (models, origin) = (ReturnModel.Learn(histories), _firstDay.AddDays(day - 1));
            _learnt = (day, [.. histories.Select(one => ReturnEstimate.From(one, models[one.ProductId], origin))]);
        }

        return _learnt.Estimates.ElementAtOrDefault(product);
    }

    private StockProjection Project(int product, int day, StockLedger stock)
    {
        var today = _products[product] with
        {
            Today = _firstDay.AddDays(day),
            Stock = (int)stock.OnHand,
            IsSellingVariant = _sold[product].Group is not null && Array.Exists(
                _sold[product].Lines, line => line.Day < day && line.Day > day - ProductStock.RecentDays),
            Returns = GetReturns(product, day),
            Deliveries = [.. stock.OnOrder.Select(order =>
                new OpenDelivery(default, _firstDay.AddDays(order.Day), order.Units, Late: false))],
        };
        return today.WithProjection(_options).Projection;
    }
}
