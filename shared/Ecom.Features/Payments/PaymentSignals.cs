namespace Ecom.Features.Payments;

/// <summary>A feature of <see cref="PaymentSignals"/>.</summary>
/// <param name="Name">The name that rules use.</param>
/// <param name="Unit">The unit of its values.</param>
/// <param name="Text">What it measures, without a full stop.</param>
/// <param name="Identifier">The identifier that it describes, if any.</param>
/// <param name="IsDetail">Whether it is one of the numbers behind a score, or otherwise no input of models.</param>
public sealed record Signal(
    string Name, string Unit, string Text, Identifier? Identifier = null, bool IsDetail = false);

/// <summary>
/// Computes the counts of <see cref="CountTable"/>, how unusual they are, and the features of trust and known fraud.
/// The same computation runs online and offline. NaN means that the payment lacks the identifier.
/// </summary>
public static class PaymentSignals
{
    /// <summary>The feature that says whether the buyer is new.</summary>
    public const string NewBuyer = "buyer_is_new";

    /// <summary>The unit of features that are true or false.</summary>
    public const string Flag = "0 or 1";

    private const string Share = "from 0 to 1";

    private static readonly int _kinds = Enum.GetValues<EntityKind>().Length;
    private static readonly Column[] _columns =
        [.. OwnColumns(), .. BuyerColumns(), .. CountTable.Identifiers.SelectMany(TrustColumns)];

    // A count that PaymentRisk has already is not repeated.
    private static readonly (CountRow Row, bool[] IsColumn)[] _rows =
    [
        .. CountTable.Rows.Select(
            row => (row, row.CountNames.Select(name => !PaymentRisk.Names.Contains(name)).ToArray())),
    ];

    /// <summary>The features in the order of a vector.</summary>
    public static IReadOnlyList<Signal> All { get; } =
        [.. _columns.Select(column => column.Signal), .. _rows.SelectMany(one => Describe(one.Row, one.IsColumn))];

    /// <summary>The names of the features in the order of a vector.</summary>
    public static IReadOnlyList<string> Names { get; } = [.. All.Select(signal => signal.Name)];

    /// <summary>The names of the features that need no state.</summary>
    public static IEnumerable<string> OwnNames => OwnColumns().Select(column => column.Signal.Name);

    /// <summary>Fills in the vector of a payment.</summary>
    /// <param name="payment">The payment.</param>
    /// <param name="before">The states of its entities before it, one per kind. Missing states count as empty.</param>
    /// <param name="vector">Receives the values, one per feature name.</param>
    /// <param name="baselines">What is usual in the shop.</param>
    /// <param name="zone">The shop's time zone, or null for UTC.</param>
    public static void Fill(
        ShopEvent payment,
        IReadOnlyList<EntityState> before,
        Span<double> vector,
        Baselines baselines,
        TimeZoneInfo? zone = null)
    {
        ArgumentNullException.ThrowIfNull(payment);
        ArgumentNullException.ThrowIfNull(before);
        ArgumentNullException.ThrowIfNull(baselines);
        ArgumentOutOfRangeException.ThrowIfNotEqual(vector.Length, Names.Count);
        var context = new Context(payment, new IdentifierHistory?[_kinds], baselines, zone ?? TimeZoneInfo.Utc);
        foreach (var identifier in CountTable.Identifiers.Where(one => FindId(payment, one) is not null))
        {
            context.Histories[(int)identifier.Kind] = new IdentifierHistory(identifier, payment, before);
        }

        DistrustTypedDetails(context);
        var next = 0;
        foreach (var column in _columns)
        {
            vector[next++] = column.Read(context);
        }

        foreach (var (row, isColumn) in _rows)
        {
            next += FillRow(context, row, isColumn, vector[next..]);
        }
    }

    /// <summary>Returns the words for a window, such as "an hour" or "30 days".</summary>
    public static string DescribeWindow(TimeSpan window) => window switch
    {
        { Days: 1 } => "a day",
        { Days: > 1 } => $"{window.Days} days",
        { Hours: 1 } => "an hour",
        { Hours: > 1 } => $"{window.Hours} hours",
        _ => $"{window.Minutes} minutes",
    };

    // A guest's browser stands in for the account.
    internal static string? FindId(ShopEvent payment, Identifier identifier) =>
        payment.EntityId(identifier.Kind) ?? (identifier.Kind == EntityKind.Customer ? payment.Anonymous : null);

