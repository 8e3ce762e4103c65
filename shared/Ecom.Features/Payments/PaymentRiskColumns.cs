namespace Ecom.Features.Payments;

/// <content>The columns that are worked out rather than read.</content>
public static partial class PaymentRisk
{
    private const double Day = 86_400;
    private static readonly TimeSpan _travel = TimeSpan.FromDays(1);

    // The columns derived from the payment alone.
    private static IEnumerable<Column> OfPayment()
    {
        yield return Plain("amount", (in memory) => memory.Amount);
        yield return Plain("is_weekend", (in memory) =>
            memory.At.DayOfWeek is DayOfWeek.Saturday or DayOfWeek.Sunday ? 1 : 0);
        yield return Plain("is_night", (in memory) => memory.At.Hour <= 6 ? 1 : 0);
        yield return Plain("card_country_differs_from_ip", (in memory) =>
            Differ(memory.Payment.CardCountry, memory.Payment.IpCountry)) with
        { Kind = EntityKind.Card };
        yield return Plain("billing_country_differs_from_card", (in memory) =>
            Differ(memory.Payment.BillingCountry, memory.Payment.CardCountry)) with
        { Kind = EntityKind.Card };
        yield return Plain("shipping_country_differs_from_billing", (in memory) =>
            Differ(memory.Payment.ShippingCountry, memory.Payment.BillingCountry)) with
        { Kind = EntityKind.Address };
        yield return Plain("shipping_address_differs_from_billing", (in memory) =>
            Differ(memory.Payment.ShippingAddress, memory.Payment.BillingAddress)) with
        { Kind = EntityKind.Address };
    }

    // The columns from details that the processor and the shop provide.
    private static IEnumerable<Column> OfProcessor()
    {
        Column Of(string name, Reading read) => new(name, EntityKind.Card, read);
        yield return Of("card_is_prepaid", (in memory) => Is(memory.Payment.CardFunding, "prepaid"));
        yield return Of("card_is_debit", (in memory) => Is(memory.Payment.CardFunding, "debit"));
        yield return Of("address_check_failed", (in memory) => Is(Known(memory.Payment.AddressCheck), "mismatch"));
        yield return Of("code_check_failed", (in memory) => Is(Known(memory.Payment.CodeCheck), "mismatch"));
        yield return Of("is_authenticated", (in memory) => Is(memory.Payment.Authentication, "authenticated"));
        yield return Of("gift_card_share", (in memory) => memory.Payment.GiftCards is { } cards && memory.Amount > 0
            ? Math.Min(1, cards / memory.Amount)
            : double.NaN);
        yield return Of("goods_units", (in memory) => memory.Payment.Quantity ?? double.NaN);
    }

    private static string? Known(string? check) => check == "unchecked" ? null : check;

    private static double Is(string? text, string wanted) => text is null ? double.NaN : text == wanted ? 1 : 0;

