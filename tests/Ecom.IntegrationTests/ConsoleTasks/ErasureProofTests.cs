using System.Collections.Concurrent;
using System.Net;
using System.Reflection;
using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Ecom.Console.Api;
using Ecom.Hosting.Keys;
using Ecom.Messaging;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using RabbitMQ.Client;
using RabbitMQ.Client.Events;
using Xunit;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>Checks the manual's page on personal data against what the system stores.</summary>
[Collection(nameof(DemoShop)), Lane(Lane.Alone)]
public sealed class ErasureProofTests(DemoShop shop)
{
    private static readonly string _manual =
        File.ReadAllText(Path.Combine(Repository.Root, "docs", "reference", "privacy.md"));

    private static readonly Dictionary<string, string> _exported = new()
    {
        ["ingestion"] = "customer browser session device city form page search property order coupon payment refund "
            + "dispute rejected unreadable name email phone street",
        ["feature-store"] = "customer browser session device order coupon payment",
        ["recommendation"] = "customer search order",
        ["profiling"] = "customer city form search property order coupon",
        ["fraud"] = "customer device payment dispute note",
        ["analytics"] = "customer page search order coupon",
    };

    // The search must see into each kind of place: text, JSON, binary columns and Redis' keys and values.
    private static readonly (string Place, string Name)[] _stored =
    [
        ("ingestion.events", "dispute"), ("ingestion.business_keys", "dispute"), ("ingestion.customers", "email hash"),
        ("feature_store.shop_events", "session"), ("recommendation.answer_samples", "customer"),
        ("profiling.audience_members", "customer"), ("profiling.campaign_members", "customer"),
        ("profiling.parked_messages", "customer"), ("fraud.case_notes", "note"), ("analytics.searches", "search"),
        ("forecasting.order_lines", "order"), ("console.spans", "order"), ("console.logs", "customer"),
        ("redis.feature-store", "browser"), ("redis.recommendation", "customer"), ("redis.profiling", "city"),
        ("redis.fraud", "device"), ("redis.fraud", "card hash"),
    ];

    private readonly ShopApi _admin = shop.As(Roles.Admin);

    [Fact]
    public async Task Everything_is_exported_and_an_erasure_leaves_only_what_the_manual_lists()
    {
        var (customer, fraudster) = (new MarkedCustomer(shop), new MarkedCustomer(shop));
        var messages = new ConcurrentQueue<string>();
        await using var broker = await ListenAsync(messages);
        await Task.WhenAll(customer.CreateAsync(isFraud: false), fraudster.CreateAsync(isFraud: true));
        var stored = new StoredValues(shop, customer, fraudster);

        await Task.WhenAll(AssertExportedAsync(customer), AssertExportedAsync(fraudster));
        await Task.WhenAll(WaitForTracesAsync(customer, exist: true), WaitForTracesAsync(fraudster, exist: true));
        IEnumerable<(string Place, string Name)> before = [];
        await AssertNoneAsync(
            "Not found", seconds: 15, async () => _stored.Except(before = (await stored.FindAsync())[customer]));
        var absent = customer.Values.Keys.Except(before.Select(one => one.Name));
        Assert.Equal(["card", "email", "name", "phone", "street"], absent.Where(name => !IsPlainHash(name)).Order());
        Assert.DoesNotContain(before, one => IsPlainHash(one.Name));
        Assert.Contains(messages, text => text.Contains(customer.Values["city"], StringComparison.Ordinal));
        Assert.DoesNotMatch(string.Join('|', absent.Select(name => customer.Values[name])), string.Concat(messages));
        Assert.DoesNotContain(before, one => one is ("console.spans", "customer" or "browser"));

        await Task.WhenAll(EraseAsync(customer), EraseAsync(fraudster));

        // Spans and outbox rows that were under way can take a moment more.
        await AssertNoneAsync("Left", seconds: 10, async () =>
        {
            var left = await stored.FindAsync();
            Assert.Contains(("fraud.legal_holds", "payment"), left[fraudster]);
            Assert.DoesNotContain(left[customer], one => one.Place is "fraud.legal_holds" or "fraud.legal_hold_keys");
            return left.SelectMany(found => found).Except(ReadListed());
        });
    }

