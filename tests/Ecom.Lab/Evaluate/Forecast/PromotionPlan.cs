using Ecom.Cli.Simulator;

namespace Ecom.Lab.Evaluate.Forecast;

/// <summary>The promotions of a shop, each for one category.</summary>
/// <param name="Categories">Category of each product.</param>
/// <param name="All">The promotions.</param>
internal sealed record PromotionPlan(
    IReadOnlyDictionary<string, string?> Categories, IReadOnlyList<Promotion> All)
{
    /// <summary>Returns the ratio of a product's price to its list price for each day of a period.</summary>
    public double[] GetRatios(string product, DateOnly first, int days)
    {
        var ratios = new double[days];
        Array.Fill(ratios, 1);
        foreach (var promotion in All.Where(one => one.Category == Categories.GetValueOrDefault(product)))
        {
            var from = Math.Max(0, promotion.From.DayNumber - first.DayNumber);
            var to = Math.Min(days, promotion.Until.DayNumber - first.DayNumber + 1);
            ratios.AsSpan(Math.Min(from, days)..Math.Max(Math.Min(from, days), to)).Fill(1 - promotion.Discount);
        }

        return ratios;
    }
}
