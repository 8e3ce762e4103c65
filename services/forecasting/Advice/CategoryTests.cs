using Ecom.Forecasting.PricePlans;

namespace Ecom.Forecasting.Advice;

/// <summary>Lets one price test stand for all products of a category whose prices never changed.</summary>
internal static class CategoryTests
{
    /// <summary>Returns the offers in the same order, each with the state of its category's test.</summary>
    public static Offer[] Assign(Offer[] offers)
    {
        var tested = offers.Where(offer => offer is { WasTested: true, IsUntried: false }).Select(GetCategory)
            .ToHashSet();
        var known = Array.ConvertAll(offers, one => one with { IsCategoryTested = tested.Contains(GetCategory(one)) });
        var chosen = known.GroupBy(GetCategory).ToDictionary(category => category.Key, Choose);
        return Array.ConvertAll(known, offer =>
            offer.IsUntried && chosen[GetCategory(offer)] is { } other && !ReferenceEquals(other, offer)
                ? offer with { TestedInstead = other.Name ?? other.Variants[0].ProductId }
                : offer);
    }

    // The best seller gives a result soonest.
    private static Offer? Choose(IEnumerable<Offer> category) =>
        category.FirstOrDefault(offer => offer.PlanKind == PricePlan.Test)
        ?? category.Where(offer => offer is { IsUntried: true, Planned: null }).OrderByDescending(offer => offer.Units)
            .FirstOrDefault(offer => new PriceAdvisor(offer).Advise().Test is not null);

    private static string GetCategory(Offer offer) => offer.Variants[0].Category ?? "";
}
