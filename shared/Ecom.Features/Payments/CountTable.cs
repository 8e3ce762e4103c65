namespace Ecom.Features.Payments;

/// <summary>Something that payments can have in common, such as a mailbox.</summary>
/// <param name="Name">The first part of its features' names.</param>
/// <param name="Kind">The entity that holds its state.</param>
/// <param name="Phrase">The words that refer to it in a sentence.</param>
/// <param name="Windows">Its short, medium and long window.</param>
/// <param name="Counts">What is counted for it.</param>
public sealed record Identifier(
    string Name, EntityKind Kind, string Phrase, IReadOnlyList<TimeSpan> Windows, IReadOnlyList<Counted> Counts)
{
    /// <summary>Whether unrelated buyers normally share it. Its counts are then compared with the shop's.</summary>
    public bool IsWide => Kind is EntityKind.IpNetwork or EntityKind.CardRange or EntityKind.Shop;

    /// <summary>The factor by which its priors exceed those of a personal identifier.</summary>
    internal double Tolerance { get; init; } = 1;

    /// <summary>How long its payments are remembered.</summary>
    internal TimeSpan Memory => TimeSpan.FromDays(IsWide || Kind == EntityKind.Ip ? 90 : 365);

    /// <summary>Whether its stopped payments are remembered.</summary>
    internal bool HasHolds => !IsWide && Kind is not (EntityKind.Ip or EntityKind.Phone);

    internal int MaxMembers => IsWide ? 25 : 100;
}

/// <summary>Something that is counted among an identifier's payments.</summary>
/// <param name="Name">The second part of its features' names.</param>
/// <param name="One">The words after a count of 1.</param>
/// <param name="Many">The words after any other count.</param>
/// <param name="Of">The field whose distinct values are counted, or null to count payments.</param>
/// <param name="Priors">For each window, how many besides the payment's own are rare in a typical shop.</param>
/// <param name="Filter">The condition that a payment must meet to count.</param>
public sealed record Counted(
    string Name, string One, string Many, EventField? Of, IReadOnlyList<double> Priors, FieldEquals? Filter = null)
{
    /// <summary>1 if the count includes the payment that is assessed, and otherwise 0.</summary>
    public int Own => Of is not null && Filter is null ? 1 : 0;
}

/// <summary>One thing counted for one identifier, over three windows.</summary>
public sealed class CountRow
{
    internal CountRow(Identifier identifier, Counted counted)
    {
        (Identifier, Counted) = (identifier, counted);
        Definition = SignalDefinitions.Define(identifier, counted, [.. identifier.Windows]);
        UnusualName = $"{Name}_unusual";
        CountNames =
            [.. identifier.Windows.Select(one => Definition.FeatureName(one) + (counted.Own > 0 ? "_with_this" : ""))];
        Priors = [.. counted.Priors.Select(prior => prior * identifier.Tolerance)];
    }

    /// <summary>The identifier.</summary>
    public Identifier Identifier { get; }

    /// <summary>What is counted.</summary>
    public Counted Counted { get; }

    /// <summary>The start of its features' names, such as <c>mailbox_cards</c>.</summary>
    public string Name => Definition.Name;

    /// <summary>The feature that scores the most unusual of the counts.</summary>
    public string UnusualName { get; }

    /// <summary>The feature with the length of that count's window.</summary>
    public string WindowName => $"{Name}_window";

    /// <summary>The feature with the highest count that is not rare in that window.</summary>
    public string LimitName => $"{Name}_limit";

    /// <summary>The features with the counts, one per window.</summary>
    public IReadOnlyList<string> CountNames { get; }

    /// <summary>The baselines of a shop without history, one per window.</summary>
    public IReadOnlyList<double> Priors { get; }

    internal FeatureDefinition Definition { get; }
}

/// <summary>What is counted for which identifier. Definitions, features and descriptions follow from it.</summary>
public static class CountTable
{
    internal static readonly Counted Cards = new("cards", "card was used", "cards were used", EventField.Card,
        [2, 2.5, 3]);

    internal static readonly Counted Buyers = new("buyers", "buyer paid", "buyers paid", EventField.Buyer, [1.5, 2, 3]);

    internal static readonly Counted Devices = new("devices", "device was used", "devices were used", EventField.Device,
        [2, 2.5, 4]);

