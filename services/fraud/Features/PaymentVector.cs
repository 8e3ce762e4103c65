using Ecom.Contracts.Payments;
using Ecom.Features;
using Ecom.Features.Payments;
using Ecom.Fraud.Payments;
using Ecom.Fraud.Rings;
using Ecom.Shops.Cleaning;
using Ecom.Shops.Tables;

namespace Ecom.Fraud.Features;

/// <summary>
/// Computes the numeric features of a payment. They are the input of rules and models and are stored with the decision.
/// </summary>
/// <remarks>
/// A missing value matches no rule. See <see cref="PaymentRisk"/>, <see cref="RingFeatures"/> and
/// <see cref="PaymentSignals"/> for the definitions.
/// </remarks>
internal static class PaymentVector
{
    public const string Authenticated = "is_authenticated";

    /// <summary>The name under which rules see the model's fraud probability. It is not part of the vector.</summary>
    public const string ModelScore = "model_score";

    /// <summary>The name under which rules see the model's anomaly score. It is not part of the vector.</summary>
    public const string ModelAnomaly = "model_anomaly";

    /// <summary>The amount in euros up to which a payment counts as small.</summary>
    public const long SmallAmount = 20;

    private static readonly EntityKind[] _kinds =
    [
        EntityKind.Card, EntityKind.Device, EntityKind.Ip, EntityKind.Customer, EntityKind.Visitor,
        EntityKind.IpNetwork, EntityKind.Address, EntityKind.EmailDomain, EntityKind.Terminal, EntityKind.Shop,
        EntityKind.Email, EntityKind.Phone, EntityKind.CardRange, EntityKind.StolenCard,
    ];

    /// <summary>The names of all features, in vector order.</summary>
    public static IReadOnlyList<string> Names { get; } =
        [.. PaymentRisk.Names, .. RingFeatures.Names, .. PaymentSignals.Names];

    /// <summary>The features that models are trained on. Of the count table, they get only the scores.</summary>
    public static IReadOnlyList<string> ModelNames { get; } =
    [
        .. PaymentRisk.Names, .. RingFeatures.Names,
        .. PaymentSignals.All.Where(signal => !signal.IsDetail).Select(signal => signal.Name),
    ];

    /// <summary>The name list shared by all newly computed vectors.</summary>
    public static VectorNames Shape { get; } = new(Names);

    /// <summary>The features that need no Redis: those of the payment itself, and those of its ring.</summary>
    public static IReadOnlySet<string> KnownWithoutHistory { get; } =
        PaymentRisk.OwnNames.Concat(RingFeatures.Names).Concat(PaymentSignals.OwnNames).ToHashSet();

    /// <summary>
    /// Converts a payment to a feature engine event. The result does not depend on how the payment arrived.
    /// </summary>
    /// <remarks>Bots are not filtered out, because payments by bots are relevant to fraud detection.</remarks>
    public static ShopEvent ToEvent(PaymentAttempted payment)
    {
        var attempt = ShopEvents.From(payment with
        {
            EventId = PaymentIds.Attempt(payment.PaymentId),
            CustomerId = payment.IsGuest ? null : payment.CustomerId,
            Source = payment.Source with { IsBot = false },
        })[0];

        // The feature store neither uses nor stores these.
        return attempt with
        {
            SmallAmount = SmallAmount * Currencies.MinorUnitsPerEuro(payment.Amount.BaseCurrency),
            Order = payment.OrderId,
            Mailbox = payment.MailboxHash,
            Phone = payment.PhoneHash,
            NormalizedBillingAddress = payment.NormalizedBillingAddressHash,
            NormalizedShippingAddress = payment.NormalizedShippingAddressHash,
            EmailIsDisposable = payment.EmailIsDisposable,
            IpIsProxy = payment.IpIsProxy,
            ProviderRisk = payment.ProviderRisk,
            DeclinedAsFraud = payment.DeclineCode is { } code ? PaymentChecks.IsFraudDecline(code) : null,
        };
    }

    /// <summary>Returns the event of a stored payment as it is counted.</summary>
    public static ShopEvent ToCounted(PaymentRow row) => Excuse(ToEvent(row.ToPayment()), row.OwnCard) with
    {
        IsNewBuyer = row.NewBuyer,
        IsFamiliar = row.Familiar,
        IsBlocked = row.Blocked,
        IsStopped = row.Stopped,
    };

    /// <summary>Returns the event of a payment as it is counted, with what its assessment found.</summary>
    public static ShopEvent ToCounted(
        ShopEvent attempt, IReadOnlyDictionary<string, double?> vector, bool isBlocked, bool isStopped) =>
        Excuse(attempt, IsOwnCard(vector)) with
        {
            IsNewBuyer = IsNewBuyer(vector),
            IsFamiliar = IsFamiliar(vector),
            IsBlocked = isBlocked,
            IsStopped = isStopped,
        };

