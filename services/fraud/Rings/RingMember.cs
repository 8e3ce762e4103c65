using Ecom.Features;

namespace Ecom.Fraud.Rings;

/// <summary>A customer and the ring they belong to.</summary>
internal sealed record RingMember
{
    public required string CustomerId { get; init; }

    /// <summary>Null while the customer is not linked to any other.</summary>
    public Guid? RingId { get; init; }

    /// <summary>The event time of the first payment.</summary>
    public required DateTimeOffset FirstAt { get; init; }

    /// <summary>The event time of the latest payment.</summary>
    public required DateTimeOffset LastAt { get; init; }

    /// <summary>The event time of the payment that linked the customer to others, or null if there is none.</summary>
    public DateTimeOffset? JoinedAt { get; init; }

    /// <summary>The devices and cards that the customer paid with, and when each was last used.</summary>
    public IReadOnlyList<(EntityKey Link, DateTimeOffset LastAt)> Links { get; init; } = [];
}

/// <summary>An edge between a customer and a device, card or address that they paid with.</summary>
/// <param name="Link">The device, card or address.</param>
/// <param name="CustomerId">The customer.</param>
/// <param name="Binds">
/// Whether the edge connects the customer to a ring. False if too many customers shared the link at that time.
/// </param>
internal readonly record struct RingEdge(EntityKey Link, string CustomerId, bool Binds);

/// <summary>The stored edges and members near a batch of payments that share no link or customer.</summary>
internal sealed class RingNeighbourhood
{
    private readonly ILookup<EntityKey, RingEdge> _edges;
    private readonly Dictionary<string, RingMember> _members;
    private readonly ILookup<Guid?, RingMember> _rings;

    /// <param name="edges">
    /// The edges that are valid at the payments' times. For a widely shared link, at most its limit plus one.
    /// </param>
    /// <param name="members">
    /// The payments' known customers, the customers of those edges, and all members of their rings.
    /// </param>
    public RingNeighbourhood(IEnumerable<RingEdge> edges, IEnumerable<RingMember> members)
    {
        _edges = edges.ToLookup(edge => edge.Link);
        _members = members.ToDictionary(member => member.CustomerId);
        _rings = _members.Values.ToLookup(member => member.RingId);
    }

    public IEnumerable<RingEdge> GetEdges(EntityKey link) => _edges[link];

    /// <summary>Returns null if the customer has never paid.</summary>
    public RingMember? Find(string customer) => _members.GetValueOrDefault(customer);

    /// <summary>Returns all members of a customer's ring, or only the customer if they are in no ring.</summary>
    public IReadOnlyCollection<RingMember> GetRing(RingMember member) =>
        member.RingId is null ? [member] : [.. _rings[member.RingId]];
}
