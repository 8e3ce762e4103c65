using Ecom.Features;

namespace Ecom.Fraud.Rings;

/// <summary>An in-memory equivalent of the service's ring tables, used for replays.</summary>
/// <remarks>Not thread-safe.</remarks>
internal sealed class RingMemory(RingOptions options)
{
    private readonly Dictionary<string, RingMember> _members = [];
    private readonly Dictionary<Guid, HashSet<string>> _rings = [];
    private readonly Dictionary<EntityKey, Dictionary<string, (bool Binds, DateTimeOffset At)>> _ties = [];
    private readonly Dictionary<string, HashSet<EntityKey>> _links = [];

    /// <summary>Returns the changes that a payment would make, without applying them.</summary>
    public RingPlan Plan(RingPayment payment)
    {
        var ties = payment.Links.SelectMany(link => _ties.GetValueOrDefault(link, [])
            .Where(tie => (tie.Value.At - payment.At).Duration() < options.WindowOf(link.Kind))
            .Select(tie => new RingTie(link, tie.Key, tie.Value.Binds))).ToArray();
        var near = ties.Select(tie => tie.CustomerId).Append(payment.Customer).ToHashSet();
        foreach (var ring in near.Select(RingOf).OfType<Guid>().ToHashSet())
        {
            near.UnionWith(_rings[ring]);
        }

        return RingPlan.Of(
            payment,
            new RingSurroundings(ties, [.. near.Where(_members.ContainsKey)
                .Select(customer => _members[customer] with { Links = LinksOf(customer) })]),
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
            Tie(link, payment, binds);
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

    private void Tie(EntityKey link, RingPayment payment, bool binds)
    {
        if (!_ties.TryGetValue(link, out var ties))
        {
            _ties[link] = ties = [];
        }

        if (!_links.TryGetValue(payment.Customer, out var links))
        {
            _links[payment.Customer] = links = [];
        }

        var known = ties.GetValueOrDefault(payment.Customer);
        var holds = known.Binds && known.At > payment.At - options.WindowOf(link.Kind);
        ties[payment.Customer] = (binds || holds, known.At > payment.At ? known.At : payment.At);
        links.Add(link);
    }

    private Guid? RingOf(string customer) => _members.GetValueOrDefault(customer)?.RingId;

    private (EntityKey Link, DateTimeOffset LastAt)[] LinksOf(string customer) =>
    [
        .. _links.GetValueOrDefault(customer, []).Where(link => link.Kind != EntityKind.Ip)
            .Select(link => (link, _ties[link][customer].At)),
    ];
}
