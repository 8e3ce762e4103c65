namespace Ecom.Console.Customers;

/// <summary>The value of a segment, in minor units of the base currency.</summary>
internal sealed record SegmentWorth(string? Segment, int Customers, int Orders, long Spent);

/// <summary>The report on which products in a first order lead to a second order.</summary>
internal sealed record SecondOrders(int Customers, int Again, IReadOnlyList<FirstOrderProduct> Products);

/// <summary>A product in first orders, with the share of its buyers who ordered again.</summary>
internal sealed record FirstOrderProduct(
    string ProductId, string? Name, int Buyers, double Share, double OthersShare, bool IsCertain);

/// <summary>A customer's profile from the profiling service. Amounts are in minor units of the base currency.</summary>
internal sealed record CustomerFacts(
    string CustomerId,
    string? Country,
    string? Segment,
    DateTimeOffset? SegmentSince,
    int Orders,
    long Spent,
    long Refunded,
    DateTimeOffset? FirstOrderAt,
    DateTimeOffset? LastOrderAt,
    DateTimeOffset? LastSeenAt,
    long Views,
    long Carts,
    CustomerInterests? Interests = null,
    LifetimePrediction? Predictions = null,
    IReadOnlyList<Offer>? NextProducts = null);

/// <summary>A customer's interest shares by name. A negative share means dislike.</summary>
internal sealed record CustomerInterests(
    IReadOnlyDictionary<string, double> Categories,
    IReadOnlyDictionary<string, double> Brands,
    string? PriceLevel,
    double? Discounts);

/// <summary>A customer's lifetime predictions for the next year. Unknown values are null.</summary>
internal sealed record LifetimePrediction(double? ExpectedOrders, long? LifetimeValue, double? Active);

/// <summary>A product to offer.</summary>
internal sealed record Offer(string ProductId, string? Name, OfferReason Reason);

/// <summary>The reason for offering a product.</summary>
internal sealed record OfferReason(string Text);

/// <summary>
/// A group of customers with the same attribute values. Amounts are in minor units of the base currency.
/// </summary>
internal sealed record CustomerGroup(
    IReadOnlyDictionary<string, string?> Group, int Customers, int Buyers, long Orders, long Spent);

/// <summary>A customer and the revenue at risk if they stop ordering, in minor units of the base currency.</summary>
internal sealed record CustomerAtRisk(string CustomerId, double BuysWithin90Days, long AtRisk);

/// <summary>The purchase predictions for a customer.</summary>
internal sealed record CustomerOutlook(
    double BuysWithin30Days, DateOnly? NextOrder, long ExpectedSpend, IReadOnlyList<OutlookReason> Reasons);

/// <summary>A factor that makes an order more or less likely.</summary>
internal sealed record OutlookReason(string What, string Makes);
