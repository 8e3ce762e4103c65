using System.Text;
using System.Text.Json;
using Ecom.Forecasting;
using Ecom.Hosting.Keys;
using Ecom.Messaging;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using MassTransit;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using RabbitMQ.Client;
using Xunit;

namespace Ecom.IntegrationTests.Messaging;

public sealed class PoisonTests(Backends backends) : IClassFixture<Backends>, IAsyncLifetime
{
    private const string Queue = "forecasting-live";
    private ServiceHost? _service;

    private IServiceProvider Services => _service!.Services;

    public async Task InitializeAsync() => _service = await ServiceHost.StartAsync(
        app => app.AddForecasting(),
        app => app.MapForecasting(),
        new Dictionary<string, string?>
        {
            ["ConnectionStrings:Postgres"] = (await backends.CreateDatabaseAsync("forecasting")).ConnectionString,
            ["ConnectionStrings:RabbitMq"] = (await backends.CreateVirtualHostAsync()).ToString(),
        });

    public async Task DisposeAsync() => await _service!.DisposeAsync();

    [Fact]
    public async Task Poison_messages_are_parked_and_the_others_are_consumed()
    {
        await PublishAsync("before");
        await SendRawAsync("no JSON at all");
        await SendRawAsync("""
            {"messageId":"8d3c1e0e-0000-0000-0000-000000000001",
             "messageType":["urn:message:Ecom.Contracts.Orders:OrderPlaced"],"message":{"orderId":"half a message"}}
            """);
        await PublishAsync("after");

        await Eventually.BeTrueAsync(async () => await CountOrdersAsync() == 2);
        using var client = _service!.CreateClient();
        await Eventually.ReadAsync(
            async () =>
            {
                using var health = await client.GetAsync("/health/ready");
                return await health.Content.ReadAsStringAsync();
            },
            text => text.Contains("\"errors\": 2", StringComparison.Ordinal)
                && text.Contains("\"status\": \"ready\"", StringComparison.Ordinal));
        // Health also counts those that are still in the broker and not yet moved to the list.
        using var ops = _service!.CreateClient(Scopes.Ops);
        await Eventually.ReadAsync(
            () => ops.GetFromJsonAsync<JsonElement>("/v1/errors"),
            errors => errors.GetProperty("items").GetArrayLength() == 2);
    }

    private async Task SendRawAsync(string body)
    {
        await using var channel = await Services.GetRequiredService<Broker>().OpenChannelAsync(default);
        await channel.BasicPublishAsync(
            Queue,
            routingKey: string.Empty,
            mandatory: true,
            new BasicProperties { ContentType = "application/vnd.masstransit+json" },
            Encoding.UTF8.GetBytes(body));
    }

    private Task PublishAsync(string orderId) => Services.GetRequiredService<IBus>().Publish(TeaOrder.Create(orderId));

    private async Task<long> CountOrdersAsync()
    {
        await using var command = Services.GetRequiredService<NpgsqlDataSource>()
            .CreateCommand("select count(*) from order_lines");
        return (long)(await command.ExecuteScalarAsync())!;
    }
}