    // The columns that compare the amount with the customer's past payments.
    private static IEnumerable<Column> OfHabits()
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
        yield return OfCustomer("customer_mean_amount_365d", (in memory) =>
            Share(memory.Read(allAmount), memory.Read(all), double.NaN));
        yield return OfCustomer("amount_over_customer_mean", (in memory) =>
            Share(memory.Amount * memory.Read(all), memory.Read(allAmount), double.NaN));
        var (year, day) = (PaidIn("365d"), PaidIn("1d"));
        yield return OfCustomer("amount_over_customer_habit", (in memory) =>
            memory.Amount / UsualAmount(year(memory), day(memory)));
        yield return OfCustomer("amount_over_customer_mean_30d", (in memory) =>
            Share(memory.Amount * memory.Read(month), memory.Read(monthAmount), double.NaN));
        yield return OfCustomer("amount_over_customer_mean_before_14d", (in memory) => Share(
            memory.Amount * (memory.Read(all) - memory.Read(recent)),
            memory.Read(allAmount) - memory.Read(recentAmount),
            double.NaN));
        yield return OfCustomer("customer_mean_14d_over_mean_before", (in memory) => Share(
            Share(memory.Read(recentAmount), memory.Read(recent), double.NaN)
                * (memory.Read(all) - memory.Read(recent)),
            memory.Read(allAmount) - memory.Read(recentAmount),
            double.NaN));
        yield return OfCustomer("amount_over_customer_max", (in memory) =>
            Share(memory.Amount, memory.Read(most), double.NaN));
        yield return OfCustomer("amount_z_score", (in memory) =>
            Deviation(memory.Payment.LogAmount, memory.Read(all), memory.Read(logs), memory.Read(squares)));
    }

    // The other columns from the customer's history: refunds, new devices and locations, and travel.
    private static IEnumerable<Column> OfCustomerPast()
    {
        var allAmount = Customer("customer_amount_365d");
        var firstPayment = Customer("customer_since_first_payment_365d");
        var firstOrder = Customer("customer_since_first_order_365d");
        var refunded = Customer("customer_refund_amount_365d");
        var ordered = Customer("customer_order_amount_365d");

        // An imported history has orders without payments; older states have payments without orders.
        yield return OfCustomer("customer_refund_share_365d", (in memory) => Share(
            memory.Read(refunded), Math.Max(memory.Read(allAmount), memory.Read(ordered)), double.NaN));
        yield return OfCustomer("customer_is_new", (in memory) =>
            memory.Payment.Customer is not null
            && (memory.Read(firstPayment) >= Day || memory.Read(firstOrder) >= Day) ? 0 : 1);
        foreach (var (name, count) in new[]
        {
            ("device_is_new_to_customer", "customer_devices_365d"), ("ip_is_new_to_customer", "customer_ips_30d"),
            ("country_is_new_to_customer", "customer_countries_365d"),
        })
        {
            var seen = Customer(count);
            yield return OfCustomer(name, (in memory) => memory.IsNew(seen));
        }

        var countries = Customer("customer_countries_365d");
        yield return OfCustomer("customer_travel_km_1d", (in memory) => memory.Travel(countries, _travel).Km);
        yield return OfCustomer("customer_travel_kmh_1d", (in memory) => memory.Travel(countries, _travel).KmPerHour);
    }

    // The columns that compare the amount with those of its card and terminal.
    private static IEnumerable<Column> OfCardAndTerminal()
    {
        var cardPayments = Named(EntityKind.Card, "card_payments_30d");
        var cardAmount = Named(EntityKind.Card, "card_amount_30d");
        yield return new Column("amount_over_card_mean_30d", EntityKind.Card, (in memory) =>
            Share(memory.Amount * memory.Read(cardPayments), memory.Read(cardAmount), double.NaN));
        var terminalPayments = Named(EntityKind.Terminal, "terminal_payments_30d");
        var terminalAmount = Named(EntityKind.Terminal, "terminal_amount_30d");
        yield return new Column("amount_over_terminal_mean_30d", EntityKind.Terminal, (in memory) =>
            Share(memory.Amount * memory.Read(terminalPayments), memory.Read(terminalAmount), double.NaN));
    }

    // Returns the count and total of a window's payments that the processor did not decline.
    private static Func<Memory, (double Count, double Amount)> PaidIn(string window)
    {
        var (payments, amount) = (Customer($"customer_payments_{window}"), Customer($"customer_amount_{window}"));
        var failures = Customer($"customer_failures_{window}");
        var refused = Customer($"customer_refused_amount_{window}");
        return memory => (
            memory.Read(payments) - memory.Read(failures), memory.Read(amount) - memory.Read(refused));
    }

    // A burst of attempts is not a habit, so the last day counts only for customers without earlier payments.
    private static double UsualAmount((double Count, double Amount) year, (double Count, double Amount) day) =>
        year.Count > day.Count
            ? (year.Amount - day.Amount) / (year.Count - day.Count)
            : Share(year.Amount, year.Count, double.NaN);

    private static IEnumerable<Column> OfShares()
    {
        foreach (var window in new[] { "1d", "7d", "30d" })
        {
            var payments = Customer($"customer_payments_{window}");
            var amount = Customer($"customer_amount_{window}");
            yield return OfCustomer($"customer_mean_amount_{window}_with_this", (in memory) =>
                (memory.Read(amount) + memory.Amount) / (memory.Read(payments) + 1));
            yield return FraudShare(EntityKind.Terminal, "terminal", window);
        }

        yield return FraudShare(EntityKind.EmailDomain, "email_domain", "30d");
        var fraud = Named(EntityKind.Terminal, "terminal_since_fraud_365d");
        var cleared = Named(EntityKind.Terminal, "terminal_since_cleared_365d");
        yield return new Column("terminal_fraud_before_cleared", EntityKind.Terminal, (in memory) =>
            memory.Read(cleared) - memory.Read(fraud)) with
        { IsOfLabels = true };
    }

    private static Column FraudShare(EntityKind kind, string entity, string window)
    {
        var labels = Named(kind, $"{entity}_labels_{window}");
        var frauds = Named(kind, $"{entity}_frauds_{window}");
        return new Column($"{entity}_fraud_share_{window}", kind, (in memory) =>
            memory.Read(labels) is var known && double.IsNaN(known) ? known : Share(memory.Read(frauds), known, 0))
        {
            IsOfLabels = true,
        };
    }

    // Returns the z-score of the log amount among the customer's payments. The standard deviation is at least 0.1 in
    // log units, so a customer who always pays the same is not flagged for a penny. Returns NaN with fewer than three
    // payments.
    private static double Deviation(long? logAmount, double count, double sum, double squares)
    {
        const double Least = 100;
        if (logAmount is not { } log || !(count >= 3))
        {
            return double.NaN;
        }

        var mean = sum / count;
        var variance = (squares / count) - (mean * mean);
        return (log - mean) / Math.Max(Least, Math.Sqrt(Math.Max(0, variance)));
    }

    private static double Differ(string? one, string? other) =>
        one is null || other is null ? double.NaN : one == other ? 0 : 1;

    private static Feature Customer(string name) => Named(EntityKind.Customer, name);

    private static Column Plain(string name, Reading read) => new(name, null, read);

    private static Column OfCustomer(string name, Reading read) => new(name, EntityKind.Customer, read);
}
