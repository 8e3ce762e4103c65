namespace Ecom.Cli.Simulator;

/// <summary>
/// The ground truth of a simulated shop, which models are evaluated against. Events do not contain it.
/// </summary>
public sealed record ShopTruth
{
    /// <summary>Kind of each customer registered by the end, by id; fraudsters' accounts are left out.</summary>
    public required IReadOnlyDictionary<string, CustomerKind> CustomerKinds { get; init; }

    /// <summary>When each churned customer left, by id.</summary>
    public required IReadOnlyDictionary<string, DateTimeOffset> ChurnedAt { get; init; }

    /// <summary>Products planted as bought together.</summary>
    public required IReadOnlyList<PlantedPair> Pairs { get; init; }

    /// <summary>Every fraudulent payment, by payment id. A payment that is missing here is genuine.</summary>
    public required IReadOnlyDictionary<string, FraudPayment> FraudPayments { get; init; }

    /// <summary>Rings, device farms and card-testing bursts in the order of time.</summary>
    public required IReadOnlyList<FraudRing> Rings { get; init; }

    /// <summary>The homes, offices and cafés whose genuine customers share an IP address.</summary>
    public required IReadOnlyList<SharedPlace> SharedPlaces { get; init; }

    /// <summary>Promotions in the order of their start.</summary>
    public required IReadOnlyList<Promotion> Promotions { get; init; }

    /// <summary>Units ordered by genuine customers, by product and Monday (UTC); zero weeks are left out.</summary>
    public required IReadOnlyDictionary<(string ProductId, DateOnly Week), int> WeeklyDemand { get; init; }
}

/// <summary>How a customer behaves.</summary>
public enum CustomerKind
{
    /// <summary>Visits weekly, buys often and has stable preferences.</summary>
    Loyal,

    /// <summary>Visits occasionally.</summary>
    Occasional,

    /// <summary>Visits and buys mainly during promotions.</summary>
    BargainHunter,

    /// <summary>Registered within the last weeks.</summary>
    New,

    /// <summary>Was a good customer and has churned.</summary>
    Churned,
}

/// <summary>The type of a fraudulent payment.</summary>
public enum FraudKind
{
    /// <summary>A new account with a stolen card and an expensive basket.</summary>
    StolenCard,

    /// <summary>An existing customer's account used from a new device.</summary>
    AccountTakeover,

    /// <summary>Many cards tried with small amounts from one device within minutes.</summary>
    CardTesting,

    /// <summary>Several new accounts on one device within hours.</summary>
    Ring,

    /// <summary>New accounts, each on an emulated device of its own, behind one address and with few cards.</summary>
    DeviceFarm,

    /// <summary>A normal purchase that the customer later disputes.</summary>
    Friendly,

    /// <summary>Guests who try cards of one range at ordinary amounts, each on another device.</summary>
    RangeTesting,

    /// <summary>Guests who buy gift cards with stolen cards and aliases of one mailbox.</summary>
    MailboxAliases,
}

/// <summary>Two products that are often in one basket.</summary>
/// <param name="First">Product id.</param>
/// <param name="Second">Product id.</param>
public sealed record PlantedPair(string First, string Second);

/// <summary>A fraudulent payment.</summary>
/// <param name="PaymentId">The payment.</param>
/// <param name="Kind">The type of fraud.</param>
/// <param name="Ring">Id of its ring or burst; null for a single act.</param>
public sealed record FraudPayment(string PaymentId, FraudKind Kind, string? Ring);

/// <summary>A ring or farm of accounts, or a burst of card tests: one address, mostly one device.</summary>
public sealed record FraudRing
{
    /// <summary>Unique id.</summary>
    public required string Ring { get; init; }

    /// <summary>Ring, DeviceFarm or CardTesting.</summary>
    public required FraudKind Kind { get; init; }

    /// <summary>The device that all its payments share; null for a device farm.</summary>
    public required string? DeviceId { get; init; }

    /// <summary>The address that all its payments share.</summary>
    public required string Ip { get; init; }

    /// <summary>First payment, UTC.</summary>
    public required DateTimeOffset From { get; init; }

    /// <summary>Last payment, UTC.</summary>
    public required DateTimeOffset Until { get; init; }

    /// <summary>Its accounts; empty for card testing, which is anonymous.</summary>
    public required IReadOnlyList<string> Accounts { get; init; }
}

/// <summary>Genuine customers who share an IP address. In some homes they also share a device or a card.</summary>
/// <param name="Ip">The address.</param>
/// <param name="IsOffice">An office or café of up to twenty customers, who also buy elsewhere; else a home.</param>
/// <param name="Customers">The customer ids. A customer can belong to a home and to offices.</param>
public sealed record SharedPlace(string Ip, bool IsOffice, IReadOnlyList<string> Customers);

/// <summary>A temporary discount on a category.</summary>
/// <param name="Code">Coupon code that its orders carry.</param>
/// <param name="Category">The category.</param>
/// <param name="From">First day.</param>
/// <param name="Until">Last day, included.</param>
/// <param name="Discount">Share of the price that is taken off, in (0, 1).</param>
public sealed record Promotion(string Code, string Category, DateOnly From, DateOnly Until, double Discount);