    internal static readonly Counted Addresses = new("addresses", "delivery address was used",
        "delivery addresses were used", EventField.Address, [2, 2.5, 4]);

    internal static readonly Counted Cardholders = new("cardholders", "billing address or bank was used",
        "billing addresses or banks were used", EventField.Cardholder, [2, 2.5, 3]);

    internal static readonly Counted Spellings = new("spellings", "spelling was used", "spellings were used",
        EventField.Email, [1.5, 1.5, 2]);

    internal static readonly Counted Purchases = new("purchases", "purchase was attempted", "purchases were attempted",
        EventField.Purchase, [3, 4, 10]);

    internal static readonly Counted Payments = new("payments", "payment was attempted", "payments were attempted",
        null, [3, 4, 6]);

    internal static readonly Counted Failures = new("failures", "payment was declined", "payments were declined",
        null, [3, 4, 6], new(EventField.Succeeded, "false"));

    internal static readonly Counted FailedChecks = new("failed_checks", "payment failed the bank's checks",
        "payments failed the bank's checks", EventField.Payment, [2.5, 3, 4], new(EventField.CheckFailed, "true"));

    internal static readonly Counted GiftPayments = new("gift_payments", "earlier payment bought gift cards",
        "earlier payments bought gift cards", null, [2, 2.5, 4], new(EventField.HasGiftCards, "true"));

    internal static readonly Counted NewBuyers = new("new_buyers", "payment came from a new buyer",
        "payments came from new buyers", null, [7, 10, 20], new(EventField.IsNewBuyer, "true"));

    private static readonly TimeSpan[] _month = [TimeSpan.FromHours(1), TimeSpan.FromDays(1), TimeSpan.FromDays(30)];
    private static readonly TimeSpan[] _week = [TimeSpan.FromHours(1), TimeSpan.FromDays(1), TimeSpan.FromDays(7)];

    // Three hours are read from hour tiles, whereas one hour would add 50 minute tiles to a busy state.
    private static readonly TimeSpan[] _day = [TimeSpan.FromMinutes(10), TimeSpan.FromHours(3), TimeSpan.FromDays(1)];

    private static readonly Counted[] _attempts = [Purchases, Failures, FailedChecks];

    private static readonly Counted[] _wide =
    [
        .. new[] { Cards, Buyers, Devices, Payments }.Select(counted => counted with { Priors = [3, 4, 6] }),
        Failures with { Priors = [2, 3, 4] }, FailedChecks,
    ];

    /// <summary>The identifiers.</summary>
    public static IReadOnlyList<Identifier> Identifiers { get; } =
    [
        new("customer", EntityKind.Customer, "with this account", _month,
            [Cards, Cardholders, Devices, Addresses, GiftPayments, .. _attempts]),
        new("card", EntityKind.Card, "with this card", _month,
            [Buyers, Devices, Addresses, GiftPayments, .. _attempts]),
        new("mailbox", EntityKind.Email, "with this mailbox", _month,
            [Cards, Cardholders, Buyers, Devices, Spellings, GiftPayments, .. _attempts]),
        new("phone", EntityKind.Phone, "with this phone number", _month, [Cards, Buyers, Devices, .. _attempts]),
        new("address", EntityKind.Address, "with this delivery address", _month, [Cards, Buyers, Devices, .. _attempts])
        {
            Tolerance = 1.25,
        },
        new("device", EntityKind.Device, "on this device", _month, [Cards, Buyers, Addresses, .. _attempts]),
        new("ip", EntityKind.Ip, "from this IP address", _week, [Cards, Buyers, Devices, .. _attempts])
        {
            Tolerance = 1.5,
        },
        new("network", EntityKind.IpNetwork, "from this network", _day,
            [.. _wide, GiftPayments with { Priors = [1.5, 1.5, 1.5] }]),
        new("card_range", EntityKind.CardRange, "in this card range", _day, _wide),
        new("shop", EntityKind.Shop, "across the shop", _day,
            [Failures with { Priors = [2, 3, 4] }, NewBuyers, GiftPayments])
        {
            Tolerance = 1.5,
        },
    ];

    /// <summary>Every pair of an identifier and something that is counted for it.</summary>
    public static IReadOnlyList<CountRow> Rows { get; } =
        [.. Identifiers.SelectMany(one => one.Counts, (identifier, counted) => new CountRow(identifier, counted))];
}
