using Ecom.Fraud.Payments;

namespace Ecom.Fraud.Rings;

/// <summary>
/// The changes that a payment makes to the rings: a weighted union of the sets that its links connect.
/// </summary>
/// <remarks>
/// <para>
/// Every customer stores its ring id, so a find is one lookup. When a payment merges rings, the largest (or the oldest
/// of equal size) keeps its id and the other rings' customers are rewritten. A customer is rewritten at most log₂(n)
/// times, so n customers cost O(n log n) (Hopcroft and Ullman, "Set Merging Algorithms", 1973), and a campaign keeps
/// its id.
/// </para>
/// <para>
/// The plan depends only on the neighbourhood, not on the order of its items.
/// </para>
/// </remarks>
internal sealed record RingPlan
{
    public required RingPayment Payment { get; init; }

    /// <summary>For each link of the payment, whether it connects the customer to the ring.</summary>
    public required IReadOnlyList<bool> Binds { get; init; }

    /// <summary>The customer's ring after the payment, or null if the customer is not linked to anyone.</summary>
    public required Guid? RingId { get; init; }

    /// <summary>The rings that are merged into this one.</summary>
    public required IReadOnlyList<Guid> Absorbed { get; init; }

    /// <summary>The customers who were in no ring and join this one.</summary>
    public required IReadOnlyList<string> Joining { get; init; }

    /// <summary>All members after the payment. The payment's customer has its state from before the payment.</summary>
    public required IReadOnlyList<RingMember> Members { get; init; }

    /// <summary>Whether the payment's device, card or address links it to another customer of the ring.</summary>
    public required bool IsLinked { get; init; }

    /// <summary>Whether any customer's ring changes.</summary>
    public bool Changes => Absorbed.Count > 0 || Joining.Count > 0;

    /// <summary>The kind of change: formed, grown or merged. Null if nothing changes.</summary>
    public string? Change => Absorbed.Count > 0 ? "merged"
        : Joining.Count == 0 ? null
        : Joining.Count == Members.Count ? "formed" : "grown";

    /// <summary>Computes the plan for a payment.</summary>
    /// <param name="payment">The payment.</param>
    /// <param name="nearby">The stored edges and members near the payment.</param>
    /// <param name="options">The ring limits.</param>
    public static RingPlan Create(RingPayment payment, RingNeighbourhood nearby, RingOptions options)
    {
        var own = nearby.Find(payment.Customer)
            ?? new RingMember { CustomerId = payment.Customer, FirstAt = payment.At, LastAt = payment.At };
        var merged = new Dictionary<Set, IReadOnlyCollection<RingMember>> { [Set.For(own)] = nearby.GetRing(own) };
        var count = merged.Values.Single().Count;
        var binds = new bool[payment.Links.Count];
        var isLinked = false;
        foreach (var (index, link) in payment.Links.Index())
        {
            var others = nearby.GetEdges(link).Where(edge => edge.CustomerId != payment.Customer).ToArray();
            if (others.Length >= options.GetMaxCustomers(link.Kind))
            {
                continue;
            }

            var near = others.Where(edge => edge.Binds).Select(edge => nearby.Find(edge.CustomerId)!)
                .DistinctBy(Set.For).Where(member => !merged.ContainsKey(Set.For(member)))
                .ToDictionary(Set.For, nearby.GetRing);
            var more = near.Values.Sum(set => set.Count);
            if (more > 0 && count + more > options.MaxCustomers)
            {
                continue;
            }

            near.ToList().ForEach(set => merged.Add(set.Key, set.Value));
            count += more;
            binds[index] = true;
            isLinked |= others.Any(edge => edge.Binds);
        }

        return Create(payment, merged.Values, binds, isLinked);
    }

    private static RingPlan Create(
        RingPayment payment,
        IReadOnlyCollection<IReadOnlyCollection<RingMember>> merged,
        IReadOnlyList<bool> binds,
        bool isLinked)
    {
        var rings = merged.Where(set => set.First().RingId is not null)
            .OrderByDescending(set => set.Count)
            .ThenBy(set => set.Min(member => member.JoinedAt))
            .ThenBy(set => set.First().RingId)
            .Select(set => set.First().RingId!.Value)
            .ToArray();
        var id = rings.Length > 0 ? rings[0]
            : merged.Count > 1 ? PaymentIds.Ring(payment.PaymentId)
            : (Guid?)null;
        RingMember[] members = [.. merged.SelectMany(set => set).OrderBy(m => m.CustomerId, StringComparer.Ordinal)];
        return new RingPlan
        {
            Payment = payment,
            Binds = binds,
            RingId = id,
            Absorbed = [.. rings.Skip(1)],
            Joining = id is null
                ? []
                : [.. members.Where(member => member.RingId is null).Select(member => member.CustomerId)],
            Members = members,
            IsLinked = isLinked,
        };
    }

    // A ring, or a customer that is in none.
    private readonly record struct Set(Guid? RingId, string? Alone)
    {
        public static Set For(RingMember member) =>
            member.RingId is { } id ? new Set(id, null) : new Set(null, member.CustomerId);
    }
}
