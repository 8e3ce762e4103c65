using System.Text.Json.Nodes;
using Ecom.Cli.Demo;
using Ecom.Testing;
using Xunit;
using Xunit.Abstractions;

namespace Ecom.IntegrationTests.WholeSystem;

/// <summary>Shoppers keep buying while a broker node dies and every replica restarts.</summary>
[Collection(nameof(ChartSystem))]
[Trait("Category", "System")]
public sealed class RollingRestartTests(ChartSystem system, ITestOutputHelper output) : IDisposable
{
    private const string Product = "p-0001";

    private readonly HttpClient _ingestion = system.CreateClient("ingestion", "storefront");
    private readonly HttpClient _recommendation = system.CreateClient("recommendation", "storefront");
    private readonly HttpClient _fraud = system.CreateClient("fraud", "checkout");
    private readonly List<string> _shoppers = [];
    private readonly List<string> _errors = [];
    private int _retries;

    public void Dispose()
    {
        _ingestion.Dispose();
        _recommendation.Dispose();
        _fraud.Dispose();
    }

    [Fact]
    public async Task Nothing_is_lost_or_counted_twice_and_one_retry_hides_every_error()
    {
        await ShopAsync();
        Assert.True(_errors.Count == 0, string.Join('\n', _errors));

        try
        {
            var disruption = Task.Run(DisruptAsync);
            using var pace = new PeriodicTimer(TimeSpan.FromMilliseconds(500));
            do
            {
                await ShopAsync();
            }
            while (!disruption.IsCompleted && await pace.WaitForNextTickAsync());

            await disruption;
            output.WriteLine($"Shoppers: {_shoppers.Count}. Retried requests: {_retries}.");
            Assert.True(_errors.Count == 0, string.Join('\n', _errors));
            await AssertCountedOnceAsync();
        }
        finally
        {
            await system.Brokers.StartAsync(0);
        }
    }

    private async Task DisruptAsync()
    {
        await system.Brokers.KillAsync(0);
        foreach (var replica in system.Replicas.ToArray())
        {
            await system.RestartAsync(replica);
        }
    }

    // Each shopper views one product, pays and orders it.
    private async Task ShopAsync()
    {
        var id = $"rolling-{_shoppers.Count}";
        _shoppers.Add(id);
        await SendAsync(() => _recommendation.GetAsync($"v1/recommendations?placement=home&customerId={id}"));
        await TrackAsync("view", "Product Viewed", new { product_id = Product });
        await SendAsync(() => _fraud.PostAsJsonAsync(
            "v1/assess", new { paymentId = id, orderId = id, customerId = id, amount = 2500, currency = "GBP" }));
        var products = new[] { new { product_id = Product, price = 12.5, quantity = 2 } };
        await TrackAsync("order", "Order Completed", new { order_id = id, currency = "GBP", total = 25, products });

        Task TrackAsync(string step, string name, object properties) => SendAsync(() => _ingestion.PostAsJsonAsync(
            "v1/track", new { messageId = $"{id}-{step}", userId = id, @event = name, properties }));
    }

    private async Task SendAsync(Func<Task<HttpResponseMessage>> send)
    {
        if (await FindErrorAsync(send) is { } first)
        {
            _retries++;
            output.WriteLine($"Retrying after {first}");
            if (await FindErrorAsync(send) is { } second)
            {
                _errors.Add($"{_shoppers[^1]}: {second}");
            }
        }
    }

    private static async Task<string?> FindErrorAsync(Func<Task<HttpResponseMessage>> send)
    {
        try
        {
            using var response = await send();
            var body = await response.Content.ReadAsStringAsync();
            return response.IsSuccessStatusCode
                ? null
                : $"{response.StatusCode} from {response.RequestMessage?.RequestUri}: {body}";
        }
        catch (Exception error) when (error is HttpRequestException or TaskCanceledException)
        {
            return error.Message;
        }
    }

    // The profiles prove that the log has each event once, and verify compares all other services with the log.
    private async Task AssertCountedOnceAsync()
    {
        using var client = new SystemClient(system.Installation);
        using var limit = new CancellationTokenSource(TimeSpan.FromMinutes(10));
        await new Backlog(client).DrainAsync(output.WriteLine, limit.Token);
        foreach (var id in _shoppers)
        {
            await Eventually.ReadAsync(
                async () => Describe(await client.GetAsync("profiling", $"/v1/customers/{id}/profile", default)),
                counts => counts == "views 1, orders 1, spent 2500");
            Assert.NotNull(await client.GetAsync("fraud", $"/v1/decisions/{id}", default));
        }

        output.WriteLine(await system.RunCommandAsync("verify", "--all"));

        static string Describe(JsonNode? profile) =>
            $"views {profile?["views"]}, orders {profile?["orders"]}, spent {profile?["spent"]}";
    }
}
