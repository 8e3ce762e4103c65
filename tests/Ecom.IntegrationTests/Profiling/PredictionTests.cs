using System.Net;
using System.Text.Json;
using Ecom.Algorithms.Customers;
using Ecom.Algorithms.Trees;
using Ecom.Client;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Xunit;
using static Ecom.IntegrationTests.Profiling.ShopMessages;

namespace Ecom.IntegrationTests.Profiling;

public sealed class PredictionTests(Backends backends) : ProfilingFixture(backends)
{
    private const long Day = 86_400_000;

    [Fact]
    public async Task A_prediction_is_updated_immediately_after_each_order()
    {
        var now = TimeProvider.System.GetUtcNow();
        using var client = Service.CreateClient("read");
        Assert.Contains("No purchase models yet", await ReadRejectionAsync("ann"), StringComparison.Ordinal);

        await PromoteAsync("purchases", 3, Learn(now.ToUnixTimeMilliseconds()));
        await Eventually.BeTrueAsync(async () =>
            (await ReadRejectionAsync("ann")).Contains("customer is unknown", StringComparison.Ordinal));

        // One customer has ordered every week until now, and one stopped half a year ago.
        for (var week = 0; week < 12; week++)
        {
            await PublishAsync(Order($"a{week}", "ann", now.AddDays(-1 - (7 * week))));
            await PublishAsync(Order($"b{week}", "bob", now.AddDays(-180 - (7 * week))));
        }

        await ConsumedAsync();
        Assert.Equal(24, await CountAsync("orders"));
        var (ann, bob) = (await ReadAsync("ann"), await ReadAsync("bob"));
        Assert.Equal(3, ann.GetProperty("modelVersion").GetInt32());
        Assert.InRange(Number(ann, "buysWithin30Days"), 0.8, 1);
        Assert.InRange(Number(bob, "buysWithin30Days"), 0, 0.2);
        Assert.Equal(1, Number(bob, "leaves") + Number(bob, "buysWithin90Days"), 1e-6);
        Assert.True(Number(ann, "expectedSpend") > 10 * Number(bob, "expectedSpend"));
        Assert.Equal(
            "Has not ordered for 180 days, but used to order about every 7 days.",
            bob.GetProperty("reasons")[0].GetProperty("text").GetString());
        Assert.Equal("less likely", bob.GetProperty("reasons")[0].GetProperty("makes").GetString());
        var customers = new CustomerClient(client);
        var fromClient = await customers.GetPredictionsAsync("ann");
        Assert.Equal(Number(ann, "buysWithin30Days"), fromClient.BuysWithin30Days, 0.05);
        await SettleAsync();
        Assert.Equal(12, (await customers.GetProfileAsync("ann")).Orders);

        // Customers at risk of churn are listed first. Predictions are computed for all with each new model, and
        // hourly.
        await PromoteAsync("purchases", 4, Learn(now.ToUnixTimeMilliseconds()));
        await SettleAsync();
        Assert.Equal(1, await CountAsync("scorings where model_version = 4"));
        var all = await client.GetFromJsonAsync<List<JsonElement>>("/v1/predictions");
        Assert.Equal(2, all!.Count);
        Assert.Equal("bob", all[0].GetProperty("customerId").GetString());
        Assert.Equal(Number(bob, "leaves"), 1 - Number(all[0], "buysWithin90Days"), 0.01);
        Assert.StartsWith(
            "customerId,buysWithin30Days,buysWithin90Days,expectedSpend,atRisk,marketingConsent,isSuspected\r\nann,",
            await client.GetStringAsync("/v1/predictions?sort=expectedSpend&format=csv"),
            StringComparison.Ordinal);
        using var rejected = await client.GetAsync("/v1/predictions?sort=age");
        Assert.Equal(HttpStatusCode.BadRequest, rejected.StatusCode);

        await PublishAsync(Order("back", "bob", now.AddMinutes(-1)));
        await Eventually.BeTrueAsync(async () =>
            Number(await ReadAsync("bob"), "buysWithin30Days") > 2 * Number(bob, "buysWithin30Days"));

        // The profile is updated too, without waiting for the next pass over all customers.
        var back = await Eventually.ReadAsync(
            () => client.GetFromJsonAsync<JsonElement>("/v1/customers/bob/profile"),
            profile => profile.GetProperty("orders").GetInt32() == 13);
        Assert.True(Number(back.GetProperty("predictions"), "buysWithin30Days") > 2 * Number(bob, "buysWithin30Days"));

        async Task<JsonElement> ReadAsync(string customer) =>
            await client.GetFromJsonAsync<JsonElement>($"/v1/customers/{customer}/predictions");

        async Task<string> ReadRejectionAsync(string customer)
        {
            using var response = await client.GetAsync($"/v1/customers/{customer}/predictions");
            Assert.Equal(HttpStatusCode.NotFound, response.StatusCode);
            return await response.Content.ReadAsStringAsync();
        }
    }

    // Trains on customers who order every week, half of whom stop at some point.
    internal static byte[] Learn(long now)
    {
        var random = new Random(3);
        CustomerActivity[] customers =
        [
            .. Enumerable.Range(0, 600).Select(customer =>
            {
                var stopped = customer % 2 == 0 ? 0 : random.Next(0, 400);
                return Enumerable.Range(0, 60).Select(week => (7 * (60 - week)) + random.Next(0, 5))
                    .Where(daysAgo => daysAgo >= stopped)
                    .Select(daysAgo => new CustomerOrder(now - (daysAgo * Day), 1_000 + random.Next(500), 1, 1))
                    .OrderBy(order => order.AtMs)
                    .ToArray();
            }).Where(orders => orders.Length > 0).Select(orders => new CustomerActivity(orders, [])),
        ];
        using var artefact = new MemoryStream();
        new PurchaseModels(
            new CustomerTrainingConfig { Days = 30 }.Fit(customers, now),
            new CustomerTrainingConfig { Days = 90 }.Fit(customers, now)).Write(artefact);
        return artefact.ToArray();
    }

    private static double Number(JsonElement response, string name) => response.GetProperty(name).GetDouble();
}
