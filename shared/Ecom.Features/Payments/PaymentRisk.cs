namespace Ecom.Features.Payments;

/// <summary>
/// Computes the feature vector of a payment for rules and models. The same computation runs online and offline.
/// </summary>
/// <remarks>
/// State is read as of one millisecond before the payment, so an event at the same instant does not count as earlier.
/// Names that end in <c>_with_this</c> are distinct counts or means that include the payment. Money is in minor units
/// of the base currency and durations are in seconds. NaN means missing: the payment has no such entity, or there is
/// nothing to compare with.
/// </remarks>
public static partial class PaymentRisk
{
    private const string WithThis = "_with_this";

    // Features that are not columns themselves, because other columns are derived from them or supersede them.
    private static readonly HashSet<string> _intermediate =
    [
        "customer_payments_14d", "customer_amount_14d", "customer_amount_365d", "customer_log_amount_365d",
        "customer_log_amount_squares_365d", "customer_max_amount_365d", "customer_refund_amount_365d",
        "customer_order_amount_365d", "customer_failures_365d", "customer_refused_amount_1d",
        "customer_refused_amount_365d",
        "customer_devices_365d", "customer_ips_30d", "customer_countries_6h", "customer_countries_365d",
        "card_amount_30d", "card_countries_1d",
        "network_cards_1d", "network_customers_1d", "address_cards_7d", "address_customers_30d",
        "email_domain_labels_30d", "terminal_amount_30d", "terminal_frauds_30d",
    ];

    // Distinct counts that get a column including the payment. Those that are also listed above have only that column.
    private static readonly HashSet<string> _withPayment =
    [
        "card_customers_7d", "card_devices_7d", "card_countries_1d", "device_cards_1h", "device_cards_1d",
        "device_customers_1d", "device_customers_7d", "ip_cards_1h", "ip_cards_1d", "ip_customers_1d",
        "customer_cards_1d", "customer_cards_7d", "customer_devices_7d", "customer_countries_6h", "network_cards_1d",
        "network_customers_1d", "address_cards_7d", "address_customers_30d",
    ];

    private static readonly Column[] _columns =
    [
        .. PaymentColumns(), .. HabitColumns(), .. HistoryColumns(), .. CardAndTerminalColumns(),
        .. StoredColumns(), .. RatioColumns(), .. ProcessorColumns(),
    ];

    /// <summary>Reads a column of a payment.</summary>
    private delegate double ColumnReader(in Context context);

    /// <summary>The names of the features in the order of a vector.</summary>
    public static IReadOnlyList<string> Names { get; } = [.. _columns.Select(column => column.Name)];

    /// <summary>The names of the features that depend only on the payment itself.</summary>
    public static IEnumerable<string> OwnNames => PaymentColumns().Concat(ProcessorColumns()).Select(one => one.Name);

    /// <summary>Positions of the fifteen features of the Fraud-Detection-Handbook, in its order.</summary>
    /// <remarks>
    /// The handbook's counts of a customer's payments include the current payment, so they are one higher than these.
    /// </remarks>
    public static IReadOnlyList<int> Handbook { get; } =
    [
        .. new[]
        {
            "amount", "is_weekend", "is_night",
            "customer_payments_1d", "customer_mean_amount_1d_with_this",
            "customer_payments_7d", "customer_mean_amount_7d_with_this",
            "customer_payments_30d", "customer_mean_amount_30d_with_this",
            "terminal_labels_1d", "terminal_fraud_share_1d", "terminal_labels_7d", "terminal_fraud_share_7d",
            "terminal_labels_30d", "terminal_fraud_share_30d",
        }.Select(name => Array.FindIndex(_columns, column => column.Name == name)),
    ];

    /// <summary>The positions of the features that do not depend on labels, for anomaly models.</summary>
    public static IReadOnlyList<int> Unlabelled { get; } =
        [.. Enumerable.Range(0, _columns.Length).Where(at => !_columns[at].UsesLabels)];

    /// <summary>Fills in the vector of a payment.</summary>
    /// <param name="payment">The payment. Its amount is in minor units, and a missing amount counts as 0.</param>
    /// <param name="before">
    /// The states of the payment's entities before the payment, in any order. Missing states count as empty. A
    /// customer's state takes precedence over a visitor's. The states are not modified.
    /// </param>
    /// <param name="vector">Receives the values, one per feature name.</param>
    /// <param name="countries">The positions of countries. Without them, the travel features are missing.</param>
    /// <param name="zone">The time zone for nights and weekends, or null for UTC.</param>
    public static void Fill(
        ShopEvent payment,
        IReadOnlyList<EntityState> before,
        Span<double> vector,
        CountryTable? countries = null,
        TimeZoneInfo? zone = null)
    {
        ArgumentNullException.ThrowIfNull(payment);
        ArgumentNullException.ThrowIfNull(before);
        ArgumentOutOfRangeException.ThrowIfNotEqual(vector.Length, _columns.Length);
        var context = new Context(payment, before, countries, zone ?? TimeZoneInfo.Utc);
        for (var at = 0; at < vector.Length; at++)
        {
            vector[at] = _columns[at].Read(context);
        }
    }

