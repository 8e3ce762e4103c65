using System.Text.Json.Nodes;
using Ecom.Cli.Demo;

namespace Ecom.Cli.Verify;

/// <summary>Compares the windowed counters of the feature store and fraud with the log.</summary>
internal sealed class RememberedFacts(SystemClient client, ShopTruth truth, Comparison comparison, TimeProvider clock)
{
    private const string FeatureStore = "feature-store";
    private const int EntitiesAtOnce = 250;
    private const int RequestsAtOnce = 8;

    private static readonly Counter[] _ofCustomers =
    [
        new("customer_views", 30, DeedKind.View),
        new("customer_carts", 30, DeedKind.Cart),
        new("customer_orders", 365, DeedKind.Order),
        new("customer_spend", 365, DeedKind.Order, IsSum: true),
        new("customer_refunds", 365, DeedKind.Refund),
    ];

    private static readonly Counter[] _fraudOfCustomers =
    [
        new("customer_payments", 365, DeedKind.Payment),
        new("customer_amount", 365, DeedKind.Payment, IsSum: true),
    ];

    private static readonly Counter[] _ofCards = [new("card_payments", 1, DeedKind.Payment)];

    private static readonly Counter[] _fraudOfCards =
    [
        new("card_payments", 1, DeedKind.Payment),
        new("card_payments", 30, DeedKind.Payment),
        new("card_amount", 30, DeedKind.Payment, IsSum: true),
    ];

    private static readonly Counter[] _ofDevices = [new("device_payments", 1, DeedKind.Payment)];

    public async Task CompareAsync(Selection asked, FraudPayments fraud, CancellationToken cancellation)
    {
        await CompareStoreAsync(Subject.Customer, asked.Customers, _ofCustomers, truth.Of, cancellation);
        await CompareStoreAsync(Subject.Card, asked.Cards, _ofCards, card => truth.Cards[card], cancellation);
        await CompareStoreAsync(
            Subject.Device, asked.Devices, _ofDevices, device => truth.Devices[device], cancellation);
        await CompareUnitsAsync(asked.Products, cancellation);
        await CompareFraudAsync(Subject.Customer, asked.Customers, _fraudOfCustomers, fraud.OfCustomer, cancellation);
        await CompareFraudAsync(Subject.Card, asked.Cards, _fraudOfCards, fraud.OfCard, cancellation);
        await CompareFraudAsync(Subject.Device, asked.Devices, _ofDevices, fraud.OfDevice, cancellation);
    }

    private async Task CompareStoreAsync(
        Subject subject,
        IReadOnlyList<string> ids,
        Counter[] counters,
        Func<string, IEnumerable<Deed>> deedsOf,
        CancellationToken cancellation)
    {
        await foreach (var (id, values) in ReadStoreAsync(subject, ids, cancellation))
        {
            var deeds = deedsOf(id).ToArray();
            foreach (var counter in counters)
            {
                var expected = counter.Of(deeds, inMonths: false, clock.GetUtcNow());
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
            var units = truth.Products[id].Sales.Where(sale => sale.AtMs >= since).Sum(sale => sale.Units);
            comparison.AddSales(FeatureStore, id, Feature, units, values.GetValueOrDefault(Feature));
        }
    }

    private async IAsyncEnumerable<(string Id, Dictionary<string, double?> Values)> ReadStoreAsync(
        Subject subject,
        IReadOnlyList<string> ids,
        [System.Runtime.CompilerServices.EnumeratorCancellation] CancellationToken cancellation)
    {
        var entity = subject.ToString().ToLowerInvariant();
        foreach (var chunk in ids.Chunk(EntitiesAtOnce))
        {
            var body = new { entities = chunk.Select(id => new { entity, id }) };
            var answers = await client.PostAsync(FeatureStore, "/v1/features/read", body, cancellation);
            foreach (var (id, answer) in chunk.Zip(answers!.AsArray()))
            {
                yield return (id, answer!["features"]!.AsArray().ToDictionary(
                    feature => feature!["name"]!.GetValue<string>(), feature => Number(feature!["value"])));
            }
        }
    }

    private Task CompareFraudAsync(
        Subject subject,
        IReadOnlyList<string> ids,
        Counter[] counters,
        Func<string, IEnumerable<Deed>> deedsOf,
        CancellationToken cancellation) => Parallel.ForEachAsync(
            ids,
            new ParallelOptions { MaxDegreeOfParallelism = RequestsAtOnce, CancellationToken = cancellation },
            async (id, token) =>
            {
                var path = $"/v1/features/{subject.ToString().ToLowerInvariant()}/{Uri.EscapeDataString(id)}";
                var answer = await client.GetAsync("fraud", path, token);
                var deeds = deedsOf(id).ToArray();
                foreach (var counter in counters)
                {
                    var expected = counter.Of(deeds, inMonths: true, clock.GetUtcNow());
                    comparison.Add(
                        "fraud", subject, id, counter.Feature, expected, Number(answer!["features"]![counter.Feature]));
                }
            });

    private static double? Number(JsonNode? value) =>
        value is JsonValue one && one.TryGetValue<double>(out var number) ? number : null;

    /// <summary>A feature that counts events or sums their amounts.</summary>
    private sealed record Counter(string Name, int Days, DeedKind Kind, bool IsSum = false)
    {
        public string Feature => $"{Name}_{Days}d";

        public double Of(IEnumerable<Deed> deeds, bool inMonths, DateTimeOffset now)
        {
            var since = Start(Days, inMonths, now);
            return deeds.Where(deed => deed.Kind == Kind && deed.AtMs >= since)
                .Sum(deed => IsSum ? deed.Amount : 1);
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