    // Anybody can type a customer's e-mail and billing address, so their past counts only beside other proof.
    private static void DistrustTypedDetails(Context context)
    {
        if (context[EntityKind.Email] is not { AgeDays: >= 1 } mailbox || IsReturning(context[EntityKind.Customer]))
        {
            return;
        }

        bool IsKnown(EntityKind kind) => mailbox.SharesBuyerWith(context[kind]);
        var isAllShipped = context.Payment is { ShippingAddress: not null, GiftCards: not > 0 };
        if (IsKnown(EntityKind.Card) || IsKnown(EntityKind.Device) || (isAllShipped && IsKnown(EntityKind.Address)))
        {
            return;
        }

        mailbox.Distrust();
        foreach (var history in context.Histories)
        {
            history?.ForgetBuyer();
        }
    }

    // Writes the values in the order of Describe, and returns their number.
    private static int FillRow(Context context, CountRow row, bool[] isColumn, Span<double> values)
    {
        var (own, next) = (context[row.Identifier.Kind], 3);
        (values[0], values[1], values[2]) = (own is null ? double.NaN : 0, double.NaN, double.NaN);
        for (var at = 0; at < isColumn.Length; at++)
        {
            var window = row.Identifier.Windows[at];
            var count = own?.Count(row.Counted, window) ?? double.NaN;
            if (isColumn[at])
            {
                values[next++] = count;
            }

            if (own is not null
                && CountScore.Compute(row, at, count, own, context.Shop, context.Baselines) is var (score, limit)
                && score > values[0])
            {
                (values[0], values[1], values[2]) = (score, window.TotalSeconds, limit);
            }
        }

        return next;
    }

    private static IEnumerable<Signal> Describe(CountRow row, bool[] isColumn)
    {
        var (identifier, what) = (row.Identifier, $"{row.Counted.Many} {row.Identifier.Phrase}");
        yield return new(row.UnusualName, "score", $"How unusual it is that so many {what} (2 is rare)", identifier);
        yield return new(row.WindowName, "seconds", $"The window in which unusually many {what}", identifier, true);
        yield return new(row.LimitName, "number", $"The count above which it is rare that {what}", identifier, true);
        foreach (var (at, window) in identifier.Windows.Index().Where(one => isColumn[one.Index]))
        {
            var text = $"How many {what} within {DescribeWindow(window)}";
            yield return new(
                row.CountNames[at], "number", row.Counted.Own > 0 ? $"{text}, with this one" : text, identifier, true);
        }
    }

    private static IEnumerable<Column> OwnColumns() =>
    [
        new(new("authentication_failed", Flag, "3-D Secure failed"),
            context => PaymentRisk.Is(context.Payment.Authentication, "failed")),
        new(new("authentication_attempted", Flag, "3-D Secure was attempted, but the bank did not take part"),
            context => PaymentRisk.Is(context.Payment.Authentication, "attempted")),
        new(new("address_check_partial", Flag, "The bank confirmed only part of the billing address"),
            context => PaymentRisk.Is(PaymentRisk.Known(context.Payment.AddressCheck), "partial")),
        new(new("is_declined", Flag, "The bank declined this payment", IsDetail: true),
            context => ToNumber(!context.Payment.Succeeded)),
        new(new("declined_as_fraud", Flag, "The bank declined this card as lost, stolen or fraud", IsDetail: true),
            context => ToNumber(context.Payment.DeclinedAsFraud)),
        new(new("provider_risk_elevated", Flag, "The payment provider rates the risk as elevated", IsDetail: true),
            context => PaymentRisk.Is(context.Payment.ProviderRisk, "elevated")),
        new(new("provider_risk_highest", Flag, "The payment provider rates the risk as highest", IsDetail: true),
            context => PaymentRisk.Is(context.Payment.ProviderRisk, "highest")),
        new(new("email_is_disposable", Flag, "The e-mail address is disposable"),
            context => ToNumber(context.Payment.EmailIsDisposable)),
        new(new("ip_is_proxy", Flag, "The IP address belongs to a proxy, VPN or hosting provider"),
            context => ToNumber(context.Payment.IpIsProxy)),
        new(new("is_guest", Flag, "The buyer is a guest"), context => ToNumber(context.Payment.Customer is null)),
        new(new("hour_of_day", "number", "The hour in the shop's time zone"), context =>
            TimeZoneInfo.ConvertTime(DateTimeOffset.FromUnixTimeMilliseconds(context.Payment.AtMs), context.Zone).Hour),

        // Before the first few payments, the median is taken to be 50 euros.
        new(new("amount_over_shop_median", "times", "The amount, divided by the shop's median amount"), context =>
            (context.Payment.Amount ?? 0) / (context.Baselines.MedianAmount ?? (2.5 * context.Payment.SmallAmount))),
    ];

