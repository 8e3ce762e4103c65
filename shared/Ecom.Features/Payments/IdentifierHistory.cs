using System.Collections.Frozen;

namespace Ecom.Features.Payments;

/// <summary>What was known about one identifier of a payment before that payment.</summary>
internal sealed class IdentifierHistory
{
    private const double DayMs = TimeSpan.MillisecondsPerDay;

    // Even a store sees the odd fraud.
    private const double MaxFraudShare = 0.05;

    // The stored features of each identifier, by the rest of their definition's name.
    private static readonly FrozenDictionary<EntityKind, FrozenDictionary<string, Feature[]>> _stored =
        CountTable.Identifiers.ToFrozenDictionary(one => one.Kind, one => FraudFeatures.Set.GetFeatures(one.Kind)
            .Union(FraudFeatures.Set.GetFeatures(GetFraudKind(one)))
            .GroupBy(feature => feature.Definition.Name.Replace($"{one.Name}_", "", StringComparison.Ordinal))
            .ToFrozenDictionary(group => group.Key, group => group.ToArray()));

    private readonly FrozenDictionary<string, Feature[]> _features;
    private readonly ShopEvent _payment;
    private readonly EntityState? _state;

    public IdentifierHistory(Identifier identifier, ShopEvent payment, IReadOnlyList<EntityState> states)
    {
        (Identifier, _payment, _features) = (identifier, payment, _stored[identifier.Kind]);
        var isCustomer = identifier.Kind == EntityKind.Customer;
        _state = Find(states, isCustomer && payment.Customer is null ? EntityKind.Visitor : identifier.Kind);
        Payments = Count("payments", identifier.Memory);
        ReadFrauds(identifier.Kind == EntityKind.Card ? Find(states, EntityKind.StolenCard) : _state);
        if (!identifier.IsWide)
        {
            ReadSettled(isCustomer);
        }

        if (isCustomer)
        {
            AgeDays = Count("since_first_seen", identifier.Memory) / TimeSpan.SecondsPerDay;
        }

        ReadFirstBuyers();
        ReadHolds();
    }

    public Identifier Identifier { get; }

    /// <summary>All attempts that are remembered.</summary>
    public double Payments { get; }

    /// <summary>The payments that were neither declined nor blocked nor fraud.</summary>
    public double Accepted { get; private set; }

    /// <summary>The accepted payments that are old enough to earn trust.</summary>
    public double Settled { get; private set; }

    public double Frauds { get; private set; }

    public double FraudAgeDays { get; private set; } = double.NaN;

    public double AgeDays { get; private set; }

    /// <summary>For how long the payment's buyer has used the identifier.</summary>
    public double KnownDays { get; private set; }

    public double EstablishedBuyers { get; private set; }

    /// <summary>The buyers, of any age, who paid with it without being stopped.</summary>
    public double AllowedBuyers => IsReputable ? Math.Min(FirstBuyers?.Members.Count ?? 0, Accepted) : 0;

    /// <summary>Whether nothing shows that its past is that of the payment's buyer.</summary>
    public bool IsUnproven { get; private set; }

    /// <summary>The recent purchases that were stopped since one was last authenticated or found genuine.</summary>
    public double OpenHolds { get; private set; }

    /// <summary>Whether it has so few frauds that its past says what is normal for it.</summary>
    public bool IsReputable => Frauds <= MaxFraudShare * Payments;

    public bool HasThisOrder =>
        _payment.Order is not null && _state?.HasSeen(_features["purchases"][^1], _payment) == true;

    private PartialAggregate? FirstBuyers =>
        _features.GetValueOrDefault("first_buyers") is [var feature] ? _state?.PartialAt(feature.Slot) : null;

    /// <summary>Returns whether one of its buyers paid with another identifier over a day ago.</summary>
    public bool SharesBuyerWith(IdentifierHistory? other) =>
        FirstBuyers is { } own && other is { Accepted: > 0, FirstBuyers: { } theirs } && theirs.Members.Any(buyer =>
            own.Members.ContainsKey(buyer.Key) && _payment.AtMs - Aggregator.Mirror(buyer.Value) >= DayMs);

    /// <summary>Withdraws the trust that its past has earned. Its counts, holds and frauds remain.</summary>
    public void Distrust() => (IsUnproven, Accepted, Settled, AgeDays, EstablishedBuyers) = (true, 0, 0, 0, 0);

    /// <summary>Treats the payment's buyer as somebody who has not used it before.</summary>
    public void ForgetBuyer() => KnownDays = 0;

    /// <summary>Counts the shop's other new buyers who tried about this small amount, and those declined.</summary>
    public (double Buyers, double Declined) CountSimilar()
    {
        if (SmallAttempt.From(_payment) is not { } own)
        {
            return (double.NaN, double.NaN);
        }

        var (attempts, margin) = (_features["small_attempts"][0], _payment.SmallAmount / 10);
        var declines = _state?.PartialAt(_features["small_declines"][0].Slot)?.Members;
        var recent = _state?.Seen(attempts, _payment.AtMs - (long)attempts.Window.TotalMilliseconds, _payment.AtMs);
        var isDeclined = (
            from member in recent ?? []
            let other = SmallAttempt.Parse(member.Key)
            where other.Tag != own.Tag && other.IsLike(own, margin)
            group member.Key by other.Tag into buyer
            select buyer.Any(attempt => declines?.ContainsKey(attempt) == true)).ToArray();
        return (isDeclined.Length, isDeclined.Count(one => one));
    }

