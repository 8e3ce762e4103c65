using Ecom.Api.Fraud;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Setup;
using Ecom.Fraud.Alerts;
using Ecom.Hosting.Keys;
using Ecom.Messaging;
using Ecom.Samples;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using RabbitMQ.Client;
using RabbitMQ.Client.Exceptions;
using Xunit;

namespace Ecom.IntegrationTests.Fraud;

public sealed class AlertAccountTests(FraudFixture fixture, Backends backends)
    : IClassFixture<FraudFixture>, IClassFixture<Backends>
{
    private const string Queue = AlertRelayJob.Queue;

    [Fact]
    public async Task The_sample_consumes_and_dead_letters_with_the_account_that_the_api_names()
    {
        var account = await CreateAsync();
        await using var channel = await fixture.First.Services.GetRequiredService<Broker>().OpenChannelAsync(default);
        var alert = """{"alertId": "01a2c921-6d31-7e62-80a5-eb50bd6972dd", "version": 1}"""u8.ToArray();
        await channel.BasicPublishAsync("", Queue, mandatory: true, alert);
        await channel.BasicPublishAsync("", Queue, mandatory: true, "not json"u8.ToArray());
        using var client = fixture.First.CreateClient(Scopes.Fraud);
        await Eventually.ReadAsync(ReadAsync, queue => queue is { Waiting: 2, Consumers: 0, DeadLetters: 0 });

        using var stop = new CancellationTokenSource();
        var running = new AlertConsumer(new Uri(account.Address), (_, _) => Task.FromResult(Handling.Done))
            .RunAsync(stop.Token);

        var state = await Eventually.ReadAsync(ReadAsync, now => now is { Waiting: 0, Consumers: 1, DeadLetters: 1 });
        Assert.Equal(account.User, state!.User);
        await stop.CancelAsync();
        await running;

        Task<AlertQueue?> ReadAsync() => client.GetFromJsonAsync<AlertQueue>("/v1/alerts/queue");
    }

    [Fact]
    public async Task The_account_can_purge_its_queue_but_cannot_publish_configure_or_read_elsewhere()
    {
        await using var connection = await ConnectAsync(await CreateAsync());
        Func<IChannel, Task>[] forbidden =
        [
            channel => channel.BasicPublishAsync("", Queue, "{}"u8.ToArray()).AsTask(),
            channel => channel.BasicPublishAsync(AlertRelayJob.Exchange, "alert.x", "{}"u8.ToArray()).AsTask(),
            channel => channel.QueueDeclareAsync(),
            channel => channel.QueueDeleteAsync(Queue),
            channel => channel.QueueBindAsync(Queue, "amq.fanout", ""),
            channel => channel.QueueUnbindAsync(Queue, AlertRelayJob.Exchange, "alert.#"),
            channel => channel.ExchangeDeclareAsync("other", ExchangeType.Fanout),
            channel => channel.ExchangeDeleteAsync(AlertRelayJob.Exchange),
            channel => channel.BasicGetAsync(AlertRelayJob.DeadLetterQueue, autoAck: true),
            channel => channel.BasicGetAsync("fraud-live", autoAck: true),
            channel => channel.QueuePurgeAsync("fraud-live"),
        ];

        foreach (var operation in forbidden)
        {
            await using var channel = await connection.CreateChannelAsync(new CreateChannelOptions(true, true));
            await Assert.ThrowsAnyAsync<OperationInterruptedException>(() => operation(channel));
            Assert.Equal(Constants.AccessRefused, channel.CloseReason!.ReplyCode);
        }

        await using var allowed = await connection.CreateChannelAsync();
        await allowed.QueuePurgeAsync(Queue);
    }

    [Fact]
    public async Task A_new_password_ends_the_old_one_and_its_connections()
    {
        var old = await CreateAsync();
        await using var connection = await ConnectAsync(old);

        var current = await CreateAsync();

        await Eventually.BeTrueAsync(() => !connection.IsOpen);
        Assert.False(await old.CanConnectAsync(default));
        Assert.True(await current.CanConnectAsync(default));
    }

    [Fact]
    public async Task A_wrong_administrator_is_reported_only_if_the_account_needs_a_change()
    {
        var account = await CreateAsync();
        var wrong = new UriBuilder(backends.BrokerManagement) { Password = "mistyped" }.Uri;

        await account.EnsureAsync(wrong, default);
        var failure = await Assert.ThrowsAsync<SetupException>(
            () => new AlertAccount(account.Address, "next").EnsureAsync(wrong, default));

        Assert.Contains("401", failure.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("mistyped", failure.Message, StringComparison.Ordinal);
        Assert.True(await account.CanConnectAsync(default));
    }

    private static Task<IConnection> ConnectAsync(AlertAccount account) =>
        new ConnectionFactory { Uri = new Uri(account.Address), AutomaticRecoveryEnabled = false }
            .CreateConnectionAsync();

    private async Task<AlertAccount> CreateAsync()
    {
        var broker = fixture.First.Services.GetRequiredService<IConfiguration>().GetConnectionString("RabbitMq")!;
        var account = new AlertAccount(broker, SecretsFolder.CreatePassword());
        await account.EnsureAsync(backends.BrokerManagement, default);
        return account;
    }
}
