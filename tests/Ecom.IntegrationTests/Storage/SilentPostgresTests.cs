using System.Text.Json.Nodes;
using Ecom.Cli.Services;
using Ecom.Hosting.Keys;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.IntegrationTests.Ingestion;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Storage;

public sealed class SilentPostgresTests(Backends backends) : IClassFixture<Backends>
{
    // No other time limit ends a request in these tests.
    private const string LongTimeouts = ";Timeout=600;Command Timeout=600";

    [Fact]
    public async Task A_payment_and_a_single_event_get_503_and_count_once_while_a_batch_waits()
    {
        var postgres = await backends.StartOwnPostgresAsync();
        await using var ingestion = await StartAsync("ingestion", await postgres.CreateDatabaseAsync("ingestion"));
        await using var fraud = await StartAsync("fraud", await postgres.CreateDatabaseAsync("fraud"));
        Task<Reply>? batch = null;

        await postgres.WhileFrozenAsync(async () =>
        {
            batch = IngestionFixture.SendAsync(ingestion, "/v1/batch", IngestionFixture.Batch(View("imported")));
            foreach (var reply in await Task.WhenAll(TrackAsync(ingestion, "retried"), AssessAsync()))
            {
                Assert.Equal((503, TimeSpan.FromSeconds(2)), (reply.Status, reply.Headers.RetryAfter?.Delta));
                Assert.StartsWith("The request may still take effect", reply.Body.GetProperty("detail").GetString());
            }

            // The writer is busy by now, so this event never reaches a transaction.
            Assert.Equal(503, (await TrackAsync(ingestion, "dropped")).Status);
        });

        Assert.Equal("accepted", (await batch!).GetStatus(0));
        Assert.Equal((202, 200), ((await TrackAsync(ingestion, "retried")).Status, (await AssessAsync()).Status));
        await using var database = new NpgsqlConnection($"{postgres.ConnectionString};Database=ecom;Pooling=false");
        Assert.Equal((2, 1), await database.QuerySingleAsync<(int, int)>(
            "select (select count(*)::int from ingestion.events), count(*)::int from fraud.decisions", null, default));

        Task<Reply> AssessAsync() => IngestionFixture.SendAsync(
            fraud, "/v1/assess", """{"paymentId":"p1","amount":100,"currency":"GBP"}""", Scopes.Assess);
    }

    [Fact]
    public async Task An_event_that_is_only_slow_is_accepted()
    {
        var database = await backends.CreateDatabaseAsync("ingestion");
        await using var ingestion = await StartAsync("ingestion", database);
        await using var holder = new NpgsqlConnection($"{database.ConnectionString};Pooling=false");
        await holder.OpenAsync();
        await using var erasure = await holder.BeginTransactionAsync();
        await ErasureLock.TakeAsync(holder, default);

        var reply = TrackAsync(ingestion, "slow");
        await BlockedSessions.WaitAsync(holder, duration: TimeSpan.FromSeconds(8));
        await erasure.CommitAsync();

        Assert.Equal(202, (await reply).Status);
    }

    [Fact]
    public async Task Health_says_when_the_server_has_no_free_connections()
    {
        var postgres = await backends.StartOwnPostgresAsync();
        await postgres.ExecuteAsync("alter system set max_connections = 20");
        await postgres.StopAsync();
        await postgres.StartAsync();
        var database = await postgres.CreateDatabaseAsync(FollowingService.Name);
        await using var service = await FollowingService.StartAsync(database);
        using var client = service.CreateClient();
        await using var others = NpgsqlDataSource.Create($"{database.ConnectionString};Pooling=false");
        var taken = new List<NpgsqlConnection>();

        while (await Record.ExceptionAsync(async () => taken.Add(await others.OpenConnectionAsync())) is null)
        {
        }

        Assert.Equal("PostgreSQL has no free connections.", await ReadWarningAsync());
        taken.ForEach(connection => connection.Dispose());
        await Eventually.ReadAsync(ReadWarningAsync, warning => warning is null);

        async Task<string?> ReadWarningAsync()
        {
            using var response = await client.GetAsync("/health/ready?brief=true");
            return HealthNotes.From(await response.Content.ReadFromJsonAsync<JsonNode>()).Warning;
        }
    }

    private static string View(string id) => IngestionFixture.View(id, userId: id);

    private static Task<Reply> TrackAsync(ServiceHost ingestion, string id) =>
        IngestionFixture.SendAsync(ingestion, "/v1/track", View(id));

    private async Task<ServiceHost> StartAsync(string service, TestDatabase database) =>
        await HostedSystem.StartServiceAsync(service, new Dictionary<string, string?>
        {
            ["ConnectionStrings:Postgres"] = database.ConnectionString + LongTimeouts,
            ["ConnectionStrings:Redis"] = await backends.CreateRedisDatabaseAsync(),
            ["ConnectionStrings:RabbitMq"] = $"{await backends.CreateVirtualHostAsync()}",
            ["Services:Ingestion"] = AbsentService.Address,
        });
}
