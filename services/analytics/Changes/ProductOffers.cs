using Ecom.Analytics.Stats;

namespace Ecom.Analytics.Changes;

/// <summary>A product's price and availability from a local time on.</summary>
internal sealed record Offer(DateTime From, long? Price, bool IsAvailable);

/// <summary>A product that sold in the compared periods.</summary>
/// <param name="Group">The id of its variant group.</param>
/// <param name="GroupName">The name of its variant group.</param>
/// <param name="Category">Its category, or the empty string.</param>
/// <param name="Sales">Its sales in the better of the two periods, which weight it within its group.</param>
/// <param name="Offers">Its versions, oldest first. The first also stands for the unknown time before it.</param>
internal sealed record ProductOffers(
    string Group, string GroupName, string Category, long Sales, IReadOnlyList<Offer> Offers)
{
    public bool IsIn(Slice slice) =>
        slice == Slice.Shop || slice == new Slice(Slice.Group, Group) || slice == new Slice(Slice.Category, Category);

    /// <summary>Returns the mean of a value over the time in which it is known, or null if it never is.</summary>
    public double? GetMean(Period period, Func<Offer, double?> getValue)
    {
        var (start, end) = (period.From.ToDateTime(default).Ticks, period.To.AddDays(1).ToDateTime(default).Ticks);
        var (sum, total) = (0.0, 0.0);
        foreach (var (index, offer) in Offers.Index())
        {
            var from = index == 0 ? start : Math.Max(start, offer.From.Ticks);
            var until = index == Offers.Count - 1 ? end : Math.Min(end, Offers[index + 1].From.Ticks);
            if (until > from && getValue(offer) is { } value)
            {
                (sum, total) = (sum + (value * (until - from)), total + (until - from));
            }
        }

        return total > 0 ? sum / total : null;
    }
}
