using Ecom.Features;

namespace Ecom.Fraud.Rings;

/// <summary>Computes the ring features of a payment for rules and models.</summary>
/// <remarks>
/// The features describe the ring after the payment, and count the customers who paid before it and within the window,
/// in event time. Among payments with the same time, as in a batch without timestamps, those assessed earlier count.
/// All values are missing if the payment has no customer or nothing that could link it to others.
/// </remarks>
internal static class RingFeatures
{
    private static readonly TimeSpan _day = TimeSpan.FromDays(1);
    private static readonly TimeSpan _week = TimeSpan.FromDays(7);

    /// <summary>The feature names, in the order returned by <see cref="Compute"/>.</summary>
    /// <remarks>
    /// They are: customers; customers who joined within a day; customers whose first payment was within a day, and
    /// within a week; devices; cards; and seconds since the first customer joined, which is missing if none had.
    /// </remarks>
    public static IReadOnlyList<string> Names { get; } =
    [
        "ring_customers_with_this", "ring_joined_1d_with_this", "ring_new_customers_1d_with_this",
        "ring_new_customers_7d_with_this", "ring_devices_with_this", "ring_cards_with_this", "ring_age",
    ];

    /// <summary>Computes the feature values.</summary>
    /// <param name="plan">The payment's changes to the rings. If null, all values are NaN.</param>
    /// <param name="window">How long a customer counts after their last payment.</param>
    public static double[] Compute(RingPlan? plan, TimeSpan window)
    {
        if (plan is null)
        {
            return [.. Names.Select(_ => double.NaN)];
        }

        var (payment, at) = (plan.Payment, plan.Payment.At);
        var counted = GetActiveMembers(plan, window);
        var joined = counted.Where(member => member.RingId is not null).Min(member => member.JoinedAt);
        var links = counted.SelectMany(member => member.Links)
            .Where(link => link.LastAt > at - window).Select(link => link.Link)
            .Concat(payment.Links).ToHashSet();
        return
        [
            counted.Count,
            plan.RingId is null ? 0 : counted.Count(member => at - (member.JoinedAt ?? at) < _day),
            counted.Count(member => at - member.FirstAt < _day),
            counted.Count(member => at - member.FirstAt < _week),
            links.Count(link => link.Kind == EntityKind.Device),
            links.Count(link => link.Kind == EntityKind.Card),
            joined <= at ? (at - joined.Value).TotalSeconds : double.NaN,
        ];
    }

    /// <summary>Returns the customers who count for the features, including the payment's customer.</summary>
    public static IReadOnlyList<RingMember> GetActiveMembers(RingPlan plan, TimeSpan window) =>
    [
        .. plan.Members.Where(member => member.CustomerId == plan.Payment.Customer
            || (member.FirstAt <= plan.Payment.At && member.LastAt > plan.Payment.At - window)),
    ];
}
