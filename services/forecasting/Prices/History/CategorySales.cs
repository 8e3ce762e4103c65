using Ecom.Forecasting.Algorithms.Pricing;

namespace Ecom.Forecasting.Prices.History;

/// <summary>Finds the days on which a category or shop was reduced, which slow sellers cannot show alone.</summary>
/// <param name="first">The first day of the history.</param>
/// <param name="last">The last day of the history.</param>
internal sealed class CategorySales(DateOnly first, DateOnly last)
{
    private const int MaxLinesPerDay = 16;
    private const double MinAgreement = 0.75;
    private const int MinLevel = -300;
    private const int MaxLevel = -3;

    private readonly byte[] _counts = new byte[last.DayNumber - first.DayNumber + 1];
    private readonly List<(short Day, short Order, short Offer, short Level)> _lines = [];
    private short _offer;

    /// <summary>Adds one line a day of a product, so that a best seller cannot speak for the category.</summary>
    public void Add(PricedLine[] lines, SeenPrice[] prices)
    {
        var (at, before) = (0, -1);
        _offer++;
        foreach (var line in prices.Length == 0 ? [] : lines)
        {
            while (at < prices.Length - 1 && prices[at].Period.Until < line.Day)
            {
                at++;
            }

            var (day, period) = (line.Day.DayNumber - first.DayNumber, prices[at].Period);
            if (day != before && _counts[day] < MaxLinesPerDay && period.From <= line.Day && line.Day <= period.Until)
            {
                var level = PricePath.GetLevel((double)line.Paid / period.List);
                _lines.Add(((short)day, (short)line.Order, _offer, (short)level));
                _counts[day]++;
            }

            before = day;
        }
    }

    /// <summary>Returns the sales. Their days are counted from the first day of the history.</summary>
    public IEnumerable<PriceRun> Find()
    {
        // One customer's large order is not a sale.
        var lines = _lines.DistinctBy(line => (line.Day, line.Order)).OrderBy(line => (line.Day, line.Order)).ToArray();
        return
            from run in PricePath.Find(Array.ConvertAll(lines, line => ((int)line.Day, (int)line.Level)))
            where run.Level is > MinLevel and < MaxLevel && run.Matches >= MinAgreement * run.Orders
            where lines.Skip(run.Start).Take(run.Orders).Where(line => PricePath.IsNear(line.Level, run.Level))
                .DistinctBy(line => line.Offer).Skip(1).Any()
            select run;
    }

    /// <summary>Returns the days of its own sales, and of the shop's unless its orders contradict them.</summary>
    public IEnumerable<(DateOnly Day, double Ratio)> GetDays(PriceRun[] ofShop) => ofShop
        .Where(run => _lines.Where(line => line.Day >= run.FirstDay && line.Day <= run.LastDay)
            .Sum(line => PricePath.IsNear(line.Level, run.Level) ? 1 : -1) >= 0)
        .Concat(Find())
        .SelectMany(run => Enumerable.Range(run.FirstDay, run.LastDay - run.FirstDay + 1)
            .Select(day => (Day: first.AddDays(day), Math.Round(Math.Exp(run.Level / 100.0), 2))))
        .DistinctBy(sale => sale.Day);
}
