namespace Ecom.Client;

/// <summary>
/// One event in Segment's format. The names and properties that the platform reads are in docs/reference/events.md.
/// </summary>
/// <remarks>
/// The message id is generated when the event is created, so resending it, for example after a timeout, does not create
/// a duplicate.
/// </remarks>
public sealed record ShopEvent
{
    /// <summary>"track", "identify" or "page".</summary>
    public required string Type { get; init; }

    /// <summary>Name of a track event, for example "Product Viewed"; null for the other types.</summary>
    public string? Event { get; init; }

    /// <summary>An id that is unique for this client, 1–100 characters. The default is a generated id.</summary>
    public string MessageId { get; init; } = Guid.NewGuid().ToString("n");

    /// <summary>
    /// The customer id, 1–100 characters; null if anonymous. Either this or the anonymous id is required.
    /// </summary>
    public string? UserId { get; init; }

    /// <summary>The browser's id, 1–100 characters.</summary>
    public string? AnonymousId { get; init; }

    /// <summary>When it happened; null is the time of receipt.</summary>
    public DateTimeOffset? Timestamp { get; init; }

    /// <summary>The session, device and network details.</summary>
    public EventContext? Context { get; init; }

    /// <summary>
    /// The event's properties, with the standard names such as "product_id" and "price" (in major units).
    /// </summary>
    public IReadOnlyDictionary<string, object?>? Properties { get; init; }

    /// <summary>The traits of an identify event. See <see cref="CustomerTraits"/> for a typed version.</summary>
    public IReadOnlyDictionary<string, object?>? Traits { get; init; }

    /// <summary>Creates a track event.</summary>
    /// <param name="name">A standard or custom event name.</param>
    /// <param name="properties">Names and values; null values are left out.</param>
    public static ShopEvent Track(string name, params (string Name, object? Value)[] properties) =>
        new() { Type = "track", Event = name, Properties = ToValues(properties) };

    /// <summary>Creates a page view event.</summary>
    /// <param name="path">Path of the page, for example "/mugs".</param>
    public static ShopEvent Page(string path) => new() { Type = "page", Properties = ToValues([("path", path)]) };

    /// <summary>Creates an event that identifies a visitor as a customer.</summary>
    /// <param name="userId">The customer.</param>
    /// <param name="anonymousId">The browser; null if only traits are sent.</param>
    /// <param name="traits">Names and values.</param>
    public static ShopEvent Identify(
        string userId, string? anonymousId = null, params (string Name, object? Value)[] traits) =>
        new() { Type = "identify", UserId = userId, AnonymousId = anonymousId, Traits = ToValues(traits) };

    /// <summary>Creates an identify event with typed traits.</summary>
    /// <param name="userId">The customer.</param>
    /// <param name="anonymousId">The browser; null if only traits are sent.</param>
    /// <param name="traits">The traits to set. Omitted traits are left unchanged.</param>
    public static ShopEvent Identify(string userId, string? anonymousId, CustomerTraits traits)
    {
        ArgumentNullException.ThrowIfNull(traits);
        return new() { Type = "identify", UserId = userId, AnonymousId = anonymousId, Traits = traits.ToValues() };
    }

    /// <summary>Creates a Product Viewed event.</summary>
    /// <param name="productId">The product.</param>
    /// <param name="recommendationId">
    /// The id of the recommendation response that led to the view; null if there is none.
    /// </param>
    /// <param name="position">The product's position in that response, starting at 1.</param>
    public static ShopEvent ProductViewed(string productId, string? recommendationId = null, int? position = null) =>
        Track(
            "Product Viewed",
            ("product_id", productId), ("recommendation_id", recommendationId), ("position", position));

    /// <summary>Creates a Product Added event for a product added to the cart.</summary>
    /// <param name="productId">The product.</param>
    /// <param name="quantity">Units, at least 1.</param>
    public static ShopEvent ProductAdded(string productId, int quantity = 1) =>
        Track("Product Added", ("product_id", productId), ("quantity", quantity));

    /// <summary>Creates an Order Completed event.</summary>
    /// <param name="orderId">The shop's order number; it is accepted once.</param>
    /// <param name="lines">At least one line.</param>
    /// <param name="currency">ISO 4217; null is the shop's base currency.</param>
    public static ShopEvent OrderCompleted(
        string orderId, IReadOnlyList<OrderedProduct> lines, string? currency = null) =>
        Track("Order Completed", ("order_id", orderId), ("currency", currency), ("products", lines));

    /// <summary>Creates an Order Completed event whose total is the sum of lines, tax and shipping.</summary>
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

    /// <summary>Creates a Products Searched event.</summary>
    /// <param name="query">The search words.</param>
    /// <param name="results">How many results were found; null if unknown.</param>
    public static ShopEvent ProductsSearched(string query, int? results = null) =>
        Track("Products Searched", ("query", query), ("results", results));

    private static Dictionary<string, object?> ToValues((string Name, object? Value)[] values) =>
        values.Where(value => value.Value is not null).ToDictionary(value => value.Name, value => value.Value);
}
