using Ecom.Ingestion.Imports;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Ecom.IntegrationTests.Ingestion;

/// <summary>Ingestion tells the services where a history begins and ends.</summary>
[Collection(nameof(IngestionFixture))]
public sealed class HistoryEndTests(IngestionFixture ingestion)
{
    private const string Published = """
        select concat_ws(
            ' ', substring(message_type from '(\w+),'), body::json ->> 'isArriving', body::json ->> 'orders')
        from outbox where message_type ~ 'History|OrderPlaced' order by position
        """;

    [Fact]
    public async Task A_history_ends_with_a_pause_or_when_its_sender_says_so()
    {
        // The gate names a queue that no one declares, so that all messages stay in the outbox.
        var (service, database) = await ingestion.StartIsolatedAsync(
            null, ("Messaging:Subscribers:0", "none"), ("Ingestion:ImportPause", "01:00:00"));
        await using var stopping = service;
        await using var closing = database;
        await SendAsync("live", isImported: false);
        await SendAsync("first");
        await SendAsync("second");
        string[] begun = ["OrderPlaced", "HistoryStateChanged true 0", "OrderPlaced", "OrderPlaced"];
        Assert.Equal(begun, await ReadAsync());

        await database.ExecuteAsync("update arriving_history set last_at = now() - interval '1 hour'", null, default);
        Assert.Equal([.. begun, "HistoryStateChanged false 2"], await ReadAsync());

        await SendAsync("third");
        await service.Services.GetRequiredService<HistoryEndStore>().FinishAndTrainAsync(default);
        Assert.Equal(
            ["HistoryStateChanged true 0", "OrderPlaced", "HistoryImported", "HistoryStateChanged false 1"],
            (await ReadAsync()).Skip(begun.Length + 1));

        Task SendAsync(string id, bool isImported = true) => IngestionFixture.SendAsync(service, "/v1/track", $$"""
            {"event":"Order Completed","userId":"u1","context":{"backfill":{{(isImported ? "true" : "false")}}},
             "properties":{"order_id":"{{id}}","products":[{"product_id":"p","price":1}]} }
            """);

        async Task<List<string>> ReadAsync()
        {
            await JobCycle.RunAsync<HistoryEndJob>(service);
            return await database.QueryAsync<string>(Published, null, default);
        }
    }
}
