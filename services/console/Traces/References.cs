namespace Ecom.Console.Traces;

/// <summary>Formats the business ids by which spans are indexed and searched.</summary>
internal static class References
{
    /// <summary>The reference prefix for each attribute name.</summary>
    public static IReadOnlyDictionary<string, string> Prefixes { get; } = new Dictionary<string, string>
    {
        ["ecom.order.id"] = "order:",
        ["ecom.customer.id"] = "customer:",
    };

    public static string Order(string id) => Prefixes["ecom.order.id"] + id;

    public static string Customer(string id) => Prefixes["ecom.customer.id"] + id;
}
