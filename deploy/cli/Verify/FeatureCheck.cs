using System.Text.Json.Nodes;
using Ecom.Cli.Demo;

namespace Ecom.Cli.Verify;

/// <summary>Compares the windowed counters of the feature store and fraud with the log.</summary>
internal sealed class FeatureCheck(SystemClient client, ShopTruth truth, Comparison comparison, TimeProvider clock)
{
    private const string FeatureStore = "feature-store";
    private const int BatchSize = 250;
    private const int MaxConcurrency = 8;

    private static readonly Counter[] _customerCounters =
    [
        new("customer_views", 30, LogEventKind.View),
        new("customer_carts", 30, LogEventKind.Cart),
        new("customer_orders", 365, LogEventKind.Order),
        new("customer_spend", 365, LogEventKind.Order, IsSum: true),
        new("customer_refunds", 365, LogEventKind.Refund),
    ];

    private static readonly Counter[] _fraudCustomers =
    [
        new("customer_payments", 365, LogEventKind.Payment),
        new("customer_amount", 365, LogEventKind.Payment, IsSum: true),
    ];

    private static readonly Counter[] _cardCounters = [new("card_payments", 1, LogEventKind.Payment)];

    private static readonly Counter[] _fraudCards =
    [
        new("card_payments", 1, LogEventKind.Payment),
        new("card_payments", 30, LogEventKind.Payment),
        new("card_amount", 30, LogEventKind.Payment, IsSum: true),
    ];

    private static readonly Counter[] _deviceCounters = [new("device_payments", 1, LogEventKind.Payment)];

    public async Task CompareAsync(Selection selection, FraudPayments fraud, CancellationToken cancellation)
    {
        await CompareStoreAsync(
            Subject.Customer, selection.Customers, _customerCounters, truth.GetEvents, cancellation);
        await CompareStoreAsync(Subject.Card, selection.Cards, _cardCounters, card => truth.Cards[card], cancellation);
        await CompareStoreAsync(
            Subject.Device, selection.Devices, _deviceCounters, device => truth.Devices[device], cancellation);
        await CompareUnitsAsync(selection.Products, cancellation);
        await CompareFraudAsync(
            Subject.Customer, selection.Customers, _fraudCustomers, fraud.GetCustomerEvents, cancellation);
        await CompareFraudAsync(Subject.Card, selection.Cards, _fraudCards, fraud.GetCardEvents, cancellation);
        await CompareFraudAsync(
            Subject.Device, selection.Devices, _deviceCounters, fraud.GetDeviceEvents, cancellation);
    }

    private async Task CompareStoreAsync(
        Subject subject,
        IReadOnlyList<string> ids,
        Counter[] counters,
        Func<string, IEnumerable<LogEvent>> getEvents,
        CancellationToken cancellation)
    {
        await foreach (var (id, values) in ReadStoreAsync(subject, ids, cancellation))
        {
            var shopEvents = getEvents(id).ToArray();
            foreach (var counter in counters)
            {
                var expected = counter.Compute(shopEvents, inMonths: false, clock.GetUtcNow());
                comparison.Add(
                    FeatureStore, subject, id, counter.Feature, expected, values.GetValueOrDefault(counter.Feature));
            }
        }
    }

    private async Task CompareUnitsAsync(IReadOnlyList<string> products, CancellationToken cancellation)
    {
        await foreach (var (id, values) in ReadStoreAsync(Subject.Product, products, cancellation))
        {
            const string Feature = "product_units_30d";
            var since = Counter.Start(30, inMonths: false, clock.GetUtcNow());
            var units = truth.Products[id].Sales.Where(sale => sale.AtMs >= since).Sum(sale => sale.Bought);
            comparison.AddSales(FeatureStore, id, Feature, units, values.GetValueOrDefault(Feature));
        }
    }

    private async IAsyncEnumerable<(string Id, Dictionary<string, double?> Values)> ReadStoreAsync(
        Subject subject,
        IReadOnlyList<string> ids,
        [System.Runtime.CompilerServices.EnumeratorCancellation] CancellationToken cancellation)
    {
        var entity = subject.ToString().ToLowerInvariant();
        foreach (var chunk in ids.Chunk(BatchSize))
        {
            var body = new { entities = chunk.Select(id => new { entity, id }) };
            var responses = await client.PostAsync(FeatureStore, "/v1/features/read", body, cancellation);
            foreach (var (id, response) in chunk.Zip(responses!.AsArray()))
            {
                yield return (id, response!["features"]!.AsArray().ToDictionary(
                    feature => feature!["name"]!.GetValue<string>(), feature => Number(feature!["value"])));
            }
        }
    }

    private Task CompareFraudAsync(
        Subject subject,
        IReadOnlyList<string> ids,
        Counter[] counters,
        Func<string, IEnumerable<LogEvent>> getEvents,
        CancellationToken cancellation) => Parallel.ForEachAsync(
            ids,
            new ParallelOptions { MaxDegreeOfParallelism = MaxConcurrency, CancellationToken = cancellation },
            async (id, token) =>
            {
                var path = $"/v1/features/{subject.ToString().ToLowerInvariant()}/{Uri.EscapeDataString(id)}";
                var response = await client.GetAsync("fraud", path, token);
                var shopEvents = getEvents(id).ToArray();
                foreach (var counter in counters)
                {
                    var expected = counter.Compute(shopEvents, inMonths: true, clock.GetUtcNow());
                    comparison.Add(
                        "fraud", subject, id, counter.Feature, expected,
                        Number(response!["features"]![counter.Feature]));
                }
            });

    private static double? Number(JsonNode? value) =>
        value is JsonValue one && one.TryGetValue<double>(out var number) ? number : null;

    /// <summary>A feature that counts events or sums their amounts.</summary>
    private sealed record Counter(string Name, int Days, LogEventKind Kind, bool IsSum = false)
    {
        public string Feature => $"{Name}_{Days}d";

        public double Compute(IEnumerable<LogEvent> shopEvents, bool inMonths, DateTimeOffset now)
        {
            var since = Start(Days, inMonths, now);
            return shopEvents.Where(logEvent => logEvent.Kind == Kind && logEvent.AtMs >= since)
                .Sum(logEvent => IsSum ? logEvent.Amount : 1);
        }

        /// <summary>
        /// Returns the start of the tile in which a window begins. Tiles are an hour for a one-day window and otherwise
        /// a day, or thirty days for fraud's one-year window. The rule is repeated here to keep the check independent
        /// of the services.
        /// </summary>
        public static long Start(int days, bool inMonths, DateTimeOffset now)
        {
            var tile = days == 1 ? TimeSpan.MillisecondsPerHour
                : (inMonths && days > 60 ? 30 : 1) * TimeSpan.MillisecondsPerDay;
            return now.AddDays(-days).ToUnixTimeMilliseconds() / tile * tile;
        }
    }
}
