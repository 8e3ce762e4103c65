using Ecom.Contracts.Customers;

namespace Ecom.Console.Customers;

/// <summary>A customer in a list. Amounts are in minor units of the base currency.</summary>
internal sealed record ListedCustomer(
    string CustomerId,
    string? Segment,
    string? Country,
    int Orders,
    long Spent,
    DateTimeOffset? LastOrderAt,
    double? Leaves,
    long? AtRisk,
    bool IsKnownFraud,
    DateTimeOffset? EnteredAt);

/// <summary>A customer's profile. Amounts are in minor units of the base currency.</summary>
public sealed record CustomerProfile(
    string CustomerId,
    string? Country,
    string? Region,
    string? City,
    int? BirthYear,
    string? Birthday,
    string? Gender,
    IReadOnlyDictionary<string, string> Traits,
    IReadOnlyList<Consent> Consents,
    string? Segment,
    DateTimeOffset? SegmentSince,
    string? ClusterName,
    int Orders,
    long Spent,
    long Refunded,
    long Disputed,
    bool IsKnownFraud,
    DateTimeOffset? RegisteredAt,
    DateTimeOffset? FirstOrderAt,
    DateTimeOffset? LastOrderAt,
    DateTimeOffset? LastSeenAt,
    long Views,
    long Carts,
    CustomerInterests Interests,
    IReadOnlyList<NextProduct>? NextProducts)
{
    public long NetSpent => Spent - Refunded - Disputed;
}

/// <summary>A customer's interest shares by name. A negative share means dislike.</summary>
public sealed record CustomerInterests(
    IReadOnlyDictionary<string, double> Categories,
    IReadOnlyDictionary<string, double> Brands,
    string? PriceLevel,
    string? Device);

/// <summary>The predictions for a customer. Amounts are in minor units of the base currency.</summary>
internal sealed record CustomerOutlook(
    double BuysWithin30Days,
    double BuysWithin90Days,
    DateOnly? NextOrder,
    double ExpectedOrders,
    long ExpectedSpend,
    long LifetimeValue,
    long LifetimeValueLow,
    long LifetimeValueHigh,
    long? LifetimeMargin,
    double NetShare,
    OutlookPoint[] Curve,
    OutlookReason[] Reasons);

/// <summary>The expected orders and the probability of an order within some days.</summary>
internal sealed record OutlookPoint(int Days, double Orders, double Buys);

/// <summary>A fact that makes an order "more likely" or "less likely".</summary>
internal sealed record OutlookReason(string Text, string Makes);

/// <summary>A product to offer.</summary>
public sealed record NextProduct(string ProductId, OfferReason Reason);

/// <summary>The reason for offering a product.</summary>
public sealed record OfferReason(string Text);
