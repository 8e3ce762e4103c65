using System.Text.Json.Nodes;
using Ecom.Hosting;
using Ecom.Ingestion.Restores;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.Messaging;
using Ecom.Storage.Jobs;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;
using static Ecom.IntegrationTests.Ingestion.IngestionFixture;

namespace Ecom.IntegrationTests.Ingestion;

public sealed class RepublishTests(IngestionFixture ingestion, Backends backends)
    : IClassFixture<IngestionFixture>, IClassFixture<Backends>
{
    private const string Queue = "feature-store-interactions-recorded";

    private const string Order = """
        {"type":"track","event":"Order Completed","userId":"ann","anonymousId":"browser",
         "properties":{"order_id":"1","products":[{"product_id":"mug","price":2}]}}
        """;

    [Fact]
    public async Task An_interrupted_recovery_recreates_exactly_the_messages_that_a_subscriber_may_lack()
    {
        var (database, now) = (await ingestion.CreateDatabaseAsync(), DateTimeOffset.UtcNow);
        await using var log = NpgsqlDataSource.Create(database.ConnectionString);
        await using (var before = await StartAsync(database, AbsentService.Address))
        {
            for (var batch = 0; batch < 10; batch++)
            {
                await SendAsync(before, "/v1/batch", Batch([.. Enumerable.Range(batch * 250, 250).Select(Viewed)]));
            }

            await SendAsync(before, "/v1/batch", Batch(Order, """{"type":"track","event":"Quiz","userId":"ann"}"""));
        }

        var sent = await TakeOutboxAsync(log);
        Assert.Equal(4, sent.DistinctBy(message => message.Type).Count());
        var processed = sent.First(message => message.Type.Contains("Interactions", StringComparison.Ordinal));
        var behaviour = sent.Where(message => message.Type.Contains("Recorded", StringComparison.Ordinal)).ToArray();
        await using var subscriber = await StartSubscriberAsync(processed.Id, now);
        await RestoredSchema.MarkAsync(database.ConnectionString, "ingestion", now);
        await using (var interrupted = await StartAsync(database, AbsentService.Address))
        {
            await interrupted.Log.WaitAsync("Job republish failed");
            Assert.True(await IsRecoveringAsync(interrupted));
            Assert.Equal(sent.Except(behaviour), await TakeOutboxAsync(log));
            await SendAsync(interrupted, "/v1/batch", Batch(View("after the restore")));
            Assert.Single(await TakeOutboxAsync(log));
        }

        await using var first = await StartAsync(database, subscriber.Address.AbsoluteUri);
        await using var second = await StartAsync(database, subscriber.Address.AbsoluteUri);
        await Eventually.BeTrueAsync(async () => !await IsRecoveringAsync(second));

        Assert.Equal(behaviour.Except([processed]), await TakeOutboxAsync(log));
        Assert.Null(await first.Services.GetRequiredService<RepublishStore>().FindAsync(default));

        static string Viewed(int number) => View($"view-{number}");
    }

    private static async Task<bool> IsRecoveringAsync(ServiceHost service) =>
        $"{await GetAsync(service, "/health/ready", "read")}".Contains("restored backup", StringComparison.Ordinal);

    private static async Task<(Guid Id, string Type, string Body)[]> TakeOutboxAsync(NpgsqlDataSource log)
    {
        var rows = await log.QueryAsync<(Guid Id, string Type, string Body)>(
            "delete from outbox returning message_id, message_type, body", null, default);
        return [.. rows.Select(row => row with { Body = JsonNode.Parse(row.Body)!.ToJsonString() }).Order()];
    }

    // The queue does not exist, so messages stay in the outbox.
    private Task<ServiceHost> StartAsync(TestDatabase database, string subscriber) => ingestion.StartOnAsync(
        database, null, ("Messaging:Subscribers:0", "feature-store-live"), ("Services:FeatureStore", subscriber));

    private async Task<ServiceHost> StartSubscriberAsync(Guid processed, DateTimeOffset backupAt)
    {
        var database = await backends.CreateDatabaseAsync("feature_store");
        await RestoredSchema.MarkAsync(database.ConnectionString, database.Schema, backupAt);
        var service = await ServiceHost.StartAsync(
            builder => builder.AddServiceDefaults("feature-store").AddPostgres(typeof(ServiceHost).Assembly)
                .Services.AddSingleton(new Subscriptions([typeof(Ecom.FeatureStore.Projection)])),
            app => InboxEndpoints.Map(app.MapServiceDefaults()),
            new Dictionary<string, string?> { ["ConnectionStrings:Postgres"] = database.ConnectionString });

        // However old the backup is, the inbox must outlast the recovery.
        await service.Services.GetRequiredService<NpgsqlDataSource>().ExecuteAsync(
            "insert into inbox values (@Queue, @processed, 'epoch')", new { Queue, processed }, default);
        Assert.Equal(0, await service.Services.GetRequiredService<MessageRetention>().PruneAsync(default));
        return service;
    }
}