    /// <summary>Reads a feature without the payment. Other payments of the same instant count.</summary>
    public double Count(string name, TimeSpan window) => _state?.Number(Get(name, window), _payment.AtMs) ?? 0;

    /// <summary>Reads a count of the table.</summary>
    public double Count(Counted counted, TimeSpan window) => counted.Own == 0
        ? Count(counted.Name, window)
        : _state?.NumberWith(Get(counted.Name, window), _payment) ?? (_payment.Text(counted.Of!.Value) is null ? 0 : 1);

    /// <summary>Counts the distinct values of the long window that were last seen before it settled.</summary>
    public double CountSettled(Counted counted) => _state?.Seen(
        _features[counted.Name][0],
        _payment.AtMs - (long)Identifier.Windows[^1].TotalMilliseconds,
        _payment.AtMs - (long)SignalDefinitions.SettledAfter.TotalMilliseconds).Count() ?? 0;

    /// <summary>Returns the share of the recent purchases that a feature counts, or NaN if there are none.</summary>
    public double GetShare(string name)
    {
        if (_state is null || IsUnproven)
        {
            return double.NaN;
        }

        // Only the newest purchases are retained, so the part may reach further back than the whole.
        var part = _state.PartialAt(_features[name][0].Slot)?.Members;
        var from = _payment.AtMs - (long)Identifier.Windows[^1].TotalMilliseconds;
        return _state.Seen(_features["purchases"][0], from, _payment.AtMs)
            .Average(purchase => (double?)(part?.ContainsKey(purchase.Key) == true ? 1 : 0)) ?? double.NaN;
    }

    private static EntityKind GetFraudKind(Identifier identifier) =>
        identifier.Kind == EntityKind.Card ? EntityKind.StolenCard : identifier.Kind;

    private static EntityState? Find(IReadOnlyList<EntityState> states, EntityKind kind)
    {
        for (var at = 0; at < states.Count; at++)
        {
            if (states[at].Kind == kind)
            {
                return states[at];
            }
        }

        return null;
    }

    private Feature Get(string name, TimeSpan window)
    {
        foreach (var feature in _features[name])
        {
            if (feature.Window == window)
            {
                return feature;
            }
        }

        throw new ArgumentOutOfRangeException(nameof(window));
    }

    private void ReadSettled(bool isCustomer)
    {
        var (all, recent) = (Identifier.Memory, SignalDefinitions.SettledAfter);
        var unpaid = Count("failures", all) + Count("blocked", all);
        var recentlyUnpaid = Count("failures", recent) + Count("blocked", recent);
        var old = Payments - Count("payments", recent);

        // An imported history has orders without payments.
        var orders = isCustomer ? Count("orders", all) : 0;
        var oldOrders = isCustomer ? orders - Count("orders", recent) : 0;
        Settled = Math.Max(0, Math.Max(old, oldOrders) - Math.Max(0, unpaid - recentlyUnpaid) - Frauds);
        Accepted = Math.Max(Settled, Math.Max(Payments, orders) - unpaid - Frauds);
    }

    private void ReadFrauds(EntityState? state)
    {
        if (_features.GetValueOrDefault("known_frauds") is not [.., var feature]
            || state?.PartialAt(feature.Slot) is not { } partial)
        {
            return;
        }

        var days = PartialAggregate.Within(partial.Counts, feature.Definition, feature.Window, _payment.AtMs);
        for (var at = 0; at < days.Values.Length; at++)
        {
            if (days.Values[at] > 0)
            {
                Frauds += days.Values[at];
                FraudAgeDays = Tiles.IndexOf(TileLevel.Day, _payment.AtMs) - days.Indexes[at];
            }
        }
    }

    private void ReadHolds()
    {
        if (!Identifier.HasHolds || _state?.PartialAt(_features["held"][0].Slot) is null)
        {
            return;
        }

        var (from, to) = (_payment.AtMs - (long)SignalDefinitions.HoldLasts.TotalMilliseconds, _payment.AtMs);
        var releasedAt = _state.Seen(_features["authenticated"][0], from, to)
            .Concat(_state.Seen(_features["released"][0], from, to)).Max(one => (long?)one.Value);
        OpenHolds = _state.Seen(_features["held"][0], (releasedAt + 1) ?? from, to).Count();

        // A thief's device must not become the customer's own because the first order got through.
        KnownDays = OpenHolds > 0 && KnownDays < SignalDefinitions.SettledAfter.TotalDays ? 0 : KnownDays;
    }

    private void ReadFirstBuyers()
    {
        if (FirstBuyers is not { } partial)
        {
            return;
        }

        var (buyer, established) = (_payment.Text(EventField.Buyer), 0);
        foreach (var (member, stored) in partial.Members)
        {
            var days = Math.Max(0, (_payment.AtMs - Aggregator.Mirror(stored)) / DayMs);
            AgeDays = Math.Max(AgeDays, days);
            established += days >= SignalDefinitions.SettledAfter.TotalDays ? 1 : 0;
            KnownDays = member == buyer && Accepted > 0 && IsReputable ? days : KnownDays;
        }

        // Buyers who were only ever declined establish nothing.
        var max = Math.Min(SignalDefinitions.MaxFirstBuyers, Identifier.IsWide ? Payments : Settled);
        EstablishedBuyers = IsReputable ? Math.Min(established, max) : 0;
    }
}
