namespace Ecom.Features.Payments;

/// <content>The columns that are worked out rather than read.</content>
public static partial class PaymentRisk
{
    private const double Day = 86_400;
    private static readonly TimeSpan _travel = TimeSpan.FromDays(1);

    // The columns derived from the payment alone.
    private static IEnumerable<Column> PaymentColumns()
    {
        yield return Plain("amount", (in context) => context.Amount);
        yield return Plain("is_weekend", (in context) =>
            context.At.DayOfWeek is DayOfWeek.Saturday or DayOfWeek.Sunday ? 1 : 0);
        yield return Plain("is_night", (in context) => context.At.Hour <= 6 ? 1 : 0);
        yield return Plain("card_country_differs_from_ip", (in context) =>
            Differ(context.Payment.CardCountry, context.Payment.IpCountry)) with
        { Kind = EntityKind.Card };
        yield return Plain("billing_country_differs_from_card", (in context) =>
            Differ(context.Payment.BillingCountry, context.Payment.CardCountry)) with
        { Kind = EntityKind.Card };
        yield return Plain("shipping_country_differs_from_billing", (in context) =>
            Differ(context.Payment.ShippingCountry, context.Payment.BillingCountry)) with
        { Kind = EntityKind.Address };
        yield return Plain("shipping_address_differs_from_billing", (in context) =>
            context.Payment is { NormalizedShippingAddress: { } shipping, NormalizedBillingAddress: { } billing }
                ? Differ(shipping, billing)
                : Differ(context.Payment.ShippingAddress, context.Payment.BillingAddress)) with
        { Kind = EntityKind.Address };
    }

    // The columns from details that the processor and the shop provide.
    private static IEnumerable<Column> ProcessorColumns()
    {
        Column Card(string name, ColumnReader read) => new(name, EntityKind.Card, read);
        yield return Card("card_is_prepaid", (in context) => Is(context.Payment.CardFunding, "prepaid"));
        yield return Card("card_is_debit", (in context) => Is(context.Payment.CardFunding, "debit"));
        yield return Card("address_check_failed", (in context) => Is(Known(context.Payment.AddressCheck), "mismatch"));
        yield return Card("code_check_failed", (in context) => Is(Known(context.Payment.CodeCheck), "mismatch"));
        yield return Card("is_authenticated", (in context) => Is(context.Payment.Authentication, "authenticated"));
        yield return Card("gift_card_share", (in context) =>
            context.Payment.GiftCards is { } cards && context.Amount > 0
                ? Math.Min(1, cards / context.Amount)
                : double.NaN);
        yield return Card("goods_units", (in context) => context.Payment.Quantity ?? double.NaN);
    }

    internal static string? Known(string? check) => check == "unchecked" ? null : check;

    internal static double Is(string? text, string wanted) => text is null ? double.NaN : text == wanted ? 1 : 0;

    // The columns that compare the amount with the customer's past payments.
    private static IEnumerable<Column> HabitColumns()
    {
        var recent = Customer("customer_payments_14d");
        var recentAmount = Customer("customer_amount_14d");
        var month = Customer("customer_payments_30d");
        var monthAmount = Customer("customer_amount_30d");
        var all = Customer("customer_payments_365d");
        var allAmount = Customer("customer_amount_365d");
        var most = Customer("customer_max_amount_365d");
        var logs = Customer("customer_log_amount_365d");
        var squares = Customer("customer_log_amount_squares_365d");
        yield return ForCustomer("customer_mean_amount_365d", (in context) =>
            Ratio(context.Read(allAmount), context.Read(all), double.NaN));
        yield return ForCustomer("amount_over_customer_mean", (in context) =>
            Ratio(context.Amount * context.Read(all), context.Read(allAmount), double.NaN));
        var (year, day) = (PaidIn("365d"), PaidIn("1d"));
        yield return ForCustomer("amount_over_customer_habit", (in context) =>
            Ratio(context.Amount, UsualAmount(year(context), day(context)), double.NaN));
        yield return ForCustomer("amount_over_customer_mean_30d", (in context) =>
            Ratio(context.Amount * context.Read(month), context.Read(monthAmount), double.NaN));
        yield return ForCustomer("amount_over_customer_mean_before_14d", (in context) => Ratio(
            context.Amount * (context.Read(all) - context.Read(recent)),
            context.Read(allAmount) - context.Read(recentAmount),
            double.NaN));
        yield return ForCustomer("customer_mean_14d_over_mean_before", (in context) => Ratio(
            Ratio(context.Read(recentAmount), context.Read(recent), double.NaN)
                * (context.Read(all) - context.Read(recent)),
            context.Read(allAmount) - context.Read(recentAmount),
            double.NaN));
        yield return ForCustomer("amount_over_customer_max", (in context) =>
            Ratio(context.Amount, context.Read(most), double.NaN));
        yield return ForCustomer("amount_z_score", (in context) =>
            ZScore(context.Payment.LogAmount, context.Read(all), context.Read(logs), context.Read(squares)));
    }