    private static IEnumerable<Column> BuyerColumns() =>
    [
        new(new(NewBuyer, Flag, "The account, mailbox and card are all new to the shop"), context => ToNumber(!(
            IsReturning(context[EntityKind.Customer]) || IsReturning(context[EntityKind.Email])
            || IsReturning(context[EntityKind.Card])))),
        new(new("order_is_repeated", Flag, "This card or account was already charged for this order"), context =>
            ToNumber(context[EntityKind.Card]?.HasThisOrder == true
                || context[EntityKind.Customer]?.HasThisOrder == true)),
        new(new("shop_similar_buyers", "number", "Other new buyers who tried about this small amount", IsDetail: true),
            context => context.Shop.CountSimilar().Buyers),
        new(new("shop_similar_declines", "number", "Other new buyers who were declined for about this small amount"),
            context => context.Shop.CountSimilar().Declined),
        new(new("ip_allowed_buyers", "number", "Buyers from this IP address who were not stopped", IsDetail: true),
            context => context[EntityKind.Ip]?.AllowedBuyers ?? double.NaN),
        new(new("shop_outage", Share, "Share of returning buyers' recent payments that were declined"), context =>
            context.Shop.Identifier.Windows.Take(2).Max(window => GetOutage(context.Shop, window))),
    ];

    private static IEnumerable<Column> TrustColumns(Identifier identifier)
    {
        var (kind, phrase, days) = (identifier.Kind, identifier.Phrase, SignalDefinitions.SettledAfter.Days);
        if (kind is not (EntityKind.Customer or EntityKind.CardRange or EntityKind.Shop))
        {
            yield return Create("established_buyers", "number", $"Buyers who first paid {phrase} over {days} days ago",
                own => own.EstablishedBuyers);
        }

        if (identifier.IsWide)
        {
            yield break;
        }

        yield return Create("settled_payments", "number", $"Undisputed payments {phrase} over {days} days ago",
            own => own.Settled);
        yield return Create("fraud_declines", "number", $"Payments {phrase} declined as stolen or fraud within a week",
            own => own.Count("fraud_declines", SignalDefinitions.FraudDeclineLasts));
        yield return Create("authenticated_share", Share, $"Share of recent purchases {phrase} that passed 3-D Secure",
            own => own.GetShare("authenticated"));
        if (kind is not (EntityKind.Customer or EntityKind.Email))
        {
            yield return Create("familiar_share", Share,
                $"Share of recent purchases {phrase} by buyers with their usual device or address",
                own => own.GetShare("familiar"));
        }

        if (kind == EntityKind.Customer)
        {
            yield return new(new("customer_age_days", "days", "Days since this account was first seen", identifier),
                context => context.Payment.Customer is null ? double.NaN : RoundDays(context[kind]!.AgeDays));
        }
        else
        {
            yield return Create(
                "age_days", "days", $"Days since the first payment {phrase}", own => RoundDays(own.AgeDays));
            yield return Create(
                "known_days", "days", $"Days since this buyer first paid {phrase}", own => RoundDays(own.KnownDays));
        }

        if (kind != EntityKind.Ip)
        {
            yield return Create("known_frauds", "number", $"Known frauds {phrase}", own => own.Frauds);
            yield return Create(
                "fraud_age_days", "days", $"Days since the last fraud {phrase} became known", own => own.FraudAgeDays);
        }

        if (identifier.HasHolds)
        {
            // A model must not learn from the decisions that it made itself.
            var holds = Create("open_holds", "number", $"Recent purchases {phrase} that were stopped and not cleared",
                own => own.OpenHolds);
            yield return holds with { Signal = holds.Signal with { IsDetail = true } };
        }

        Column Create(string name, string unit, string text, Func<IdentifierHistory, double> read) => new(
            new($"{identifier.Name}_{name}", unit, text, identifier),
            context => context[kind] is { } own ? read(own) : double.NaN);
    }

    // Five imagined successes keep a single decline from looking like an outage.
    private static double GetOutage(IdentifierHistory shop, TimeSpan window) => Math.Min(
        1,
        shop.Count("returning_failures", window)
            / (Math.Max(0, shop.Count("payments", window) - shop.Count("new_buyers", window)) + 5));

    private static bool IsReturning(IdentifierHistory? history) => history is { AgeDays: >= 1, Accepted: > 0 };

    // Whole days take one or two bytes in a stored vector, and what is minutes old stays at 0.
    private static double RoundDays(double days) => Math.Floor(days);

    private static double ToNumber(bool? flag) => flag switch { true => 1, false => 0, null => double.NaN };

    private sealed record Column(Signal Signal, Func<Context, double> Read);

    private sealed record Context(
        ShopEvent Payment, IdentifierHistory?[] Histories, Baselines Baselines, TimeZoneInfo Zone)
    {
        public IdentifierHistory Shop => this[EntityKind.Shop]!;

        public IdentifierHistory? this[EntityKind kind] => Histories[(int)kind];
    }
}
