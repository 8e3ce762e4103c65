using Ecom.Features;

namespace Ecom.Fraud.Rings;

/// <summary>An in-memory equivalent of the service's ring tables, used for replays.</summary>
/// <remarks>Not thread-safe.</remarks>
internal sealed class RingMemory(RingOptions options)
{
    private readonly Dictionary<string, RingMember> _members = [];
    private readonly Dictionary<Guid, HashSet<string>> _rings = [];
    private readonly Dictionary<EntityKey, Dictionary<string, (bool Binds, DateTimeOffset At)>> _edges = [];
    private readonly Dictionary<string, HashSet<EntityKey>> _links = [];

    /// <summary>Returns the changes that a payment would make, without applying them.</summary>
    public RingPlan Plan(RingPayment payment)
    {
        var edges = payment.Links.SelectMany(link => _edges.GetValueOrDefault(link, [])
            .Where(edge => (edge.Value.At - payment.At).Duration() < options.GetWindow(link.Kind))
            .Select(edge => new RingEdge(link, edge.Key, edge.Value.Binds))).ToArray();
        var near = edges.Select(edge => edge.CustomerId).Append(payment.Customer).ToHashSet();
        foreach (var ring in near.Select(FindRingId).OfType<Guid>().ToHashSet())
        {
            near.UnionWith(_rings[ring]);
        }

        return RingPlan.Create(
            payment,
            new RingNeighbourhood(edges, [.. near.Where(_members.ContainsKey)
                .Select(customer => _members[customer] with { Links = GetLinks(customer) })]),
            options);
    }

    /// <summary>Applies a payment to the rings.</summary>
    public RingPlan Add(RingPayment payment)
    {
        var plan = Plan(payment);
        foreach (var member in plan.Members)
        {
            var isOwn = member.CustomerId == payment.Customer;
            _members[member.CustomerId] = member with
            {
                RingId = plan.RingId,
                JoinedAt = member.JoinedAt ?? (plan.RingId is null ? null : payment.At),
                FirstAt = isOwn && payment.At < member.FirstAt ? payment.At : member.FirstAt,
                LastAt = isOwn && payment.At > member.LastAt ? payment.At : member.LastAt,
            };
        }

        if (plan.RingId is { } id)
        {
            _rings[id] = [.. plan.Members.Select(member => member.CustomerId)];
        }

        foreach (var (link, binds) in payment.Links.Zip(plan.Binds))
        {
            AddEdge(link, payment, binds);
        }

        return plan;
    }

    /// <summary>Returns all sets of linked customers, each sorted by id.</summary>
    public string[][] Sets() =>
    [
        .. _members.Values.GroupBy(member => member.RingId?.ToString() ?? member.CustomerId)
            .Select(set => set.Select(member => member.CustomerId).Order(StringComparer.Ordinal).ToArray())
            .OrderBy(set => string.Join(' ', set), StringComparer.Ordinal),
    ];

    private void AddEdge(EntityKey link, RingPayment payment, bool binds)
    {
        if (!_edges.TryGetValue(link, out var edges))
        {
            _edges[link] = edges = [];
        }

        if (!_links.TryGetValue(payment.Customer, out var links))
        {
            _links[payment.Customer] = links = [];
        }

        var known = edges.GetValueOrDefault(payment.Customer);
        var stillBinds = known.Binds && known.At > payment.At - options.GetWindow(link.Kind);
        edges[payment.Customer] = (binds || stillBinds, known.At > payment.At ? known.At : payment.At);
        links.Add(link);
    }

    private Guid? FindRingId(string customer) => _members.GetValueOrDefault(customer)?.RingId;

    private (EntityKey Link, DateTimeOffset LastAt)[] GetLinks(string customer) =>
    [
        .. _links.GetValueOrDefault(customer, []).Where(link => link.Kind != EntityKind.Ip)
            .Select(link => (link, _edges[link][customer].At)),
    ];
}
