using System.Collections.Concurrent;
using System.Text.Json;
using Dapper;
using Ecom.Messaging;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using RabbitMQ.Client;
using RabbitMQ.Client.Events;
using Xunit;

namespace Ecom.IntegrationTests.Ingestion;

/// <summary>Tests that a feed waits in the outbox for a busy subscriber, and that nothing else does.</summary>
public sealed class LiveFirstTests(IngestionFixture ingestion) : IClassFixture<IngestionFixture>, IAsyncLifetime
{
    private const string Exchange = "Ecom.Contracts.Catalogue:ProductChanged";
    private const int Feed = 1_000;

    private readonly string _queue = $"{Guid.NewGuid():N}-product-changed";
    private readonly ConcurrentQueue<string> _received = [];
    private readonly TaskCompletionSource _resumed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private ServiceHost _service = null!;
    private NpgsqlDataSource _database = null!;
    private IChannel _channel = null!;

    private BulkPacer Pacer => _service.Services.GetRequiredService<BulkPacer>();

    // The subscriber takes one message, and no more until the test resumes it.
    public async Task InitializeAsync()
    {
        (_service, _database) = await ingestion.StartIsolatedAsync(
            null, ("Messaging:Subscribers:0", _queue), ("Messaging:RelayWorkers", "1"));
        Pacer.StallTimeout = TimeSpan.MaxValue;
        _channel = await _service.Services.GetRequiredService<Broker>().OpenChannelAsync(default);
        await _channel.ExchangeDeclareAsync(Exchange, ExchangeType.Fanout, durable: true);
        await _channel.QueueDeclareAsync(_queue, durable: true, exclusive: false, autoDelete: false);
        await _channel.QueueBindAsync(_queue, Exchange, string.Empty);
        await _channel.BasicQosAsync(0, prefetchCount: 1, global: false);
        var consumer = new AsyncEventingBasicConsumer(_channel);
        consumer.ReceivedAsync += async (_, delivery) =>
        {
            var product = JsonElement.Parse(delivery.Body.Span).GetProperty("message");
            _received.Enqueue(product.GetProperty("productId").GetString()!);
            await _resumed.Task;
            await _channel.BasicAckAsync(delivery.DeliveryTag, multiple: false);
        };
        await _channel.BasicConsumeAsync(_queue, autoAck: false, consumer);
    }

    public async Task DisposeAsync()
    {
        _resumed.TrySetResult();
        await _channel.QueueDeleteAsync(_queue);
        await _channel.DisposeAsync();
        await _service.DisposeAsync();
        await _database.DisposeAsync();
    }

    [Fact]
    public async Task A_single_change_overtakes_a_feed_and_the_subscriber_gets_every_product()
    {
        await SendFeedAsync();
        await AwaitOutboxAsync(Feed - BatchLimit.MaxRows);

        await IngestionFixture.SendAsync(
            _service, "/v1/products/live", """{"name":"Mug","stock":0}""", method: HttpMethod.Put);
        await AwaitOutboxAsync(Feed - BatchLimit.MaxRows);
        _resumed.SetResult();

        await Eventually.ReadAsync(() => Task.FromResult(_received.Count), count => count == Feed + 1);
        Assert.Equal("live", _received.ElementAt(BatchLimit.MaxRows));
        Assert.Equal(Feed + 1, _received.Distinct().Count());
    }

    [Fact]
    public async Task A_stuck_subscriber_does_not_hold_up_a_feed()
    {
        Pacer.StallTimeout = TimeSpan.Zero;

        await SendFeedAsync();

        await AwaitOutboxAsync(0);
        Assert.InRange(_received.Count, 0, 1);
    }

    [Fact]
    public async Task A_feed_that_is_held_back_is_not_reported_as_overdue()
    {
        await SendFeedAsync();
        await AwaitOutboxAsync(Feed - BatchLimit.MaxRows);
        await using var connection = await _database.OpenConnectionAsync();
        await connection.ExecuteAsync("update outbox set created_at = now() - interval '1 day'");

        var backlog = await _service.Services.GetRequiredService<Outbox>().ReadBacklogAsync(default);

        Assert.InRange(backlog.OverdueSeconds, 0, backlog.OldestSeconds / 2);
    }

    private async Task SendFeedAsync()
    {
        foreach (var numbers in Enumerable.Range(0, Feed).Chunk(500))
        {
            var products = numbers.Select(number => new { product_id = $"p{number}", name = "Tea" });
            var reply = await IngestionFixture.SendAsync(
                _service, "/v1/products/bulk", JsonSerializer.Serialize(new { products }), method: HttpMethod.Put);
            Assert.Equal(202, reply.Status);
        }
    }

    private async Task AwaitOutboxAsync(long rows) => await Eventually.ReadAsync(
        () => _service.Services.GetRequiredService<Outbox>().ReadBacklogAsync(default), one => one.Rows == rows);
}
