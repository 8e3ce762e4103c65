namespace Ecom.Cli.Simulator.Fashion;

/// <summary>
/// Orders stock like a buyer who knows the seasons, but misjudges each style anew every year. So some sizes sell out,
/// and others are left over.
/// </summary>
internal sealed class Purchasing(
    int seed, Assortment assortment, FashionCalendar calendar, Population population, Warehouses warehouses)
{
    // The product views of visitors who will pay for their cart, for each visit of a customer.
    private const double BuyingViewsPerVisit = 1.35;
    private const double SafetyFactor = 1;

    public List<Delivery> Deliveries { get; } = [];

    /// <summary>Orders enough to last until the next order arrives. The opening stock arrives at once.</summary>
    public void Order(Supplier supplier, DateOnly day, bool isOpening)
    {
        var delay = supplier.LeadTimeDeviation * new RandomStream(seed, supplier.Id, day.DayNumber).Normal();
        var arrives = isOpening ? day : day.AddDays(Math.Max(1, supplier.LeadTimeDays + (int)Math.Round(delay)));
        var expected = Estimate(day, supplier.LeadTimeDays + supplier.ReviewDays + supplier.LeadTimeDeviation);
        foreach (var (product, variant) in assortment.Variants.Index())
        {
            var style = variant.Style;
            if (style.Supplier != supplier || arrives > style.LastDay)
            {
                continue;
            }

            var units = expected[product] * new RandomStream(seed, "buyer " + style.Group, day.Year).LogNormal(1, 0.2);
            var missing = units + (SafetyFactor * Math.Sqrt(units)) - warehouses.GetPosition(product);
            if (missing > 0)
            {
                var quantity = supplier.PackSize * (int)Math.Ceiling(missing / supplier.PackSize);
                warehouses.Expect(product, quantity, arrives);
                Deliveries.Add(new Delivery(variant, quantity, day, arrives));
            }
        }
    }

    private double[] Estimate(DateOnly from, int days)
    {
        var byGroup = assortment.Styles.ToDictionary(style => style.Group, _ => 0.0);
        var views = population.GetVisitRate(from) * BuyingViewsPerVisit;
        foreach (var day in Enumerable.Range(0, days).Select(from.AddDays))
        {
            var viewsPerWeight = views * calendar.GetTraffic(day) / assortment.Styles.Sum(GetWeight);
            foreach (var style in assortment.Styles)
            {
                var units = viewsPerWeight * GetWeight(style) * style.CartChance;
                byGroup[style.Group] += units;
                if (style.GoesWith is { } partner)
                {
                    byGroup[partner] += units * Preferences.PartnerChance;
                }
            }

            double GetWeight(Style style) => style.Popularity * FashionCalendar.GetInterest(style, day);
        }

        foreach (var style in population.GetActive(from).Select(visitor => visitor.Refill?.Style).OfType<Style>())
        {
            byGroup[style.Group] += (double)days / style.LastsDays!.Value;
        }

        var expected = new double[assortment.Variants.Count];
        foreach (var (product, variant) in assortment.Variants.Index())
        {
            foreach (var part in assortment.GetParts(product))
            {
                expected[part.Product] += byGroup[variant.Style.Group] * variant.Share * part.Quantity;
            }
        }

        return expected;
    }
}
