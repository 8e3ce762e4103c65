using Ecom.Api.Forecasting;
using Ecom.Forecasting.Prices;

namespace Ecom.Lab.Evaluate.Forecast;

/// <summary>Compares the service's price forecast with no change, on a shop's real prices.</summary>
/// <remarks>The most common price of a day is taken as the catalogue's. Weeks without sales are not scored.</remarks>
internal sealed class PriceForecastEvaluation(ShopDemand shop)
{
    private const int Week = 7;
    private const int Weeks = 8;
    private const int MinPastWeeks = 26;

    private static readonly SalesCalendar _calendar = new([], new Dictionary<(string, DateOnly), double>());

    public EvaluationResult Run()
    {
        ScoredWeek[] weeks = [.. shop.Products.Where(product => product.Paid.Count > 0).SelectMany(Forecast)];
        return weeks.Length == 0
            ? throw new SetupException($"{shop.Name} has no product with {MinPastWeeks + Weeks} weeks of prices.")
            : new EvaluationResult(
                $"{shop.Name}: prices of the next {Weeks} weeks",
                "all",
                [Score("all", weeks), .. weeks.GroupBy(week => week.Method).Select(one => Score(one.Key, [.. one]))]);
    }

    private static EvaluatedModel Score(string name, ScoredWeek[] weeks)
    {
        double Percent(Func<ScoredWeek, bool> holds) => 100.0 * weeks.Count(holds) / weeks.Length;
        var figures = new Dictionary<string, double>
        {
            ["weeks"] = weeks.Length,
            ["error %"] = 100 * weeks.Average(one => Math.Abs((one.Forecast.Expected / one.Actual) - 1)),
            ["no change %"] = 100 * weeks.Average(one => Math.Abs((one.Today / one.Actual) - 1)),
            ["in 80 %"] = Percent(one => one.Forecast.Low80 <= one.Actual && one.Actual <= one.Forecast.High80),
            ["in 95 %"] = Percent(one => one.Forecast.Low95 <= one.Actual && one.Actual <= one.Forecast.High95),
        };
        return new EvaluatedModel(name, figures, 0, 0, 0);
    }

    private static IEnumerable<ScoredWeek> Forecast(ShopProduct product)
    {
        var days = product.Paid.GroupBy(line => line.Day).OrderBy(day => day.Key).Select(day => new PriceChange
        {
            ProductId = product.Id,
            Day = day.Key,
            Price = day.CountBy(line => line.Paid).MaxBy(price => price.Value).Key,
        }).ToArray();
        var actual = days.ToLookup(day => (day.Day.DayNumber - days[0].Day.DayNumber) / Week, day => day.Price!.Value);
        for (var past = MinPastWeeks; past + Weeks <= actual.Last().Key + 1; past += Weeks)
        {
            var last = days[0].Day.AddDays((past * Week) - 1);
            var changes = days.Where((day, at) => day.Day <= last && (at == 0 || day.Price != days[at - 1].Price))
                .ToArray();
            var known = new ProductPrices { ProductId = product.Id, Price = changes[^1].Price, Changes = changes };
            var forecast = new OwnPriceOutlook(known, _calendar, last)
                .Forecast(Math.Min(past, MarketEndpoints.PastWeeks), [], Weeks);
            var method = forecast.BasedOn.Contains("season") ? "season" : forecast.Method;
            foreach (var week in forecast.Weeks.Where(week => actual.Contains(past + week.Week - 1)))
            {
                yield return new ScoredWeek(method, week, known.Price!.Value, actual[past + week.Week - 1].Average());
            }
        }
    }

    private sealed record ScoredWeek(string Method, PriceWeek Forecast, long Today, double Actual);
}
