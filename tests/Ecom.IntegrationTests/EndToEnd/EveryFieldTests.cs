using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Ecom.Analytics;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Orders;
using Ecom.Contracts.Payments;
using Ecom.FeatureStore;
using Ecom.Fraud;
using Ecom.Ingestion;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.Profiling;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.AspNetCore.Builder;
using Xunit;

namespace Ecom.IntegrationTests.EndToEnd;

/// <summary>
/// Every field that a shop sends reaches each store that needs it, and is removed when its customer is erased.
/// </summary>
public sealed class EveryFieldTests(Backends backends) : IClassFixture<Backends>, IAsyncLifetime
{
    private const string SignedUp = "events_30d(\"Newsletter Signed Up\")";

    private static readonly string[] _queues = ["feature-store-live", "fraud-live", "profiling-live", "analytics-live"];

    // The events are not imported history, and the test does not follow their trace. Not every sender can state
    // the inputs of the ledger, which have their own tests. So do guests.
    private static readonly string[] _unset =
        ["Backfill", "TraceParent", "ShippingTax", "Charges", "TaxesIncluded", "TaxSettings", "IsGuest"];

    private readonly Dictionary<string, ServiceHost> _hosts = [];
    private Uri _virtualHost = null!;
    private string _redis = null!;

    private FieldStores Stores => new(_hosts);

    public async Task InitializeAsync()
    {
        _virtualHost = await backends.CreateVirtualHostAsync();
        _redis = await backends.CreateRedisDatabaseAsync();
        await StartAsync("ingestion", b => b.AddIngestion(), app => app.MapIngestion());
        await StartAsync("feature_store", b => b.AddFeatureStore(), app => app.MapFeatureStore());
        await StartAsync("fraud", b => b.AddFraud(), app => app.MapFraud());
        await StartAsync("profiling", b => b.AddProfiling(), app => app.MapProfiling());
        await StartAsync("analytics", b => b.AddAnalytics(), app => app.MapAnalytics());
    }

    public async Task DisposeAsync()
    {
        foreach (var host in _hosts.Values)
        {
            await host.DisposeAsync();
        }
    }

    [Fact]
    public async Task Every_field_reaches_log_history_training_and_export_and_is_erased()
    {
        var before = await Stores.ReadAllTablesAsync();
        using var client = _hosts["ingestion"].CreateClient("ingest");
        var senders = new FieldSenders(client);
        await senders.SignUpAsync();
        await Quiet.SettleAsync(_hosts.Values);
        const string Counted = "customer_event_newsletter_signed_up_30d";
        var stored = await ReadAsync("feature_store", $"/v1/features/customer/ann?names={Counted}");
        Assert.Equal(1, (double?)stored["features"]![0]!["value"]);
        Assert.Equal(1, (double?)(await ReadAsync("fraud", "/v1/features/customer/ann"))["features"]![Counted]);

        await senders.SendAsync();
        await Quiet.SettleAsync(_hosts.Values);

        var decision = await ReadAsync("fraud", "/v1/decisions/p-1");
        Assert.Contains("signed_up", decision["reasons"]!.AsArray().Select(reason => (string?)reason!["code"]));
        AssertNone(await FindMissingAsync(SentFields.All));
        await CheckMessagesAsync();
        Assert.DoesNotContain(
            (await Stores.ReadTrainingAsync())["payment"], vector => vector.AsObject().ContainsKey(SignedUp));
        await CheckAudienceAsync();
        var stats = await ReadAsync("analytics", "/v1/stats?metrics=orders");
        Assert.Equal(FieldSenders.Count, (double?)stats["totals"]!["orders"]);
        await CheckErasureAsync(before);
    }

    private static void AssertNone(string[] faults) => Assert.True(faults is [], string.Join('\n', faults));

    private async Task<List<(string Where, string?[] Values, Place Place)>> LookUpAsync(IEnumerable<SentField> fields)
    {
        (string Name, ILookup<string, JsonNode> Rows, Func<SentField, Place> PlaceOf)[] stations =
        [
            ("log", await Stores.ReadLogAsync(), field => field.Log),
            ("history", await Stores.ReadHistoryAsync(), field => field.History),
            ("training", await Stores.ReadTrainingAsync(), field => field.Training),
            ("export", await Stores.ReadExportAsync(), field => field.Export),
        ];
        return
        [
            .. from field in fields
               from station in stations
               let place = station.PlaceOf(field)
               where place.WhyNot is null
               select ($"{field.Name} in {station.Name}", place.ValuesIn(station.Rows), place),
        ];
    }

    private async Task<string[]> FindMissingAsync(IEnumerable<SentField> fields) =>
    [
        .. (await LookUpAsync(fields))
            .Where(found => !found.Values.SequenceEqual(
                Enumerable.Repeat(found.Place.Value, ExpectedRows(found.Where, found.Place))))
            .Select(found => $"{found.Where}: {JsonSerializer.Serialize(found.Values)}, not "
                + $"{ExpectedRows(found.Where, found.Place)} times {found.Place.Value}"),
    ];

