namespace Ecom.Client;

/// <summary>
/// One event in Segment's format. The names and properties that the platform reads are in docs/reference/events.md.
/// </summary>
/// <remarks>
/// The message id is made with the event: sending the same event again, after a time-out for example, counts once.
/// </remarks>
public sealed record ShopEvent
{
    /// <summary>"track", "identify" or "page".</summary>
    public required string Type { get; init; }

    /// <summary>Name of a track event, for example "Product Viewed"; null for the other types.</summary>
    public string? Event { get; init; }

    /// <summary>Unique for this client, 1–100 characters. Default: a new one.</summary>
    public string MessageId { get; init; } = Guid.NewGuid().ToString("n");

    /// <summary>Known customer, 1–100 characters; null while anonymous. One of the two ids must be there.</summary>
    public string? UserId { get; init; }

    /// <summary>The browser's id, 1–100 characters.</summary>
    public string? AnonymousId { get; init; }

    /// <summary>When it happened; null is the time of receipt.</summary>
    public DateTimeOffset? Timestamp { get; init; }

    /// <summary>Session, device, network.</summary>
    public EventContext? Context { get; init; }

    /// <summary>What happened, with the names of the vocabulary ("product_id", "price" in major units…).</summary>
    public IReadOnlyDictionary<string, object?>? Properties { get; init; }

    /// <summary>Who it is, for identify; <see cref="CustomerTraits"/> has them typed.</summary>
    public IReadOnlyDictionary<string, object?>? Traits { get; init; }

    /// <summary>An event by its name.</summary>
    /// <param name="name">A name of the vocabulary, or one of the shop's own.</param>
    /// <param name="properties">Names and values; null values are left out.</param>
    public static ShopEvent Track(string name, params (string Name, object? Value)[] properties) =>
        new() { Type = "track", Event = name, Properties = ToValues(properties) };

    /// <summary>A page was seen.</summary>
    /// <param name="path">Path of the page, for example "/mugs".</param>
    public static ShopEvent Page(string path) => new() { Type = "page", Properties = ToValues([("path", path)]) };

    /// <summary>A visitor turned out to be a customer.</summary>
    /// <param name="userId">The customer.</param>
    /// <param name="anonymousId">The browser; null if only traits are sent.</param>
    /// <param name="traits">Names and values.</param>
    public static ShopEvent Identify(
        string userId, string? anonymousId = null, params (string Name, object? Value)[] traits) =>
        new() { Type = "identify", UserId = userId, AnonymousId = anonymousId, Traits = ToValues(traits) };

    /// <summary>What the shop knows of a customer.</summary>
    /// <param name="userId">The customer.</param>
    /// <param name="anonymousId">The browser; null if only traits are sent.</param>
    /// <param name="traits">What is known; what is left out stays as it was.</param>
    public static ShopEvent Identify(string userId, string? anonymousId, CustomerTraits traits)
    {
        ArgumentNullException.ThrowIfNull(traits);
        return new() { Type = "identify", UserId = userId, AnonymousId = anonymousId, Traits = traits.ToValues() };
    }

    /// <summary>A product page was seen.</summary>
    /// <param name="productId">The product.</param>
    /// <param name="recommendationId">The recommendation answer that led here; null if none did.</param>
    /// <param name="position">Position in that answer, from 1.</param>
    public static ShopEvent ProductViewed(string productId, string? recommendationId = null, int? position = null) =>
        Track(
            "Product Viewed",
            ("product_id", productId), ("recommendation_id", recommendationId), ("position", position));

    /// <summary>A product was put into the cart.</summary>
    /// <param name="productId">The product.</param>
    /// <param name="quantity">Units, at least 1.</param>
    public static ShopEvent ProductAdded(string productId, int quantity = 1) =>
        Track("Product Added", ("product_id", productId), ("quantity", quantity));

    /// <summary>An order was placed.</summary>
    /// <param name="orderId">The shop's order number; it is accepted once.</param>
    /// <param name="lines">At least one line.</param>
    /// <param name="currency">ISO 4217; null is the shop's base currency.</param>
    public static ShopEvent OrderCompleted(
        string orderId, IReadOnlyList<OrderedProduct> lines, string? currency = null) =>
        Track("Order Completed", ("order_id", orderId), ("currency", currency), ("products", lines));

    /// <summary>An order was placed. Its total is the sum of lines, tax and shipping.</summary>
    /// <param name="orderId">The shop's order number; it is accepted once.</param>
    /// <param name="lines">At least one line.</param>
    /// <param name="currency">ISO 4217; null is the shop's base currency.</param>
    /// <param name="tax">Tax on top of the prices, in major units.</param>
    /// <param name="shipping">The shipping charge, in major units.</param>
    /// <param name="affiliation">The store or sales channel that took the order.</param>
    /// <param name="total">What the customer paid, if it is not that sum, as when prices include the tax.</param>
    public static ShopEvent OrderCompleted(
        string orderId, IReadOnlyList<OrderedProduct> lines, string? currency, decimal? tax, decimal? shipping,
        string? affiliation = null, decimal? total = null) =>
        Track(
            "Order Completed", ("order_id", orderId), ("currency", currency), ("products", lines), ("tax", tax),
            ("shipping", shipping), ("affiliation", affiliation), ("total", total));

    /// <summary>A visitor searched the shop.</summary>
    /// <param name="query">The search words.</param>
    /// <param name="results">How many results were found; null if unknown.</param>
    public static ShopEvent ProductsSearched(string query, int? results = null) =>
        Track("Products Searched", ("query", query), ("results", results));

    private static Dictionary<string, object?> ToValues((string Name, object? Value)[] values) =>
        values.Where(value => value.Value is not null).ToDictionary(value => value.Name, value => value.Value);
}