    [Fact]
    public async Task An_administrator_sets_a_period_and_the_manual_lists_every_class()
    {
        await using var tab = await shop.OpenAsync(Roles.Admin, "/privacy/retention");
        await tab.CheckLayoutAsync("retention");
        var row = tab.Row("Files of recommendation");
        foreach (var (days, shown) in new[] { ("45", "45 days"), ("", "No limit") })
        {
            await tab.Button("Change", row).ClickAsync();
            await tab.FillAsync("Days", days, tab.Dialog);
            await tab.SubmitAsync();
            await tab.SeeAsync(shown, row);
        }

        await tab.Button("Change", tab.Row("Customers in all services")).ClickAsync();
        await tab.SeeAsync("deletes their contacts in Klaviyo and Brevo", tab.Dialog);

        await _admin.AssertAuditedAsync("training", operation => operation.Id == "SetRetention");
        foreach (var (name, body, status) in new (string, object, HttpStatusCode)[]
        {
            ("model-files", new { days = 0 }, HttpStatusCode.BadRequest),
            ("model-files", new { }, HttpStatusCode.BadRequest),
            ("failed-messages", new { days = 90 }, HttpStatusCode.Conflict),
            ("files", new { days = 90 }, HttpStatusCode.NotFound),
        })
        {
            using var response = await _admin.SendAsync(HttpMethod.Put, "training", $"/v1/retention/{name}", body);
            Assert.Equal(status, response.StatusCode);
        }

        foreach (var service in ServiceApi.Services)
        {
            Assert.All((await _admin.GetAsync(service, "/v1/retention"))["classes"]!.AsArray(), data => Assert.Matches(
                $@"({service}|all) \| `{data!["name"]}` .*\| {data["days"] ?? data["recommendedDays"] ?? "No limit"} ",
                _manual));
        }
    }

    private static bool IsPlainHash(string name) => name.StartsWith("plain ", StringComparison.Ordinal);

    // Reads rows such as "| Order ids | `profiling.orders`, `forecasting.order_lines` |".
    private static IEnumerable<(string Place, string Name)> ReadListed() =>
        from row in Regex.Matches(_manual, @"^\| (\w+(?= ids)|[\w-]+ hash).*", RegexOptions.Multiline)
        from table in Regex.Matches(row.Value, "`(.+?)`")
        select (
            table.Groups[1].Value, row.Groups[1].Value.Replace("-", "", StringComparison.Ordinal).ToLowerInvariant());

    private static Task<string> AssertNoneAsync(
        string fault, int seconds, Func<Task<IEnumerable<(string, string)>>> find) =>
        Eventually.ReadAsync(async () => fault + string.Concat(await find()), text => text == fault, seconds);

    // Copies what ingestion's subscribers receive.
    private async Task<IConnection> ListenAsync(ConcurrentQueue<string> messages)
    {
        var broker = new ConnectionFactory { Uri = new RabbitMqServer(shop.Instance, management: false).Address };
        var connection = await broker.CreateConnectionAsync();
        var consumer = new AsyncEventingBasicConsumer(await connection.CreateChannelAsync());
        consumer.ReceivedAsync += (_, message) =>
        {
            messages.Enqueue(Encoding.UTF8.GetString(message.Body.Span));
            return Task.CompletedTask;
        };
        var queue = await consumer.Channel.QueueDeclareAsync();
        var consumed = ServiceDefinition.All.SelectMany(service => Assembly.Load(service.Assembly).GetTypes())
            .SelectMany(type => type.GetInterfaces()).Where(type => type.Name == "IConsumer`1")
            .Select(type => type.GenericTypeArguments[0]);
        foreach (var exchange in consumed.Select(Envelopes.GetExchange).Distinct())
        {
            await consumer.Channel.QueueBindAsync(queue, exchange, "");
        }

        await consumer.Channel.BasicConsumeAsync(queue, autoAck: true, consumer);
        return connection;
    }

    private async Task AssertExportedAsync(MarkedCustomer customer) => await AssertNoneAsync("Missing", 60, async () =>
    {
        var services = (await RequestAsync("exports", customer))["services"]!;
        return from part in _exported
               from name in part.Value.Split(' ')
               where !$"{services[part.Key]}".Contains(customer.Values[name], StringComparison.OrdinalIgnoreCase)
               select (part.Key, name);
    });

    private async Task EraseAsync(MarkedCustomer customer)
    {
        var erasure = await RequestAsync("erasures", customer);
        var status = $"/v1/customers/{customer.Id}/erasure";
        await Eventually.ReadAsync(() => _admin.GetAsync("fraud", status), one => one["caseHold"] is not null);

        // The customer's cases are open. A job ends their hold within a minute of its expiry.
        await shop.ConsoleDatabase.ExecuteAsync(
            "update fraud.case_holds set expires_at = now() where customer_id = @Id", new { customer.Id }, default);
        await Eventually.ReadAsync(() => _admin.GetAsync("fraud", status), one => one["caseHold"] is null, 120);
        await Eventually.ReadAsync(
            () => _admin.GetAsync("ingestion", $"/v1/privacy/requests/{erasure["id"]}"),
            entry => entry["services"]!.AsArray().All(service => service!["confirmedAt"] is not null));
        await WaitForTracesAsync(customer, exist: false);
    }

    private Task<JsonNode> RequestAsync(string kind, MarkedCustomer customer) =>
        _admin.PostAsync("ingestion", $"/v1/privacy/{kind}", new { customerId = customer.Id, reference = "Ticket 12" });

    private async Task WaitForTracesAsync(MarkedCustomer customer, bool exist) => await Eventually.ReadAsync(
        () => _admin.GetAsync("console", $"/v1/traces?customerId={customer.Id}"),
        traces => $"{traces}".Contains(customer.TraceId, StringComparison.Ordinal) == exist);
}
