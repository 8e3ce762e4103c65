using Ecom.Algorithms.Seasons;
using Ecom.Forecasting.Histories;

namespace Ecom.Forecasting.Seasons;

/// <summary>Decides which products are forecast: those that sold recently, and those that await their season.</summary>
internal sealed class ActiveProducts(ShopDays shop, DateOnly origin)
{
    private const int ActiveDays = 180;
    private const int MaxDormantDays = 400;

    private readonly int _days = origin.DayNumber - shop.FirstDay.DayNumber + 1;

    /// <summary>A product that has sold nothing since this day is never active.</summary>
    public DateOnly SoldSince =>
        origin.AddDays(-Math.Max(ActiveDays, _days < SeasonEvidence.MinDays ? 0 : MaxDormantDays));

    /// <summary>Returns whether a single product, or the variants of a group together, are active.</summary>
    public bool Contains(IReadOnlyList<ProductHistory> members)
    {
        var lastSale = members.Max(one => one.Sales.Days.LastOrDefault());
        return members[0].Launch is not null || lastSale >= origin.AddDays(-ActiveDays)
            || (lastSale >= SoldSince && OffSeasons.IsDormant(AddUp(members)));
    }

    private Tally[] AddUp(IReadOnlyList<ProductHistory> members)
    {
        var offered = members.SelectMany(one => one.Series.Days).ToHashSet();
        var sold = members.SelectMany(one => one.Sales.Days.Zip(one.Sales.Units))
            .ToLookup(sale => sale.First, sale => sale.Second);
        return
        [
            .. Enumerable.Range(0, _days).Select(shop.FirstDay.AddDays)
                .Select(day => new Tally(sold[day].Sum(), offered.Contains(day) ? 1 : 0)),
        ];
    }
}
