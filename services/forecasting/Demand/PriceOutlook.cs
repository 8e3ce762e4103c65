using Ecom.Algorithms.Forecasting;
using Ecom.Algorithms.Pricing;
using Ecom.Forecasting.Storage;

namespace Ecom.Forecasting.Demand;

/// <summary>What a product is expected to cost in the coming weeks, in the shop and elsewhere.</summary>
/// <remarks>Pure. Weeks begin with the day after the last one that is known.</remarks>
internal static class PriceOutlook
{
    private const int Week = 7;
    private const int FewestWeeks = 26;
    private const int FewestMoves = 4;
    private const int JudgedWeeks = 26;

    // Less may be a rounding or a coupon.
    private const double Move = 0.01;

    // What nobody has seen for so long may be sold out, or dearer.
    private const int FreshDays = 28;

    /// <summary>What a forecast needs, in words.</summary>
    public static string Needed { get; } = $"{FewestWeeks} weeks and {FewestMoves} moves of a percent or more";

    /// <summary>What customers paid for a unit in each week; in a week without sales as before.</summary>
    /// <param name="paid">What was sold, by day.</param>
    /// <param name="last">Last day of the last week.</param>
    /// <param name="weeks">Weeks to look back.</param>
    /// <returns>Fewer weeks if the first sale was later.</returns>
    public static double[] PaidIn(IReadOnlyList<PaidPrice> paid, DateOnly last, int weeks)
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

    /// <summary>The price that others ask in each week: the middle one of the latest of each competitor.</summary>
    /// <param name="seen">What was seen, by day.</param>
    /// <param name="last">Last day of the last week.</param>
    /// <param name="weeks">Weeks to look back.</param>
    /// <returns>Fewer weeks if the first price was seen later.</returns>
    public static double[] MarketOf(IReadOnlyList<MarketPrice> seen, DateOnly last, int weeks)
    {
        var prices = new List<double>();
        for (var back = weeks - 1; back >= 0; back--)
        {
            var end = last.AddDays(-back * Week);
            double[] asked =
            [
                .. seen.Where(one => one.Day <= end && one.Day > end.AddDays(-FreshDays))
                    .GroupBy(one => one.Competitor)
                    .Select(competitor => (double)competitor.MaxBy(one => one.Day)!.Price)
                    .Order(),
            ];
            if (asked.Length > 0)
            {
                prices.Add((asked[(asked.Length - 1) / 2] + asked[asked.Length / 2]) / 2);
            }
            else if (prices.Count > 0)
            {
                prices.Add(prices[^1]);
            }
        }

        return [.. prices];
    }

    /// <summary>Forecasts a price from its past and that of others.</summary>
    /// <param name="prices">Price of each week, above 0, oldest first.</param>
    /// <param name="others">What the others asked, up to the same week; may be shorter or empty.</param>
    /// <param name="weeks">Weeks ahead.</param>
    /// <returns>Null where the price moved too seldom to tell.</returns>
    public static PriceForecast? Forecast(double[] prices, double[] others, int weeks)
    {
        var moves = prices.Zip(prices.Skip(1), (before, after) => Math.Abs(Math.Log(after / before)))
            .Count(move => move > Move);
        if (prices.Length < FewestWeeks || moves < FewestMoves)
        {
            return null;
        }

        // Both series end with the same week.
        double[] logarithms = [.. prices.Select(price => Math.Log(price))];
        double[] aligned =
        [
            .. Enumerable.Repeat(others.FirstOrDefault(1), Math.Max(0, prices.Length - others.Length)),
            .. others.TakeLast(prices.Length),
        ];
        var reverting = new PriceReversion([.. aligned.Select(price => Math.Log(price))]);
        var chosen = MethodSelection.Choose(
            [new SeasonalNaive(1), reverting],
            logarithms,
            new BacktestOptions { Horizon = weeks, Season = 1, Origins = JudgedWeeks });
        var forecast = chosen.Forecast;
        return new PriceForecast(
            forecast.Method == reverting.Name ? reverting.Name : "stays",
            moves,
            ErrorOf(chosen.Winner),
            ErrorOf(chosen.Backtests[0]),
            [.. forecast.Point.Select((value, week) => new PriceWeek(
                week + 1,
                Price(value),
                Price(forecast.Low80[week]),
                Price(forecast.High80[week]),
                Price(forecast.Low95[week]),
                Price(forecast.High95[week])))]);
    }

    // Mean error as a share of the price.
    private static double ErrorOf(BacktestResult backtest) => backtest.Errors.Length == 0
        ? 0
        : backtest.Errors.Average(row => row.Average(error => Math.Exp(Math.Abs(error)) - 1));

    private static long Price(double logarithm) => (long)Math.Round(Math.Exp(logarithm));
}

/// <summary>Expected price in a week, and the ends of its 80 % and 95 % intervals.</summary>
/// <param name="Week">1 is the coming week.</param>
/// <param name="Expected">Expected price.</param>
/// <param name="Low80">Lower end of the 80 % interval.</param>
/// <param name="High80">Its upper end.</param>
/// <param name="Low95">Lower end of the 95 % interval.</param>
/// <param name="High95">Its upper end.</param>
internal sealed record PriceWeek(int Week, long Expected, long Low80, long High80, long Low95, long High95)
{
    /// <summary>A week whose price is planned.</summary>
    public static PriceWeek Known(int week, long price) => new(week, price, price, price, price, price);
}

/// <summary>A price in the coming weeks, minor units of the base currency.</summary>
/// <param name="Method">"reverting" to what is usual, by the last half year; "stays" where nothing did better.</param>
/// <param name="Moves">Weeks in which it moved.</param>
/// <param name="Error">Mean error of the method on the last half year, as a share of the price.</param>
/// <param name="ErrorOfStaying">The same for a price that stays as it is.</param>
/// <param name="Weeks">Week by week.</param>
internal sealed record PriceForecast(
    string Method, int Moves, double Error, double ErrorOfStaying, IReadOnlyList<PriceWeek> Weeks)
{
    /// <summary>The same, but where the shop has planned its price that is known.</summary>
    /// <param name="product">List price of today and planned ones.</param>
    /// <param name="calendar">Planned promotions.</param>
    /// <param name="last">Last day before the first week.</param>
    public PriceForecast With(ProductPrices product, SalesCalendar calendar, DateOnly last) => this with
    {
        Weeks =
        [
            .. Weeks.Select(week =>
            {
                double[] ratios =
                [
                    .. Enumerable.Range((7 * (week.Week - 1)) + 1, 7)
                        .Select(day => calendar.PlannedRatioOn(last.AddDays(day), product)),
                ];
                return product.Price is { } price && ratios.Any(ratio => ratio != 1)
                    ? PriceWeek.Known(week.Week, (long)Math.Round(price * ratios.Average()))
                    : week;
            }),
        ],
    };
}
