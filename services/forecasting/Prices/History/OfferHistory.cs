using Ecom.Forecasting.Algorithms.Pricing;

namespace Ecom.Forecasting.Prices.History;

/// <summary>A period that orders show, compared with the catalogue.</summary>
/// <param name="Period">The days and prices, with or without tax as in the orders.</param>
/// <param name="Ratio">The price over the catalogue's price of those days.</param>
/// <param name="FirstSale">The first day with an order at that price.</param>
/// <param name="LastSale">The last such day.</param>
internal sealed record SeenPrice(PricePeriod Period, double Ratio, DateOnly FirstSale, DateOnly LastSale)
{
    public int Level => PricePath.GetLevel(Ratio);

    public int Days => Period.Until.DayNumber - Period.From.DayNumber + 1;

    public bool MatchesCatalogue => PricePath.IsNear(Level, 0);

    public SeenPrice WithList(long list) => this with { Period = Period with { List = list } };
}

/// <summary>Finds the past prices of a product, or of variants that share them, in order lines.</summary>
internal static class OfferHistory
{
    // If a smaller share of the customers pays the same, there is no common price.
    private const double MinAgreement = 0.5;

    // Nor is there one if this share pays far more than the others, by more than a tax could explain.
    private const double MaxAbove = 0.05;
    private const int MaxTaxLevel = 25;

    private const int MaxSaleDays = 28;

    /// <param name="product">The prices that the shop stated.</param>
    /// <param name="lines">The lines, oldest first.</param>
    /// <returns>The periods, oldest first. There are none if customers have individual prices.</returns>
    public static SeenPrice[] Find(ProductPrices product, PricedLine[] lines)
    {
        var seen = Divide(product, lines.Select(line => line.HasCoupon ? line with { Paid = line.List } : line))
            ?? Divide(product, lines.Select(line => line with { Paid = line.List }))
            ?? [];

        // A list price above the catalogue's is a recommended price, or the catalogue includes the reductions.
        var reduced = Array.FindAll(seen, one => one.Period.List > one.Period.Price);
        var ignoresLists = reduced.Length == seen.Length || reduced.Any(one => one.MatchesCatalogue);
        return [.. seen.Select((one, at) =>
        {
            var (list, price) = (one.Period.List, one.Period.Price);
            var lacksList = list == 0 || (ignoresLists && list > price);
            var ownList = ignoresLists ? price : Math.Max(list, price);
            return one.WithList(lacksList && IsShortSale(seen, at) ? seen[at - 1].Period.Price : ownList);
        })];
    }

    // Prices are decoded relative to the catalogue's, so that the changes that it knows keep their exact days.
    private static SeenPrice[]? Divide(ProductPrices product, IEnumerable<PricedLine> all)
    {
        PricedLine[] lines = [.. all.Where(line => line.Paid > 0)];
        var stated = Array.ConvertAll(lines, line => product.GetStated(line.Day));
        (int Day, int Level)[] orders =
        [
            .. lines.Select((line, at) =>
                (line.Day.DayNumber, PricePath.GetLevel((double)line.Paid / stated[at].Price))),
        ];
        var runs = PricePath.Find(orders);
        var above = runs.Sum(run => orders.Skip(run.Start).Take(run.Orders)
            .Count(order => order.Level > run.Level + MaxTaxLevel));
        var isCommon = runs.Sum(run => run.Matches) > MinAgreement * lines.Length
            && above <= 1 + (MaxAbove * lines.Length);
        return !isCommon ? null :
        [
            .. from run in runs
               from part in Enumerable.Range(run.Start, run.Orders)
                   .Where(at => PricePath.IsNear(orders[at].Level, run.Level))
                   .GroupBy(at => stated[at].From, at => lines[at])
               let price = part.CountBy(line => line.Paid).MaxBy(one => one.Value)

               // Converted amounts drift with the exchange rate, while a real price repeats exactly.
               where 3 * price.Value >= part.Count()
               let known = product.GetStated(part.Key)
               let period = new PricePeriod(
                   DateOnly.FromDayNumber(Math.Max(run.FirstDay, known.From.DayNumber)),
                   DateOnly.FromDayNumber(Math.Min(run.LastDay, known.Until.DayNumber)),
                   price.Key,
                   part.CountBy(line => line.List).MaxBy(one => one.Value).Key)
               select new SeenPrice(period, (double)price.Key / known.Price, part.First().Day, part.Last().Day),
        ];
    }

    // A short dip that returns to the same price (Nakamura and Steinsson, "Five facts about prices", 2008).
    private static bool IsShortSale(SeenPrice[] seen, int at)
    {
        if (at <= 0 || at >= seen.Length - 1 || seen[at].MatchesCatalogue)
        {
            return false;
        }

        var (before, dip, after) = (seen[at - 1], seen[at], seen[at + 1]);
        var isClearlyLower = dip.Level < before.Level - 1 && dip.Period.Price < before.Period.Price;
        var isShort = dip.Days <= MaxSaleDays && before.Days + after.Days >= 3 * dip.Days;
        return isClearlyLower && isShort && before.Period.Price == after.Period.Price;
    }
}
