using System.Text.Json.Nodes;
using Dapper;
using Ecom.Contracts.Models;
using Ecom.Contracts.Payments;
using Ecom.Features.Payments;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Recovery;
using Ecom.Fraud.Screening;
using Ecom.Hosting.Keys;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.Messaging.Pages;
using Ecom.OnlineState;
using Ecom.Testing;
using MassTransit;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Fraud;

/// <summary>Holds imported payments back until a test makes them due.</summary>
public sealed class ImportFixture : FraudFixture
{
    protected override Dictionary<string, string?> Settings { get; } = new() { ["Fraud:ImportWait"] = "03:00:00" };
}

/// <summary>An imported payment is scored only on earlier events, whatever the order of arrival.</summary>
public sealed class ImportOrderTests(ImportFixture fixture) : IClassFixture<ImportFixture>, IAsyncLifetime
{
    private static readonly DateTimeOffset _start = new(2024, 3, 1, 0, 0, 0, TimeSpan.Zero);

    public Task InitializeAsync() => SaveAsync(HistoryMarks.Begin());

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task A_shuffled_history_gives_the_same_vectors_as_an_ordered_one()
    {
        var history = new SyntheticHistory(_start.AddYears(1), payments: 520);
        await PublishAsync(history.Shuffled());
        await SaveAsync(HistoryMarks.End());
        await WaitUntilAsync(waiting: 0);

        foreach (var (paymentId, expected) in history.VectorsInOrder())
        {
            var vector = (await FindAsync(paymentId))!.Vector;
            Assert.Equal(
                PaymentRisk.Names.Select(name => (paymentId, name, expected[name])),
                PaymentRisk.Names.Select(name => (paymentId, name, vector[name])));
        }
    }

    [Fact]
    public async Task Training_learns_of_an_import_only_after_its_payments_are_scored()
    {
        var stored = new TaskCompletionSource<(HistoryStored Message, Decision? Last)>();
        var listener = fixture.First.Services.GetRequiredService<IBus>().ConnectReceiveEndpoint(queue =>
            queue.Handler<HistoryStored>(async end => stored.TrySetResult((end.Message, await FindAsync("last")))));
        await listener.Ready;
        string[] kinds = ["OrderPlaced", "PaymentAttempted"];

        await PublishAsync([new HistoryImported { EventId = Guid.NewGuid(), ImportedAt = _start, Kinds = kinds }]);
        await PublishAsync([Payment("last", "ending", day: 900)], before: 1);
        await SaveAsync(HistoryMarks.End());

        await Eventually.BeTrueAsync(() => stored.Task.IsCompleted);
        var (message, last) = await stored.Task;
        Assert.Equal(["PaymentAttempted"], message.Kinds);
        Assert.NotNull(last);
        await WaitUntilAsync(waiting: 0);
        await listener.StopAsync();
    }

    [Fact]
    public async Task During_an_import_only_the_earliest_long_waiting_payments_are_processed()
    {
        var payments = Enumerable.Range(0, 4).Select(day => Payment($"trickle-{day}", "trickle", day)).ToArray();
        await PublishAsync([payments[3], payments[2], payments[0]]);
        await PublishAsync([payments[1]], before: 3);
        await AgeAsync(hours: 4, $"message_id <> '{payments[1].EventId}'");
        await WaitUntilAsync(waiting: 3);
        Assert.NotNull(await FindAsync("trickle-0"));
        Assert.Null(await FindAsync("trickle-2"));

        await SaveAsync(HistoryMarks.End());
        await WaitUntilAsync(waiting: 0);
        foreach (var (day, payment) in payments.Index())
        {
            Assert.Equal(day, (await FindAsync(payment.PaymentId))!.Vector["customer_payments_7d"]);
        }
    }

