using System.Text.Json;
using Ecom.Cli.Import;
using Ecom.Cli.Simulator.Fashion;
using Ecom.Contracts;
using Ecom.Hosting.Keys;
using Ecom.Ingestion;
using Ecom.Messaging;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;

namespace Ecom.IntegrationTests.Ingestion;

/// <summary>Turns the fashion shop into the messages that ingestion publishes.</summary>
internal static class FashionMessages
{
    public static async Task<ServiceHost> StartIngestionAsync(Backends backends, PooledVirtualHost broker) =>
        await ServiceHost.StartAsync(
            builder => builder.AddIngestion(),
            app => app.MapIngestion(),
            new Dictionary<string, string?>
            {
                ["ConnectionStrings:Postgres"] = (await backends.CreateDatabaseAsync("ingestion")).ConnectionString,
                ["ConnectionStrings:RabbitMq"] = broker.Address.ToString(),
            });

    /// <summary>Sends the shop and returns the log, without payments.</summary>
    public static async Task<List<object>> ReadAsync(ServiceHost ingestion, FashionHistory shop)
    {
        using var client = ingestion.CreateClient(Scopes.Admin);
        var gateway = new IngestionGateway(client, TimeProvider.System);
        foreach (var updates in shop.ProductUpdates.GroupBy(update => update.At, update => update.Json))
        {
            await gateway.PutProductsAsync(updates, default);
        }

        foreach (var events in shop.Events.Select(one => one.Json).Chunk(400))
        {
            await gateway.SendEventsAsync(events, default);
        }

        List<object> messages = [];
        for (LogPage? page = null; page is not { CaughtUp: true };)
        {
            page = await new MessageLog(client).ReadAsync(page?.Next, default, "limit=2000&orderChanges=true");
            messages.AddRange(
                from message in page.Messages
                where !message.Name.StartsWith("Payment", StringComparison.Ordinal)
                let type = typeof(Money).Assembly.GetType(message.Type)
                select Outbox.Deserialize(JsonSerializer.SerializeToUtf8Bytes(message.Body), type));
        }

        return messages;
    }
}
