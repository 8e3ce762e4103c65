using System.Text.Json;
using Dapper;
using Ecom.Fraud.Alerts;
using Ecom.Hosting.Keys;
using Ecom.IntegrationTests.Messaging;
using Ecom.Messaging;
using Ecom.Samples;
using Ecom.Testing;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using RabbitMQ.Client;
using Xunit;

namespace Ecom.IntegrationTests.Fraud;

/// <summary>Runs the sample from docs/integrate/alerts.md as a team would.</summary>
public sealed class SampleConsumerTests(FraudFixture fixture) : IClassFixture<FraudFixture>
{
    [Fact]
    public async Task The_sample_handles_each_version_once_retries_and_dead_letters_broken_messages()
    {
        await using var channel = await fixture.First.Services.GetRequiredService<Broker>().OpenChannelAsync(default);
        await channel.BasicPublishAsync("", AlertConsumer.Queue, mandatory: true, "not json"u8.ToArray());
        using var client = fixture.First.CreateClient(Scopes.Fraud);
        for (var i = 1; i <= 5; i++)
        {
            (await client.PostAsJsonAsync("/v1/assess", new
            {
                paymentId = $"s-{i}", customerId = $"s-c{i}", amount = 5_000, currency = "GBP",
                cardFingerprint = $"s-k{i}", deviceId = "d-s",
            })).EnsureSuccessStatusCode();
        }

        var handled = new List<string>();
        var wasUnavailable = false;
        var broker = fixture.First.Services.GetRequiredService<IConfiguration>().GetConnectionString("RabbitMq")!;
        var consumer = new AlertConsumer(new Uri(broker), (alert, _) =>
        {
            if (!wasUnavailable)
            {
                wasUnavailable = true;
                return Task.FromResult(Handling.TryAgain);
            }

            lock (handled)
            {
                handled.Add($"{alert.Type} {alert.Version} {alert.Body.GetProperty("paymentId").GetString()}");
            }

            return Task.FromResult(Handling.Done);
        });
        using var stop = new CancellationTokenSource();
        var running = consumer.RunAsync(stop.Token);
        await Eventually.BeTrueAsync(() => Task.FromResult(GetCount(handled) == 3));
        await using (var connection = new NpgsqlConnection(fixture.Database.ConnectionString))
        {
            await connection.ExecuteAsync("update alert_events set published_at = null where routing_key is not null");
        }

        await Eventually.BeTrueAsync(async () => await WaitingAsync() == 0);
        var sentinel = JsonSerializer.SerializeToUtf8Bytes(
            new { alertId = Guid.NewGuid(), version = 1, paymentId = "last" });
        await channel.BasicPublishAsync(
            "", AlertConsumer.Queue, mandatory: true, new BasicProperties { Type = "Sentinel" }, sentinel);
        await Eventually.BeTrueAsync(() => GetCount(handled) > 3);
        Assert.Equal(
            ["FraudAlertRaised 1 s-3", "FraudAlertRaised 1 s-4", "FraudAlertUpdated 2 s-5", "Sentinel 1 last"],
            handled.Order());
        await Requeue.RepeatedlyAsync(channel, AlertRelayJob.DeadLetterQueue);
        var dead = await Eventually.ReadAsync(
            () => channel.BasicGetAsync(AlertRelayJob.DeadLetterQueue, autoAck: true), got => got is not null);
        Assert.Equal("not json", System.Text.Encoding.UTF8.GetString(dead!.Body.Span));
        await stop.CancelAsync();
        await running;
    }

    private async Task<long> WaitingAsync()
    {
        await using var connection = new NpgsqlConnection(fixture.Database.ConnectionString);
        return await connection.ExecuteScalarAsync<long>(
            "select count(*) from alert_events where published_at is null and routing_key is not null");
    }

    private static int GetCount(List<string> handled)
    {
        lock (handled)
        {
            return handled.Count;
        }
    }
}