    // Each sender creates its own row, except for products and customers. Two services export the customer.
    private static int ExpectedRows(string where, Place place) => place.Path.Split('.')[0] switch
    {
        "ProductChanged" or "product" or "consent" => 1,
        "customer" => where.EndsWith("export", StringComparison.Ordinal) ? 2 : 1,
        _ => FieldSenders.Count,
    };

    // Fails if a new message field is not sent by this test or is lost on the way.
    private async Task CheckMessagesAsync()
    {
        var export = await Stores.ReadExportAsync();
        foreach (var message in new[] { typeof(OrderPlaced), typeof(PaymentAttempted), typeof(CustomEvent) })
        {
            var body = export[message == typeof(CustomEvent) ? "Quiz" : message.Name].First();
            Assert.All(
                message.GetProperties().Where(property => !_unset.Contains(property.Name)),
                property => Assert.True(
                    body[JsonNamingPolicy.CamelCase.ConvertName(property.Name)] is { } value
                        && value.ToJsonString() is not ("[]" or "{}"),
                    $"{message.Name}.{property.Name} is not in the log"));
        }
    }

    private async Task CheckAudienceAsync()
    {
        using var client = _hosts["profiling"].CreateClient("read");
        async Task<long> SizeAsync(string condition)
        {
            using var response = await client.PostAsJsonAsync(
                "/v1/audiences/preview", new { purpose = "ad_personalization", condition });
            return (await response.Content.ReadFromJsonAsync<JsonNode>())!["size"]!.GetValue<long>();
        }

        Assert.Equal(1, await SizeAsync($"{SignedUp} >= 1"));
        Assert.Equal(0, await SizeAsync($"{SignedUp} >= 2"));
    }

    private async Task CheckErasureAsync(IReadOnlyList<string> before)
    {
        using var client = _hosts["ingestion"].CreateClient("admin");
        using var erased = await client.PostAsync("/v1/customers/ann/erase", null);
        Assert.Equal(HttpStatusCode.Accepted, erased.StatusCode);
        await Quiet.SettleAsync(_hosts.Values);

        SentField[] personal = [.. SentFields.All.Where(field => field.Stays is null)];

        // Short values and "true" occur in every table.
        var traces = personal.SelectMany(field => new[] { field.Log.Value, field.History.Value })
            .Where(value => value.Length > 3 && value != "true").Append("ann").Append("b1");

        // A transaction id can be any number, including one of the amounts.
        var trace = new Regex($@"(?<![\w.-]|""transaction_id"":""?)({string.Join('|', traces)})(?![\w-])");
        var emptied = new Regex(
            @"^(ingestion\.events|feature_store\.shop_events|fraud\.decisions|profiling\.(events|customers)) ");
        var kept = new Regex(@"ProductChanged|""(OrderPlaced|ProductBought)"",.*""customer"":null,""anonymous"":null");
        bool HasTrace(string row) => trace.Matches(row).Any(found => !SentFields.Anonymised.Any(one =>
            Regex.IsMatch(row, $@"^{one.Table}[\d_]* ") && one.Values.Contains(found.Value)));
        AssertNone(
        [
            .. (await LookUpAsync(personal)).Where(found => found.Values.Any(value => value is not null))
                .Select(found => found.Where).Except(["price of a line in history"]),
            .. (await Stores.ReadAllTablesAsync()).Except(before)
                .Where(row => HasTrace(row) || (emptied.IsMatch(row) && !kept.IsMatch(row))),
        ]);
        Assert.Empty(await FindMissingAsync(SentFields.All.Except(personal)));
    }

    private async Task StartAsync(string schema, Action<WebApplicationBuilder> add, Action<WebApplication> map)
    {
        var database = (await backends.CreateDatabaseAsync(schema)).ConnectionString;
        var configuration = new Dictionary<string, string?>
        {
            ["ConnectionStrings:Postgres"] = database,
            ["ConnectionStrings:Redis"] = _redis,
            ["ConnectionStrings:RabbitMq"] = _virtualHost.ToString(),
            ["Services:Training"] = AbsentService.Address,
            ["Services:Ingestion"] = AbsentService.Address,
            ["Profiling:VisitInterval"] = "00:00:00",
            ["Shop:Events:0"] = "Newsletter Signed Up",
        };
        if (schema == "ingestion")
        {
            configuration["Ingestion:Traits:0"] = "loyalty_level";
            foreach (var (position, queue) in _queues.Index())
            {
                configuration[$"Messaging:Subscribers:{position}"] = queue;
            }
        }
        else if (schema == "fraud")
        {
            configuration["Fraud:LegalHold:Days"] = "0";
            configuration["Fraud:Rules:signed_up:When"] = $"{SignedUp} >= 1 and card_funding == \"prepaid\"";
            configuration["Fraud:Rules:signed_up:Weight"] = "0.1";
            configuration["Fraud:Rules:signed_up:Text"] = "Signed up {value} times.";
        }

        _hosts[schema] = await ServiceHost.StartAsync(add, map, configuration);
    }

    private async Task<JsonNode> ReadAsync(string service, string path) =>
        (await _hosts[service].CreateClient("admin").GetFromJsonAsync<JsonNode>(path))!;
}
