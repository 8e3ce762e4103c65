namespace Ecom.Cli.Simulator.Fashion;

/// <summary>The ground truth of the fashion shop. Days are in UTC, and amounts in pounds including tax.</summary>
public sealed record FashionTruth
{
    /// <summary>The products with their styles, by product id.</summary>
    public required IReadOnlyDictionary<string, Variant> Variants { get; init; }

    /// <summary>The markdowns and coupons, including those of the coming year.</summary>
    public required IReadOnlyList<Sale> Sales { get; init; }

    /// <summary>The visits, except those of fraudsters.</summary>
    public required IReadOnlyList<VisitTruth> Visits { get; init; }

    /// <summary>All orders as they are at the end, including cancelled and fraudulent ones.</summary>
    public required IReadOnlyList<OrderTruth> Orders { get; init; }

    /// <summary>
    /// The units that genuine customers would have ordered with unlimited stock, and those lost to stock-outs. A bundle
    /// counts as its components. Later changes to orders do not count, and days without demand are left out.
    /// </summary>
    public required IReadOnlyDictionary<(string ProductId, DateOnly Day), (int Units, int Lost)> Demand { get; init; }

    /// <summary>The opening stock and the purchase orders, including those that have not arrived.</summary>
    public required IReadOnlyList<Delivery> Deliveries { get; init; }

    /// <summary>The customers who have ordered or registered, by their last id.</summary>
    public required IReadOnlyDictionary<string, CustomerTruth> Customers { get; init; }

    /// <summary>Every fraudulent payment, by payment id.</summary>
    public required IReadOnlyDictionary<string, FraudPayment> FraudPayments { get; init; }
}

/// <summary>A markdown of a seasonal range, or a coupon for the whole shop.</summary>
/// <param name="Code">The unique name, which is also the code of a coupon.</param>
/// <param name="Season">The range that is marked down, or null for a coupon.</param>
/// <param name="From">The first day.</param>
/// <param name="Until">The last day, included.</param>
/// <param name="Discount">The share of the price that is taken off.</param>
public sealed record Sale(string Code, Season? Season, DateOnly From, DateOnly Until, decimal Discount);

/// <summary>The last step that a visit reached.</summary>
public enum FunnelStep
{
    /// <summary>The visitor left without viewing a product.</summary>
    Visit,

    /// <summary>The visitor viewed a product.</summary>
    Product,

    /// <summary>The visitor abandoned a cart.</summary>
    Cart,

    /// <summary>The visitor abandoned the checkout.</summary>
    Checkout,

    /// <summary>The visitor ordered.</summary>
    Order,
}

/// <summary>A visit.</summary>
/// <param name="SessionId">The session id of its events.</param>
/// <param name="At">Its start.</param>
/// <param name="Channel">Where the visitor came from.</param>
/// <param name="IsMobile">Whether the visitor used a phone.</param>
/// <param name="Reached">The last step.</param>
public sealed record VisitTruth(
    string SessionId, DateTimeOffset At, Channel Channel, bool IsMobile, FunnelStep Reached);

/// <summary>An order.</summary>
/// <param name="OrderId">The id.</param>
/// <param name="PaymentId">The successful payment.</param>
/// <param name="SessionId">The visit.</param>
/// <param name="CustomerId">The account id or guest id that it was placed with, or null for a passer-by.</param>
/// <param name="At">When it was placed.</param>
/// <param name="Lines">The lines of its newest version.</param>
public sealed record OrderTruth(
    string OrderId, string PaymentId, string SessionId, string? CustomerId, DateTimeOffset At,
    IReadOnlyList<LineTruth> Lines)
{
    /// <summary>When its lines were edited, if they were.</summary>
    public DateTimeOffset? EditedAt { get; init; }

    /// <summary>When it was cancelled, if it was.</summary>
    public DateTimeOffset? CancelledAt { get; init; }

    /// <summary>When the returned lines were refunded, if any were.</summary>
    public DateTimeOffset? RefundedAt { get; init; }

    /// <summary>The returned lines.</summary>
    public IReadOnlyList<LineTruth> Returned { get; init; } = [];

    /// <summary>The total of its newest version. Shipping is free.</summary>
    public decimal Total => Lines.Sum(line => line.Amount);
}

/// <summary>An order line.</summary>
/// <param name="Variant">The product.</param>
/// <param name="Quantity">The units.</param>
/// <param name="Price">The amount paid for one unit.</param>
/// <param name="ListPrice">The price of one unit before markdown and coupon.</param>
public sealed record LineTruth(Variant Variant, int Quantity, decimal Price, decimal ListPrice)
{
    /// <summary>The amount paid for the line.</summary>
    public decimal Amount => Quantity * Price;
}

/// <summary>A line of a purchase order.</summary>
/// <param name="Variant">The product.</param>
/// <param name="Quantity">The units.</param>
/// <param name="OrderedOn">The day of the order.</param>
/// <param name="ArrivesOn">The day of the delivery. The opening stock arrives on the day of its order.</param>
public sealed record Delivery(Variant Variant, int Quantity, DateOnly OrderedOn, DateOnly ArrivesOn);

/// <summary>A customer.</summary>
public sealed record CustomerTruth
{
    /// <summary>The id of the customer's orders as a guest, if there are any.</summary>
    public required string? GuestId { get; init; }

    /// <summary>When the customer opened an account, or null for a guest.</summary>
    public required DateTimeOffset? RegisteredAt { get; init; }

    /// <summary>When the customer left for good, or null if they are still active.</summary>
    public required DateTimeOffset? ChurnedAt { get; init; }

    /// <summary>The consumable that the customer buys regularly, if any.</summary>
    public required Refill? Refill { get; init; }
}

/// <summary>A regular purchase.</summary>
/// <param name="Style">The consumable.</param>
/// <param name="DueOn">The day on which the customer next comes for it, unless they have churned.</param>
public sealed record Refill(Style Style, DateOnly DueOn);