    [Fact]
    public async Task A_payment_that_cannot_be_stored_is_parked_for_replay_without_blocking_others()
    {
        // PostgreSQL text cannot contain NUL.
        var bad = Payment("parked-1", "parked-1", -9) with { OrderId = "\0" };
        await PublishAsync([Payment("parked-0", "parked-0", -10), bad, Payment("parked-2", "parked-2", -8)]);
        await SaveAsync(HistoryMarks.End());
        await WaitUntilAsync(waiting: 0);

        Assert.NotNull(await FindAsync("parked-0"));
        Assert.NotNull(await FindAsync("parked-2"));
        var (id, queue, messageId) = await QueryAsync<(Guid, string, string)>(
            "select id, queue, message_id from parked_messages");
        Assert.Equal(("fraud-payment-attempted", bad.EventId.ToString()), (queue, messageId));

        await SaveAsync(HistoryMarks.Begin());
        using var ops = fixture.First.CreateClient(Scopes.Ops);
        (await ops.PostAsync(new Uri($"/v1/errors/{id}/replay", UriKind.Relative), null)).EnsureSuccessStatusCode();
        await WaitUntilAsync(waiting: 1);
        Assert.Equal(
            bad.EventId,
            await QueryAsync<Guid>("delete from parked_messages; delete from imported_messages returning message_id"));
    }

    [Fact]
    public async Task An_unreadable_payment_is_parked_without_blocking_others()
    {
        var bad = Payment("unread-0", "unread", -20);
        await PublishAsync([bad, Payment("unread-1", "unread", -19)]);
        await QueryAsync<int>($"update imported_messages set body = '7' where message_id = '{bad.EventId}'; select 1");
        await SaveAsync(HistoryMarks.End());
        await WaitUntilAsync(waiting: 0);

        Assert.NotNull(await FindAsync("unread-1"));
        Assert.Equal($"{bad.EventId}", await QueryAsync<string>("delete from parked_messages returning message_id"));
    }

    [Fact]
    public async Task An_import_waits_while_Redis_is_incomplete()
    {
        IServiceProvider[] replicas = [fixture.First.Services, fixture.Second.Services];
        await Task.WhenAll(replicas.SelectMany(replica => replica.GetServices<IHostedService>().OfType<StateRebuild>())
            .Select(rebuild => rebuild.StopAsync(default)));
        await QueryAsync<int>("update generations set lost_at = now(); select 1");
        await Task.WhenAll(replicas.Select(replica => replica.GetRequiredService<Generations>().RefreshAsync(default)));
        await PublishAsync([Payment("lost", "lost", -30)]);
        await SaveAsync(HistoryMarks.End());

        await JobCycle.RunAsync<ImportJob>(fixture.First, fixture.Second);
        await QueryAsync<int>("update generations set lost_at = null; select 1");
        await WaitUntilAsync(waiting: 0);

        Assert.False((await FindAsync("lost"))!.Degraded);
    }

    private static PaymentAttempted Payment(string id, string customer, int day) =>
        FraudFixture.Payment(id, customer, $"d-{customer}", _start.AddDays(day)) with { Backfill = true };

    private async Task PublishAsync(object[] messages, int before = 0)
    {
        var bus = fixture.First.Services.GetRequiredService<IBus>();
        await Task.WhenAll(messages.Select(message => bus.Publish(message)));
        await WaitUntilAsync(before + messages.Length);
    }

    private Task SaveAsync(HistoryStateChanged change) =>
        fixture.First.Services.GetRequiredService<ArrivingHistoryStore>().SaveAsync(change, default);

    private Task<int> AgeAsync(int hours, string condition) => QueryAsync<int>(
        $"update imported_messages set received_at = now() - interval '{hours} hours' where {condition}; select 1");

    private async Task WaitUntilAsync(int waiting)
    {
        using var ops = fixture.First.CreateClient(Scopes.Ops);
        await Eventually.ReadAsync(CountAsync, count => count == waiting);

        // Returns null while a server's health check times out.
        async Task<int?> CountAsync()
        {
            using var health = await ops.GetAsync(new Uri("/health/ready", UriKind.Relative));
            var queues = (await health.Content.ReadFromJsonAsync<JsonNode>())!["checks"]!.AsArray()
                .Single(check => (string?)check!["name"] == "queues");
            return (int?)queues!["data"]?["fraud-imports"]?["messages"];
        }
    }

    private Task<Decision?> FindAsync(string paymentId) =>
        fixture.First.Services.GetRequiredService<DecisionStore>().FindAsync(paymentId, default);

    private async Task<T> QueryAsync<T>(string sql)
    {
        await using var connection = new NpgsqlConnection(fixture.Database.ConnectionString);
        return await connection.QuerySingleAsync<T>(sql);
    }
}