    /// <summary>
    /// Returns the positions of the payment's own features and of the features of the given entity kinds.
    /// </summary>
    /// <param name="kinds">The entity kinds.</param>
    public static IReadOnlyList<int> GetPositions(params EntityKind[] kinds) =>
    [
        .. Enumerable.Range(0, _columns.Length)
            .Where(at => _columns[at].Kind is not { } kind || kinds.Contains(kind)),
    ];

    // The stored features, unchanged.
    private static IEnumerable<Column> StoredColumns()
    {
        foreach (var feature in Enum.GetValues<EntityKind>().Where(kind => kind != EntityKind.Visitor)
            .SelectMany(FraudFeatures.Basic.GetFeatures))
        {
            if (!_intermediate.Contains(feature.Name))
            {
                yield return new Column(feature.Name, feature.Definition.Entity, (in context) => context.Read(feature))
                {
                    UsesLabels = UsesLabels(feature),
                };
            }

            if (_withPayment.Contains(feature.Name))
            {
                yield return new Column(feature.Name + WithThis, feature.Definition.Entity,
                    (in context) => context.ReadWith(feature));
            }
        }
    }

    private static bool UsesLabels(Feature feature) => feature.Definition.Events
        .Any(kind => kind is ShopEventKind.PaymentDisputed or ShopEventKind.PaymentCleared);

    private static double Ratio(double part, double total, double otherwise) => total > 0 ? part / total : otherwise;

    private static Feature Named(EntityKind kind, string name) =>
        FraudFeatures.Basic.GetFeatures(kind).Single(feature => feature.Name == name);

    private readonly struct Context(
        ShopEvent payment, IReadOnlyList<EntityState> before, CountryTable? countries, TimeZoneInfo zone)
    {
        public ShopEvent Payment => payment;

        public double Amount { get; } = payment.Amount ?? 0;

        public DateTime At { get; } =
            TimeZoneInfo.ConvertTimeFromUtc(DateTime.UnixEpoch.AddMilliseconds(payment.AtMs), zone);

        /// <summary>
        /// Reads a feature as of before the payment. Returns its default if nothing is known, or NaN if the payment has
        /// no such entity.
        /// </summary>
        public double Read(Feature feature)
        {
            var kind = feature.Definition.Entity;
            if (!Has(kind))
            {
                return double.NaN;
            }

            var number = Find(kind) is { } state
                ? state.Number(feature, payment.AtMs - 1)
                : feature.Definition.Default;
            return number ?? double.NaN;
        }

        /// <summary>Reads a distinct count that includes the payment.</summary>
        public double ReadWith(Feature feature)
        {
            var kind = feature.Definition.Entity;
            return !Has(kind) ? double.NaN
                : (Find(kind) ?? new EntityState(FraudFeatures.Set, kind)).NumberWith(feature, payment);
        }

        /// <summary>
        /// Returns 1 if the payment's value is new to a distinct count, 0 if it is not, and NaN if the payment has no
        /// such value.
        /// </summary>
        public double IsNew(Feature feature) =>
            !Has(feature.Definition.Entity) || payment.Text(feature.Definition.Of!.Value) is null ? double.NaN
                : Find(feature.Definition.Entity)?.HasSeen(feature, payment) == true ? 0 : 1;

        /// <summary>
        /// Finds the farthest country that a distinct count has seen recently, and returns its distance and the speed
        /// needed to travel from there. Returns NaN without a table, or if a country is not in it.
        /// </summary>
        public (double Km, double KmPerHour) Travel(Feature countriesSeen, TimeSpan window)
        {
            var (maxKm, fastest) = (double.NaN, double.NaN);
            if (countries is null || payment.IpCountry is not { } here || Find(EntityKind.Customer) is not { } state)
            {
                return (maxKm, fastest);
            }

            var from = payment.AtMs - (long)window.TotalMilliseconds;
            foreach (var (there, seenMs) in state.Seen(countriesSeen, from, payment.AtMs - 1))
            {
                var km = countries.DistanceKm(there, here);
                if (!double.IsNaN(km) && !(km <= maxKm))
                {
                    (maxKm, fastest) = (km, km * TimeSpan.MillisecondsPerHour / (payment.AtMs - seenMs));
                }
            }

            return (maxKm, fastest);
        }

        private bool Has(EntityKind kind) =>
            payment.EntityId(kind) is not null
            || (kind == EntityKind.Customer && payment.EntityId(EntityKind.Visitor) is not null);

        private EntityState? Find(EntityKind kind)
        {
            EntityState? visitor = null;
            for (var at = 0; at < before.Count; at++)
            {
                var state = before[at];
                if (state.Kind == kind)
                {
                    return state;
                }

                visitor = kind == EntityKind.Customer && state.Kind == EntityKind.Visitor ? state : visitor;
            }

            return visitor;
        }
    }

    private sealed record Column(string Name, EntityKind? Kind, ColumnReader Read)
    {
        public bool UsesLabels { get; init; }
    }
}
