namespace Ecom.Console.Traces;

/// <summary>Formats the business ids by which spans are indexed and searched.</summary>
internal static class References
{
    /// <summary>The reference prefix for each attribute name.</summary>
    public static IReadOnlyDictionary<string, string> Prefixes { get; } = new Dictionary<string, string>
    {
        ["ecom.order.id"] = "order:",
        ["ecom.customer.id"] = "customer:",
        ["ecom.payment.id"] = "payment:",
        ["ecom.product.id"] = "product:",
        ["ecom.event.id"] = "event:",
    };

    /// <summary>Returns the references that an id of unknown kind could have.</summary>
    public static string[] Any(string id) => [.. Prefixes.Values.Select(prefix => prefix + id)];

    public static string Order(string id) => Prefixes["ecom.order.id"] + id;

    public static string Customer(string id) => Prefixes["ecom.customer.id"] + id;
}
