namespace Ecom.Fraud.Rings;

/// <summary>The ring that a payment belongs to, if it is large enough for its payments to share one alert.</summary>
internal sealed record Campaign
{
    public required Guid RingId { get; init; }

    /// <summary>The customers who paid within the window, including the payment's customer.</summary>
    public required IReadOnlyList<string> Customers { get; init; }

    /// <summary>Returns null if the payment is not linked to other customers or the ring is too small.</summary>
    public static Campaign? Find(RingPlan? plan, RingOptions options)
    {
        if (plan is not { RingId: { } id, IsLinked: true })
        {
            return null;
        }

        var counted = RingFeatures.GetActiveMembers(plan, options.Window);
        return counted.Count < options.MinCampaignCustomers
            ? null
            : new Campaign { RingId = id, Customers = [.. counted.Select(member => member.CustomerId)] };
    }
}
