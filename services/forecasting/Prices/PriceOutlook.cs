using Ecom.Forecasting.Algorithms.Methods;
using Ecom.Forecasting.Algorithms.Pricing;

namespace Ecom.Forecasting.Prices;

/// <summary>Forecasts a product's price in the coming weeks, in the shop and at competitors.</summary>
/// <remarks>The methods are pure. Weeks start on the day after the last known one.</remarks>
internal static class PriceOutlook
{
    private const int Week = 7;
    private const int MinWeeks = 26;
    private const int MinMoves = 4;
    private const int BacktestWeeks = 26;

    // A smaller change may be rounding or a coupon.
    private const double MinChange = 0.01;

    // An offer that has not been observed for this long may be sold out or more expensive.
    private const int FreshDays = 28;

    /// <summary>
    /// Returns the mean price paid per unit in each week. A week without sales repeats the previous price.
    /// </summary>
    /// <param name="paid">The daily sales.</param>
    /// <param name="last">Last day of the last week.</param>
    /// <param name="weeks">Weeks to look back.</param>
    /// <returns>The weekly prices, starting no earlier than the first sale.</returns>
    public static double[] GetPaidPrices(IReadOnlyList<PaidPrice> paid, DateOnly last, int weeks)
    {
        var byWeek = paid.Where(day => day.Day <= last && day.Revenue > 0)
            .ToLookup(day => (last.DayNumber - day.Day.DayNumber) / Week);
        var prices = new List<double>();
        for (var back = weeks - 1; back >= 0; back--)
        {
            if (byWeek[back].Any())
            {
                prices.Add((double)byWeek[back].Sum(day => day.Revenue) / byWeek[back].Sum(day => day.PaidUnits));
            }
            else if (prices.Count > 0)
            {
                prices.Add(prices[^1]);
            }
        }

        return [.. prices];
    }

    /// <summary>Returns the market price in each week, which is the median of each competitor's latest price.</summary>
    /// <param name="seen">The observed prices by day.</param>
    /// <param name="last">Last day of the last week.</param>
    /// <param name="weeks">Weeks to look back.</param>
    /// <returns>The weekly prices, starting no earlier than the first observation.</returns>
    public static double[] GetMarketPrices(IReadOnlyList<MarketPrice> seen, DateOnly last, int weeks)
    {
        var prices = new List<double>();
        for (var back = weeks - 1; back >= 0; back--)
        {
            var end = last.AddDays(-back * Week);
            double[] offers =
            [
                .. seen.Where(one => one.Day <= end && one.Day > end.AddDays(-FreshDays))
                    .GroupBy(one => one.Competitor)
                    .Select(competitor => (double)competitor.MaxBy(one => one.Day)!.Price)
                    .Order(),
            ];
            if (offers.Length > 0)
            {
                prices.Add((offers[(offers.Length - 1) / 2] + offers[offers.Length / 2]) / 2);
            }
            else if (prices.Count > 0)
            {
                prices.Add(prices[^1]);
            }
        }

        return [.. prices];
    }

    /// <summary>Forecasts a price from its own history and a related price series.</summary>
    /// <param name="prices">Price of each week, above 0, oldest first.</param>
    /// <param name="others">The related prices, up to the same week. The series may be shorter or empty.</param>
    /// <param name="weeks">Weeks ahead.</param>
    /// <returns>The forecast, or null without prices.</returns>
    public static PriceForecast? Forecast(double[] prices, double[] others, int weeks)
    {
        // A price's own past predicts no better than no change.
        var moves = CountMoves(prices);
        if (prices.Length < MinWeeks || moves < MinMoves || CountMoves(others) == 0)
        {
            return prices.Length == 0 ? null : Stay(prices, prices[^1], weeks);
        }

        // Both series end with the same week.
        double[] logarithms = [.. prices.Select(price => Math.Log(price))];
        double[] aligned =
        [
            .. Enumerable.Repeat(others[0], Math.Max(0, prices.Length - others.Length)),
            .. others.TakeLast(prices.Length),
        ];
        var reverting = new PriceReversion([.. aligned.Select(price => Math.Log(price))]);
        var chosen = MethodSelection.Choose(
            [new SeasonalNaive(1), reverting],
            logarithms,
            new BacktestOptions { Horizon = weeks, Season = 1, Origins = BacktestWeeks });
        var forecast = chosen.Forecast;
        return new PriceForecast(
            forecast.Method == reverting.Name ? reverting.Name : "stays",
            moves,
            GetError(chosen.Winner),
            GetError(chosen.Backtests[0]),
            [.. forecast.Point.Select((value, week) => new PriceWeek(
                week + 1,
                Price(value),
                Price(forecast.Low80[week]),
                Price(forecast.High80[week]),
                Price(forecast.Low95[week]),
                Price(forecast.High95[week])))])
        {
            BasedOn = forecast.Method == reverting.Name ? ["history", "market"] : ["history"],
        };
    }

    /// <summary>Forecasts that a price stays. The intervals are quantiles of its changes over as many weeks.</summary>
    public static PriceForecast Stay(double[] prices, double today, int weeks)
    {
        double[][] changes =
        [
            .. Enumerable.Range(1, weeks).Select(ahead => prices
                .Zip(prices.Skip(Math.Min(ahead, prices.Length / 2)), (before, after) => Math.Log(after / before))
                .Order().ToArray()),
        ];
        var error = changes.Average(week => week.Average(change => Math.Exp(Math.Abs(change)) - 1));

        // The end of a sale is a rise, but only back to a price that was charged before.
        var (min, max) = (Math.Min(0, Math.Log(prices.Min() / today)), Math.Max(0, Math.Log(prices.Max() / today)));
        return new PriceForecast("stays", CountMoves(prices), error, error, [.. changes.Select((seen, week) =>
        {
            var unseen = MinChange * Math.Sqrt(week + 1);
            long At(double share, double from, double to, double margin) =>
                Price(Math.Log(today) + Math.Clamp(seen[(int)(share * seen.Length)], from, to) + margin);
            return new PriceWeek(
                week + 1,
                (long)Math.Round(today),
                At(0.1, min, 0, 0),
                At(0.9, 0, max, 0),
                At(0.025, min, 0, -unseen),
                At(0.975, 0, max, unseen));
        })]);
    }

    private static int CountMoves(double[] prices) =>
        prices.Zip(prices.Skip(1), (before, after) => Math.Abs(Math.Log(after / before))).Count(one => one > MinChange);

    // Mean error as a share of the price.
    private static double GetError(BacktestResult backtest) => backtest.Errors.Length == 0
        ? 0
        : backtest.Errors.Average(row => row.Average(error => Math.Exp(Math.Abs(error)) - 1));

    private static long Price(double logarithm) => (long)Math.Round(Math.Exp(logarithm));
}