    /// <summary>Returns whether the buyer had used the device or the address two or more days before.</summary>
    public static bool IsFamiliar(IReadOnlyDictionary<string, double?> vector) =>
        vector.GetValueOrDefault("device_known_days") >= 2 || vector.GetValueOrDefault("address_known_days") >= 2;

    /// <summary>Returns whether the buyer had used the card two or more days before.</summary>
    public static bool IsOwnCard(IReadOnlyDictionary<string, double?> vector) =>
        vector.GetValueOrDefault("card_known_days") >= 2;

    /// <summary>Returns whether the buyer was new, or null if the history was unavailable.</summary>
    public static bool? IsNewBuyer(IReadOnlyDictionary<string, double?> vector) =>
        vector.GetValueOrDefault(PaymentSignals.NewBuyer) is { } isNew ? isNew > 0 : null;

    /// <summary>
    /// Returns the feature engine event for a label, with the payment's entities and the time at which the label became
    /// known.
    /// </summary>
    public static ShopEvent ToLabelEvent(ShopEvent payment, bool fraud, DateTimeOffset knownAt) => payment with
    {
        Kind = fraud ? ShopEventKind.PaymentDisputed : ShopEventKind.PaymentCleared,
        Id = PaymentIds.Label(payment.Reference!, fraud),
        AtMs = knownAt.ToUnixTimeMilliseconds(),
    };

    /// <summary>Returns the entities whose state is needed to assess a payment.</summary>
    /// <remarks>Payments that were stored without normalised hashes are counted under their exact ones.</remarks>
    public static IReadOnlyList<EntityKey> GetEntities(ShopEvent payment)
    {
        var entities = new List<EntityKey>(_kinds.Length);
        foreach (var kind in _kinds)
        {
            Add(kind, payment.EntityId(kind));
        }

        Add(EntityKind.Email, payment.Email);
        Add(EntityKind.Address, payment.ShippingAddress ?? payment.BillingAddress);
        return entities;

        void Add(EntityKind kind, string? id)
        {
            if (id is not null && !entities.Contains(new EntityKey(kind, id)))
            {
                entities.Add(new EntityKey(kind, id));
            }
        }
    }

    /// <summary>Returns the entities that no other payment may change while this one is assessed.</summary>
    /// <remarks>
    /// Entities that most payments share (network, card range, e-mail domain, terminal and shop) are not locked,
    /// because that would serialize the whole shop. Concurrent batches may therefore miss each other in these counts.
    /// </remarks>
    public static IEnumerable<EntityKey> GetLockKeys(ShopEvent payment) => GetEntities(payment).Where(
        entity => entity.Kind is not (
            EntityKind.IpNetwork or EntityKind.EmailDomain or EntityKind.Terminal or EntityKind.Shop
            or EntityKind.CardRange or EntityKind.StolenCard));

    /// <summary>Computes the vector of a payment.</summary>
    /// <param name="payment">The payment.</param>
    /// <param name="before">The states of its entities before the payment.</param>
    /// <param name="ring">The values of <see cref="RingFeatures"/>.</param>
    /// <param name="countries">The coordinates of countries, or null if none are configured.</param>
    /// <param name="zone">The shop's time zone, or null for UTC.</param>
    /// <param name="baselines">What is usual in the shop, or null for a shop without history.</param>
    public static NamedVector Compute(
        ShopEvent payment,
        IReadOnlyList<EntityState> before,
        IReadOnlyList<double> ring,
        CountryTable? countries = null,
        TimeZoneInfo? zone = null,
        Baselines? baselines = null)
    {
        before = MergeSpellings(before);
        var values = new double[Names.Count];
        PaymentRisk.Fill(payment, before, values.AsSpan(0, PaymentRisk.Names.Count), countries, zone);
        for (var index = 0; index < ring.Count; index++)
        {
            values[PaymentRisk.Names.Count + index] = ring[index];
        }

        PaymentSignals.Fill(
            payment, before, values.AsSpan(^PaymentSignals.Names.Count), baselines ?? Baselines.Prior, zone);
        return new NamedVector(Shape, values);
    }

    /// <summary>Joins the states of a normalised and an exact hash. A payment is counted under only one.</summary>
    public static List<EntityState> MergeSpellings(IReadOnlyList<EntityState> states)
    {
        var merged = new List<EntityState>(states.Count);
        foreach (var state in states)
        {
            var at = merged.FindIndex(other => other.Kind == state.Kind);
            if (at < 0)
            {
                merged.Add(state);
            }
            else if (state.NewestAt is not null)
            {
                var both = new EntityState(state.Set, state.Kind);
                both.Merge(merged[at]);
                both.Merge(state);
                merged[at] = both;
            }
        }

        return merged;
    }

    // A buyer whose own card is reported as lost or stolen is the victim, so the decline does not count as fraud.
    private static ShopEvent Excuse(ShopEvent attempt, bool? isOwnCard) =>
        isOwnCard == true ? attempt with { DeclinedAsFraud = null } : attempt;
}