    // The other columns from the customer's history: refunds, new devices and locations, and travel.
    private static IEnumerable<Column> HistoryColumns()
    {
        var allAmount = Customer("customer_amount_365d");
        var firstPayment = Customer("customer_since_first_payment_365d");
        var firstOrder = Customer("customer_since_first_order_365d");
        var refunded = Customer("customer_refund_amount_365d");
        var ordered = Customer("customer_order_amount_365d");

        // An imported history has orders without payments; older states have payments without orders.
        yield return ForCustomer("customer_refund_share_365d", (in context) => Ratio(
            context.Read(refunded), Math.Max(context.Read(allAmount), context.Read(ordered)), double.NaN));
        yield return ForCustomer("customer_is_new", (in context) =>
            context.Payment.Customer is not null
            && (context.Read(firstPayment) >= Day || context.Read(firstOrder) >= Day) ? 0 : 1);
        foreach (var (name, count) in new[]
        {
            ("device_is_new_to_customer", "customer_devices_365d"), ("ip_is_new_to_customer", "customer_ips_30d"),
            ("country_is_new_to_customer", "customer_countries_365d"),
        })
        {
            var seen = Customer(count);
            yield return ForCustomer(name, (in context) => context.IsNew(seen));
        }

        var countries = Customer("customer_countries_365d");
        yield return ForCustomer("customer_travel_km_1d", (in context) => context.Travel(countries, _travel).Km);
        yield return ForCustomer(
            "customer_travel_kmh_1d", (in context) => context.Travel(countries, _travel).KmPerHour);
    }

    // The columns that compare the amount with those of its card and terminal.
    private static IEnumerable<Column> CardAndTerminalColumns()
    {
        var cardPayments = Named(EntityKind.Card, "card_payments_30d");
        var cardAmount = Named(EntityKind.Card, "card_amount_30d");
        yield return new Column("amount_over_card_mean_30d", EntityKind.Card, (in context) =>
            Ratio(context.Amount * context.Read(cardPayments), context.Read(cardAmount), double.NaN));
        var terminalPayments = Named(EntityKind.Terminal, "terminal_payments_30d");
        var terminalAmount = Named(EntityKind.Terminal, "terminal_amount_30d");
        yield return new Column("amount_over_terminal_mean_30d", EntityKind.Terminal, (in context) =>
            Ratio(context.Amount * context.Read(terminalPayments), context.Read(terminalAmount), double.NaN));
    }

    // Returns the count and total of a window's payments that the processor did not decline.
    private static Func<Context, (double Count, double Amount)> PaidIn(string window)
    {
        var (payments, amount) = (Customer($"customer_payments_{window}"), Customer($"customer_amount_{window}"));
        var failures = Customer($"customer_failures_{window}");
        var declined = Customer($"customer_refused_amount_{window}");
        return context => (
            context.Read(payments) - context.Read(failures), context.Read(amount) - context.Read(declined));
    }

    // A burst of attempts is not a habit, so the last day counts only for customers without earlier payments.
    private static double UsualAmount((double Count, double Amount) year, (double Count, double Amount) day) =>
        year.Count > day.Count
            ? (year.Amount - day.Amount) / (year.Count - day.Count)
            : Ratio(year.Amount, year.Count, double.NaN);

    private static IEnumerable<Column> RatioColumns()
    {
        foreach (var window in new[] { "1d", "7d", "30d" })
        {
            var payments = Customer($"customer_payments_{window}");
            var amount = Customer($"customer_amount_{window}");
            yield return ForCustomer($"customer_mean_amount_{window}_with_this", (in context) =>
                (context.Read(amount) + context.Amount) / (context.Read(payments) + 1));
            yield return TerminalFraudShare(window);
        }

        yield return DomainFraudShare();
        var fraud = Named(EntityKind.Terminal, "terminal_since_fraud_365d");
        var cleared = Named(EntityKind.Terminal, "terminal_since_cleared_365d");
        yield return new Column("terminal_fraud_before_cleared", EntityKind.Terminal, (in context) =>
            context.Read(cleared) - context.Read(fraud)) with
        { UsesLabels = true };
    }

    // Genuine payments get their labels months after frauds do, so the labels alone would overstate the share.
    private static Column DomainFraudShare()
    {
        var payments = Named(EntityKind.EmailDomain, "email_domain_payments_30d");
        var labels = Named(EntityKind.EmailDomain, "email_domain_labels_30d");
        var frauds = Named(EntityKind.EmailDomain, "email_domain_frauds_30d");
        return new Column("email_domain_fraud_share_30d", EntityKind.EmailDomain, (in context) =>
            context.Read(frauds) / Math.Max(1, Math.Max(context.Read(payments), context.Read(labels))))
        {
            UsesLabels = true,
        };
    }

    private static Column TerminalFraudShare(string window)
    {
        var labels = Named(EntityKind.Terminal, $"terminal_labels_{window}");
        var frauds = Named(EntityKind.Terminal, $"terminal_frauds_{window}");
        return new Column($"terminal_fraud_share_{window}", EntityKind.Terminal, (in context) =>
            context.Read(labels) is var known && double.IsNaN(known) ? known : Ratio(context.Read(frauds), known, 0))
        {
            UsesLabels = true,
        };
    }

    // Returns the z-score of the log amount among the customer's payments. The standard deviation is at least 0.1 in
    // log units, so a customer who always pays the same is not flagged for a penny. Returns NaN with fewer than three
    // payments.
    private static double ZScore(long? logAmount, double count, double sum, double squares)
    {
        const double MinDeviation = 100;
        if (logAmount is not { } log || !(count >= 3))
        {
            return double.NaN;
        }

        var mean = sum / count;
        var variance = (squares / count) - (mean * mean);
        return (log - mean) / Math.Max(MinDeviation, Math.Sqrt(Math.Max(0, variance)));
    }

    private static double Differ(string? one, string? other) =>
        one is null || other is null ? double.NaN : one == other ? 0 : 1;

    private static Feature Customer(string name) => Named(EntityKind.Customer, name);

    private static Column Plain(string name, ColumnReader read) => new(name, null, read);

    private static Column ForCustomer(string name, ColumnReader read) => new(name, EntityKind.Customer, read);
}
