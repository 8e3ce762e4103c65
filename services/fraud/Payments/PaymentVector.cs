using Ecom.Contracts.Payments;
using Ecom.Features;
using Ecom.Features.Payments;
using Ecom.Fraud.Rings;
using Ecom.ServiceDefaults.Tables;

namespace Ecom.Fraud.Payments;

/// <summary>The numbers that rules and models see of a payment: all of a decision's input, stored with it.</summary>
/// <remarks>
/// A missing number fits no rule. See <see cref="PaymentRisk"/> and <see cref="RingFeatures"/> for what they mean.
/// </remarks>
internal static class PaymentVector
{
    public const string AmountOverHabit = "amount_over_customer_habit";
    public const string CardCountryDiffers = "card_country_differs_from_ip";
    public const string BillingCountryDiffers = "billing_country_differs_from_card";
    public const string ShippingCountryDiffers = "shipping_country_differs_from_billing";
    public const string NewCustomer = "customer_is_new";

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
        EntityKind.Email,
    ];

    /// <summary>Every name that a vector has, in its order.</summary>
    public static IReadOnlyList<string> Names { get; } = [.. PaymentRisk.Names, .. RingFeatures.Names];

    /// <summary>The same names, as every vector that is made now shares them.</summary>
    public static VectorNames Shape { get; } = new(Names);

    /// <summary>The engine event of a payment. It depends on the payment only, not on the way it came.</summary>
    /// <remarks>Robots count here: a robot that pays is what fraud looks for.</remarks>
    public static ShopEvent EventOf(PaymentAttempted payment)
    {
        var attempt = ShopEvents.From(payment with
        {
            EventId = PaymentIds.Attempt(payment.PaymentId),
            Source = payment.Source with { IsBot = false },
        })[0];
        var small = SmallAmount * Currencies.MinorUnitsOfEuro(payment.Amount.BaseCurrency);
        return small == attempt.SmallAmount ? attempt : attempt with { SmallAmount = small };
    }

    /// <summary>The engine event of what became known of a payment: at that moment, of its entities.</summary>
    public static ShopEvent LabelOf(ShopEvent payment, bool fraud, DateTimeOffset knownAt) => payment with
    {
        Kind = fraud ? ShopEventKind.PaymentDisputed : ShopEventKind.PaymentCleared,
        Id = PaymentIds.Label(payment.Reference!, fraud),
        AtMs = knownAt.ToUnixTimeMilliseconds(),
    };

    /// <summary>The entities whose memory a payment needs.</summary>
    public static IReadOnlyList<EntityKey> EntitiesOf(ShopEvent payment) =>
    [
        .. _kinds.Select(kind => (Kind: kind, Id: payment.EntityId(kind)))
            .Where(entity => entity.Id is not null)
            .Select(entity => new EntityKey(entity.Kind, entity.Id!)),
    ];

    /// <summary>The entities that no other payment may change while one is decided.</summary>
    /// <remarks>
    /// Not those that most payments share — network, e-mail domain, terminal, shop: one would wait for the other
    /// through the whole shop. Groups that are decided at the same instant may lack one another in these counts. Nor
    /// the e-mail address, of which only frauds are counted.
    /// </remarks>
    public static IEnumerable<EntityKey> LockedOf(ShopEvent payment) => EntitiesOf(payment).Where(
        entity => entity.Kind is not (
            EntityKind.IpNetwork or EntityKind.EmailDomain or EntityKind.Terminal or EntityKind.Shop
            or EntityKind.Email));

    /// <summary>The vector of a payment.</summary>
    /// <param name="payment">The payment.</param>
    /// <param name="before">The states of its entities, without it.</param>
    /// <param name="ring">The values of <see cref="RingFeatures"/>.</param>
    /// <param name="countries">Where countries lie; null if nobody said.</param>
    /// <param name="zone">The shop's time zone; UTC if null.</param>
    public static NamedVector Of(
        ShopEvent payment,
        IReadOnlyList<EntityState> before,
        IReadOnlyList<double> ring,
        CountryTable? countries = null,
        TimeZoneInfo? zone = null)
    {
        var values = new double[Names.Count];
        PaymentRisk.Fill(payment, before, values.AsSpan(0, PaymentRisk.Names.Count), countries, zone);
        for (var place = 0; place < ring.Count; place++)
        {
            values[PaymentRisk.Names.Count + place] = ring[place];
        }

        return new NamedVector(Shape, values);
    }
}
