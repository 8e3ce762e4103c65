using System.Globalization;
using System.Security.Cryptography;
using System.Text.Json;
using Ecom.Contracts.Profiles;
using Ecom.Profiling.Audiences;

namespace Ecom.Profiling.Destinations.Sync;

/// <summary>What a contact has in a tool, or should have. Amounts are in major units.</summary>
internal sealed record ContactValues
{
    public static ContactValues None { get; } = new();

    public string? Segment { get; init; }

    /// <summary>The probability of an order within 30 days.</summary>
    public decimal? Buys30Days { get; init; }

    /// <summary>The probability of an order within 90 days.</summary>
    public decimal? Buys90Days { get; init; }

    /// <summary>The probability of no order within a year.</summary>
    public decimal? Churn { get; init; }

    public DateOnly? NextOrder { get; init; }

    /// <summary>The expected spend in 90 days, in major units.</summary>
    public decimal? ExpectedSpend { get; init; }

    /// <summary>The expected spend in a year, in major units.</summary>
    public decimal? LifetimeValue { get; init; }

    /// <summary>The number of products that were requested.</summary>
    public int ProductCount { get; init; }

    /// <summary>The customer's orders when the products were chosen, or null if that failed.</summary>
    public int? Orders { get; init; }

    /// <summary>A hash of the recommended products.</summary>
    public string? ProductsHash { get; init; }

    /// <summary>The properties that describe the matched products, without the empty ones.</summary>
    public Dictionary<string, string> MatchedProducts { get; init; } = [];

    /// <summary>Returns the properties of matched products, given those of each list, the last joined first.</summary>
    /// <remarks>They are named by their reason, so that a cart and a due product do not replace each other.</remarks>
    public static IEnumerable<(string Name, string? Value)> ListMatched(MatchedProduct[][] lists, int minorDigits) =>
        from reason in ProductSource.Reasons
        let products = lists.Select(list => Array.FindAll(list, product => product.Reason == reason))
            .FirstOrDefault(list => list.Length > 0, [])
        from number in Enumerable.Range(1, ProductSource.Slots)
        let product = products.ElementAtOrDefault(number - 1)
        from property in new (string Name, string? Value)[]
        {
            ("id", product?.ProductId), ("name", product?.Name), ("url", product?.Url),
            ("price", MailingProduct.Format(product?.Price, minorDigits)), ("image_url", product?.ImageUrl),
            ("quantity", product?.Quantity?.ToString(CultureInfo.InvariantCulture)),
        }
        where property.Name != "quantity" || reason == ProductSource.CartReason
        select ($"ecom_{reason}_{number}_{property.Name}", property.Value);

    /// <summary>Returns the properties of matched products that have changed, or all if that is unknown.</summary>
    public IEnumerable<(string Name, object? Value)> ListMatchedChanges(ContactValues? sent) =>
        from name in sent?.MatchedProducts.Keys.Union(MatchedProducts.Keys)
            ?? ListMatched([], minorDigits: 0).Select(property => property.Name)
        let value = MatchedProducts.GetValueOrDefault(name)
        where sent is null || value != sent.MatchedProducts.GetValueOrDefault(name)
        select (name, (object?)value);

    /// <summary>Returns a hash that ignores the recommendation id, which is new in each response.</summary>
    public static string? Hash(MailingProduct[] products) => products is [] ? null : Convert.ToHexStringLower(
        SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(products.Select(product => product with
        {
            Url = product.Url?.Replace(product.RecommendationId, "", StringComparison.Ordinal),
            RecommendationId = "",
        }))))[..16];

    public static IEnumerable<(string Name, object? Value)> ListProducts(MailingProduct[] products, int count) =>
        Enumerable.Range(1, count).SelectMany(number =>
        {
            var (product, prefix) = (products.ElementAtOrDefault(number - 1), $"ecom_product_{number}");
            return new (string, object?)[]
            {
                ($"{prefix}_id", product?.ProductId), ($"{prefix}_name", product?.Name),
                ($"{prefix}_price", product?.Price), ($"{prefix}_url", product?.Url),
                ($"{prefix}_image_url", product?.ImageUrl),
            };
        });

    public (string Name, object? Value)[] ListPredictions() =>
    [
        ("ecom_segment", Segment), ("ecom_buys_30_days", Buys30Days), ("ecom_buys_90_days", Buys90Days),
        ("ecom_churn_probability", Churn), ("ecom_next_order_date", NextOrder),
        ("ecom_expected_spend", ExpectedSpend), ("ecom_lifetime_value", LifetimeValue),
    ];

    public bool DiffersFrom(ContactValues sent)
    {
        var needsNewProducts = ProductCount != sent.ProductCount || Orders != sent.Orders;
        return needsNewProducts || PredictionsDiffer(sent) || ListMatchedChanges(sent).Any();
    }

    /// <summary>Returns whether the predictions differ by more than their drift from hour to hour.</summary>
    public bool PredictionsDiffer(ContactValues sent) =>
        Segment != sent.Segment
        || Differ(Buys30Days, sent.Buys30Days, 0.02m) || Differ(Buys90Days, sent.Buys90Days, 0.02m)
        || Differ(Churn, sent.Churn, 0.02m) || Differ(NextOrder?.DayNumber, sent.NextOrder?.DayNumber, 2)
        || AmountsDiffer(ExpectedSpend, sent.ExpectedSpend) || AmountsDiffer(LifetimeValue, sent.LifetimeValue);

    private static bool AmountsDiffer(decimal? value, decimal? sent) =>
        Differ(value, sent, Math.Max(0.5m, Math.Abs(sent ?? 0) / 20));

    private static bool Differ(decimal? value, decimal? sent, decimal tolerance) =>
        value - sent is { } difference ? Math.Abs(difference) > tolerance : value != sent;
}
