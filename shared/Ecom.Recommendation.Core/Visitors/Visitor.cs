namespace Ecom.Recommendation.Visitors;

/// <summary>Creates the keys that identify a visitor (a known customer or a browser) in tables and in Redis.</summary>
internal static class Visitor
{
    public const string CustomerPrefix = "c:";

    public static string Customer(string customerId) => CustomerPrefix + customerId;

    public static string Anonymous(string anonymousId) => "a:" + anonymousId;

    public static bool IsCustomer(string visitor) => visitor.StartsWith(CustomerPrefix, StringComparison.Ordinal);

    /// <summary>Splits visitor keys into customer IDs and browser IDs.</summary>
    public static (string[] Customers, string[] Browsers) SplitIds(IReadOnlyCollection<string> visitors)
    {
        var ids = visitors.ToLookup(IsCustomer, visitor => visitor[CustomerPrefix.Length..]);
        return ([.. ids[true]], [.. ids[false]]);
    }

    /// <summary>
    /// Returns the customer's key if provided, otherwise the browser's, or null if neither is provided.
    /// </summary>
    public static string? From(string? customerId, string? anonymousId) =>
        customerId is not null ? Customer(customerId)
        : anonymousId is not null ? Anonymous(anonymousId)
        : null;

    /// <summary>Returns the key of each ID that is provided, the customer's first.</summary>
    public static IEnumerable<string> GetKeys(string? customerId, string? anonymousId) =>
        new[] { From(customerId, null), From(null, anonymousId) }.OfType<string>();
}
