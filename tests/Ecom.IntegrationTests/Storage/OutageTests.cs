using System.Net;
using System.Text.Json.Nodes;
using Ecom.FeatureStore;
using Ecom.Fraud;
using Ecom.Hosting.Keys;
using Ecom.Profiling;
using Ecom.Recommendation;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using MassTransit;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Xunit;
using static Ecom.IntegrationTests.Profiling.ShopMessages;

namespace Ecom.IntegrationTests.Storage;

/// <summary>Runs the four services that use Redis on a server that forbids administrative commands.</summary>
[Trait("Category", "System")]
public sealed class OutageTests(Backends backends) : IClassFixture<Backends>
{
    [Fact]
    public async Task A_service_is_ready_exactly_while_it_can_respond()
    {
        var postgres = await backends.StartOwnPostgresAsync();
        var redis = await backends.StartOwnRedisAsync();
        await redis.ExecuteAsync("ACL", "SETUSER", "default", "-info", "-config", "-bgrewriteaof");
        var broker = await backends.CreateVirtualHostAsync();
        await using var features = await StartAsync(
            "feature_store", b => b.AddFeatureStore(), a => a.MapFeatureStore());
        await using var lists = await StartAsync(
            "recommendation", b => b.AddRecommendation(), a => a.MapRecommendation());
        await using var profiling = await StartAsync("profiling", b => b.AddProfiling(), a => a.MapProfiling());
        await using var fraud = await StartAsync("fraud", b => b.AddFraud(), a => a.MapFraud());
        await profiling.Services.GetRequiredService<IBus>().Publish(Order("o1", "ann", DateTimeOffset.UtcNow));
        await Eventually.BeTrueAsync(async () => (bool)await redis.ExecuteAsync("EXISTS", "profiling:profile:{ann}"));
        await AssertDownAsync();
        using var checkout = fraud.CreateClient(Scopes.Admin);
        Assert.False((bool)(await (await AssessAsync(checkout)).Content.ReadFromJsonAsync<JsonNode>())!["degraded"]!);

        await postgres.StopAsync();
        await AssertDownAsync(fraud);
        await redis.ExecuteAsync("FLUSHALL");
        using var reader = features.CreateClient(Scopes.Admin);
        await Eventually.ReadAsync(
            () => reader.GetFromJsonAsync<JsonNode>("/v1/features/customer/ann"), read => (bool)read!["degraded"]!);

        await postgres.StartAsync();
        await redis.KillAsync();
        await AssertDownAsync(features);

        Task AssertDownAsync(ServiceHost? down = null) => Task.WhenAll(
            AssertStatusAsync(features, down, client => client.GetAsync("/v1/features/customer/ann")),
            AssertStatusAsync(lists, down, client => client.GetAsync("/v1/recommendations?customerId=ann")),
            AssertStatusAsync(profiling, down, client => client.GetAsync("/v1/customers/ann/profile")),
            AssertStatusAsync(fraud, down, AssessAsync));

        async Task<ServiceHost> StartAsync(
            string schema, Action<WebApplicationBuilder> add, Action<WebApplication> map) =>
            await ServiceHost.StartAsync(add, map, new Dictionary<string, string?>
            {
                ["ConnectionStrings:Postgres"] = (await postgres.CreateDatabaseAsync(schema)).ConnectionString,
                ["ConnectionStrings:Redis"] = redis.Configuration,
                ["ConnectionStrings:RabbitMq"] = broker.ToString(),
                ["Services:Ingestion"] = AbsentService.Address,
            });
    }

    private static Task<HttpResponseMessage> AssessAsync(HttpClient client) =>
        client.PostAsJsonAsync("/v1/assess", new { paymentId = Guid.NewGuid(), amount = 100, currency = "GBP" });

    private static async Task AssertStatusAsync(
        ServiceHost service, ServiceHost? down, Func<HttpClient, Task<HttpResponseMessage>> send)
    {
        var expected = service == down ? HttpStatusCode.ServiceUnavailable : HttpStatusCode.OK;
        using var client = service.CreateClient(Scopes.Admin);
        await Task.WhenAll(
            Eventually.ReadAsync(() => send(client), response => response.StatusCode == expected),
            Eventually.ReadAsync(
                () => client.GetAsync("/health/ready?brief=true"), response => response.StatusCode == expected));
    }
}
