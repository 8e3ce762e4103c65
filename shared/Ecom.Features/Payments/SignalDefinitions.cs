namespace Ecom.Features.Payments;

/// <summary>Defines the state that <see cref="PaymentSignals"/> reads.</summary>
internal static class SignalDefinitions
{
    /// <summary>How many of an identifier's first buyers are remembered.</summary>
    public const int MaxFirstBuyers = 20;

    /// <summary>The age from which an undisputed payment earns trust.</summary>
    public static readonly TimeSpan SettledAfter = TimeSpan.FromDays(14);

    /// <summary>How long a stopped payment counts against the next ones.</summary>
    public static readonly TimeSpan HoldLasts = TimeSpan.FromDays(3);

    /// <summary>How long a card that was declined as stolen counts against the next payments.</summary>
    public static readonly TimeSpan FraudDeclineLasts = TimeSpan.FromDays(7);

    // Every payment reads the shop's state, so it keeps only the newest.
    private const int MaxSmallAttempts = 16;

    public static IEnumerable<FeatureDefinition> Create() =>
    [
        .. CountTable.Rows.Select(row => row.Definition),
        .. CountTable.Identifiers.SelectMany(one => one.IsWide ? DefineTraffic(one) : DefineTrust(one)),
        .. CountTable.Identifiers.Where(one => one.Kind is not (EntityKind.CardRange or EntityKind.Shop))
            .SelectMany(DefineReputation),
        .. CountTable.Identifiers.Where(one => one.HasHolds).SelectMany(DefineHolds),
    ];

    public static FeatureDefinition Define(Identifier identifier, Counted counted, params TimeSpan[] windows) =>
        Define(identifier, counted.Name, $"How many {counted.Many}.", counted.Of, windows) with
        {
            Filter = counted.Filter is null ? [] : [counted.Filter],
        };

    private static IEnumerable<FeatureDefinition> DefineTraffic(Identifier identifier)
    {
        TimeSpan[] windows = [.. identifier.Windows];
        yield return Define(identifier, CountTable.Payments, [.. windows, identifier.Memory]);
        yield return Define(identifier, "declined_cards", "Different cards declined.", EventField.Card, windows) with
        {
            Filter = [CountTable.Failures.Filter!],
        };
        yield return Define(identifier, "returning_failures", "Declines of returning buyers.", null, windows) with
        {
            Filter = [CountTable.Failures.Filter!, new(EventField.IsNewBuyer, "false")],
        };
        if (identifier.Kind == EntityKind.Shop)
        {
            yield return Define(identifier, CountTable.GiftPayments, identifier.Memory);
            var small = Define(identifier, "small_attempts", "Small payments.", EventField.SmallAttempt, windows[^1]);
            small = small with { MaxMembers = MaxSmallAttempts };
            yield return small;
            yield return small with { Name = "shop_small_declines", Filter = [CountTable.Failures.Filter!] };
        }
    }

    private static IEnumerable<FeatureDefinition> DefineTrust(Identifier identifier)
    {
        TimeSpan[] windows = [SettledAfter, identifier.Memory];
        yield return Define(identifier, CountTable.Payments, windows);
        yield return Define(identifier, CountTable.Failures, windows);
        yield return Define(identifier, "fraud_declines", "Fraud declines.", EventField.Payment, FraudDeclineLasts) with
        {
            Filter = [new(EventField.DeclinedAsFraud, "true")],
        };
        yield return Define(identifier, "blocked", "Blocked payments and card verifications.", null, windows) with
        {
            Filter = [new(EventField.IsBlocked, "true")],
        };
        yield return Define(
            identifier, "authenticated", "Authenticated purchases.", EventField.Purchase, identifier.Windows[^1]) with
        {
            Filter = [new(EventField.Authentication, "authenticated")],
        };
        if (identifier.Kind == EntityKind.Customer)
        {
            yield return Define(identifier, "orders", "Orders.", null, windows) with
            {
                Events = [ShopEventKind.OrderPlaced],
            };
        }
        else if (identifier.Kind != EntityKind.Email)
        {
            yield return Define(
                identifier, "familiar", "Purchases by regulars.", EventField.Purchase, identifier.Windows[^1]) with
            {
                Filter = [new(EventField.IsFamiliar, "true")],
            };
        }
    }

    private static IEnumerable<FeatureDefinition> DefineHolds(Identifier identifier) =>
    [
        Define(identifier, "held", "Stopped purchases.", EventField.Purchase, HoldLasts) with
        {
            Filter = [new(EventField.IsStopped, "true")],
        },
        Define(identifier, "released", "Stopped purchases that were genuine.", EventField.Purchase, HoldLasts) with
        {
            Events = [ShopEventKind.PaymentCleared],
            Filter = [new(EventField.EarnsTrust, "true")],
        },
    ];

    private static IEnumerable<FeatureDefinition> DefineReputation(Identifier identifier)
    {
        // Day tiles give the age of the last fraud, and unlike its time they can be taken back.
        var frauds = Define(identifier, "known_frauds", "Frauds that became known.", null, identifier.Memory) with
        {
            Events = [ShopEventKind.PaymentDisputed],
            Tiling = Tiling.Plain,
        };
        yield return identifier.Kind == EntityKind.Card
            ? frauds with { Entity = EntityKind.StolenCard, Windows = [Tiles.Forever] }
            : frauds;
        if (identifier.Kind != EntityKind.Customer)
        {
            yield return Define(identifier, "first_buyers", "First buyers.", EventField.Buyer, identifier.Memory) with
            {
                Aggregation = Aggregation.FirstSeen,
                Events = [ShopEventKind.PaymentAttempted, ShopEventKind.PaymentCleared],
                Filter = [new(EventField.EarnsTrust, "true")],
                MaxMembers = MaxFirstBuyers,
            };
        }
    }

    private static FeatureDefinition Define(
        Identifier identifier, string name, string description, EventField? of, params TimeSpan[] windows) =>
        FraudFeatures.Define(
            $"{identifier.Name}_{name}", identifier.Kind, [ShopEventKind.PaymentAttempted],
            of is null ? Aggregation.Count : Aggregation.Distinct, of, description, windows) with
        {
            MaxMembers = of is null ? null : identifier.MaxMembers,
        };
}
