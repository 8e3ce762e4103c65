using System.Collections.Concurrent;
using System.Text;
using System.Text.Json;
using Dapper;
using Ecom.Contracts.Orders;
using Ecom.Forecasting;
using Ecom.Hosting.Keys;
using Ecom.Messaging;
using Ecom.Messaging.Pages;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using MassTransit;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using RabbitMQ.Client;
using Xunit;

namespace Ecom.IntegrationTests.Messaging;

/// <summary>Tests pages with forecasting, which publishes orders to itself as ingestion would.</summary>
public sealed class PageTests(Backends backends) : IClassFixture<Backends>, IAsyncLifetime
{
    private const string Queue = "forecasting-live";
    private const string Exchange = "Ecom.Contracts.Orders:OrderPlaced";
    private readonly Deliveries _deliveries = new();
    private ServiceHost _service = null!;

    private NpgsqlDataSource Database => _service.Services.GetRequiredService<NpgsqlDataSource>();

    private Broker Broker => _service.Services.GetRequiredService<Broker>();

    public async Task InitializeAsync() => _service = await ServiceHost.StartAsync(
        app =>
        {
            app.AddForecasting();
            app.Services.AddSingleton<IConsumeObserver>(_deliveries);
            app.Services.Configure<MessagingOptions>(options =>
                options.RetryDelays = options.LaterRetryDelays = [TimeSpan.FromMilliseconds(10)]);
        },
        app => app.MapForecasting(),
        new Dictionary<string, string?>
        {
            ["ConnectionStrings:Postgres"] = (await backends.CreateDatabaseAsync("forecasting")).ConnectionString,
            ["ConnectionStrings:RabbitMq"] = (await backends.CreateVirtualHostAsync()).ToString(),

            // Two workers may divide the same rows between them, which changes the sizes of the pages.
            ["Messaging:RelayWorkers"] = "1",
        });

    public async Task DisposeAsync() => await _service.DisposeAsync();

    [Fact]
    public async Task Services_get_pages_and_other_subscribers_single_messages_even_after_a_reconnect()
    {
        await using var channel = await Broker.OpenChannelAsync(default);
        await channel.QueueDeclareAsync("shop", durable: true, exclusive: false, autoDelete: false);
        var bus = _service.Services.GetRequiredService<IBusControl>();
        await bus.StopAsync();
        await bus.StartAsync();
        await channel.QueueBindAsync("shop", Exchange, string.Empty);

        var sent = await PublishAsync("many", 250);
        await AwaitOrdersAsync(250);
        sent = [.. sent, .. await PublishAsync("few", 3)];
        await AwaitOrdersAsync(253);

        Assert.Equal([1, 1, 1, 250], _deliveries.Sizes.Order());
        var received = new List<Guid>();
        while (await channel.BasicGetAsync("shop", autoAck: true) is { } delivery)
        {
            received.Add(JsonElement.Parse(delivery.Body.Span).GetProperty("messageId").GetGuid());
        }

        Assert.Equal(sent.Order(), received.Order());
    }

    [Fact]
    public async Task A_message_that_fails_in_a_page_is_parked_alone_under_its_own_id()
    {
        await ExecuteAsync("alter table order_lines add constraint trial check (order_id <> 'order-7')");

        var sent = await PublishAsync("order", 20);

        var parked = await ReadParkedAsync();
        Assert.Equal(sent[7], parked.GetProperty("messageId").GetGuid());
        await AwaitOrdersAsync(19);

        await ExecuteAsync("alter table order_lines drop constraint trial");
        using var ops = _service.CreateClient(Scopes.Ops);
        using var replay = await ops.PostAsync($"/v1/errors/{parked.GetProperty("id")}/replay", null);
        await AwaitOrdersAsync(20);
    }

    [Fact]
    public async Task In_flight_messages_count_as_waiting()
    {
        using var client = _service.CreateClient();
        await using (var connection = await Database.OpenConnectionAsync())
        {
            await using var transaction = await connection.BeginTransactionAsync();
            await connection.ExecuteAsync("lock order_lines in share mode");
            await PublishAsync("order", 30);
            await Eventually.ReadAsync(() => ReadWaitingAsync(client), waiting => waiting == 30);
            await PublishAsync("single", 1);
            await Eventually.ReadAsync(() => ReadWaitingAsync(client), waiting => waiting == 31);
        }

        await Eventually.ReadAsync(() => ReadWaitingAsync(client), waiting => waiting == 0);
    }

    [Fact]
    public async Task History_is_applied_page_by_page_and_a_live_message_overtakes_it()
    {
        await using (var connection = await Database.OpenConnectionAsync())
        {
            await using var transaction = await connection.BeginTransactionAsync();
            await connection.ExecuteAsync("lock order_lines in share mode");
            for (var size = 2; size <= 6; size++)
            {
                await PublishAsync($"order-{size}", size, isBulk: true);
                await Eventually.ReadAsync(
                    () => _service.Services.GetRequiredService<Outbox>().ReadBacklogAsync(default),
                    backlog => backlog.Rows == 0);
            }

            await Eventually.BeTrueAsync(() => !_deliveries.Sizes.IsEmpty);
            await PublishAsync("single", 1);
            await Eventually.BeTrueAsync(() => _deliveries.Sizes.Contains(1));
        }

        await AwaitOrdersAsync(21);
        Assert.Equal([2, 1, 3, 4, 5, 6], _deliveries.Sizes);
    }

    [Fact]
    public async Task History_waits_for_an_unavailable_database_instead_of_filling_the_live_queue()
    {
        // A sequence counts the attempts although they are rolled back.
        await ExecuteAsync("""
            create sequence attempts;
            create function refuse() returns trigger language plpgsql as $$ begin
                if nextval('attempts') <= 6 then raise exception 'planted' using errcode = '57P03'; end if;
                return new;
            end $$;
            create trigger refuse before insert on order_lines for each row execute function refuse()
            """);

        await PublishAsync("order", 5, isBulk: true);

        await AwaitOrdersAsync(5);
        Assert.Equal([5], _deliveries.Sizes);
    }

    [Fact]
    public async Task An_abandoned_page_is_redelivered_singly_and_only_the_unreadable_message_is_parked()
    {
        OutboxRow[] rows = [Row("first"), Row("half", """{"orderId":"half","ofLaterVersion":1}"""), Row("last")];
        await using var channel = await Broker.OpenChannelAsync(default);

        await channel.BasicPublishAsync(
            string.Empty, "forecasting_error", Envelopes.Wrap(Guid.NewGuid(), rows, DateTimeOffset.UnixEpoch));

        Assert.Equal(rows[1].MessageId, (await ReadParkedAsync()).GetProperty("messageId").GetGuid());
        await AwaitOrdersAsync(2);
        Assert.Equal([1, 1], _deliveries.Sizes);
    }

    [Fact]
    public async Task An_unreadable_message_is_extracted_from_its_page_unchanged()
    {
        OutboxRow[] rows = [Row("first"), Row("half", """{"orderId":"half","ofLaterVersion":1}"""), Row("last")];
        await using var channel = await Broker.OpenChannelAsync(default);
        var properties = new BasicProperties { ContentType = "application/vnd.masstransit+json" };

        await channel.BasicPublishAsync(
            string.Empty, Queue, true, properties, Envelopes.Wrap(Guid.NewGuid(), rows, DateTimeOffset.UnixEpoch));

        var parked = await ReadParkedAsync();
        using var ops = _service.CreateClient(Scopes.Ops);
        Assert.Contains("ofLaterVersion", await ops.GetStringAsync($"/v1/errors/{parked.GetProperty("id")}"));
        Assert.Equal(rows[1].MessageId, parked.GetProperty("messageId").GetGuid());
        await AwaitOrdersAsync(2);
        Assert.Equal([3], _deliveries.Sizes);
    }

    private static OutboxRow Row(string orderId, string? json = null) => new(
        Guid.NewGuid(),
        typeof(OrderPlaced).AssemblyQualifiedName!,
        json is null ? Outbox.Serialize(TeaOrder.Create(orderId)) : Encoding.UTF8.GetBytes(json),
        TraceParent: null);

    private static async Task<int> ReadWaitingAsync(HttpClient client) =>
        (await client.GetFromJsonAsync<JsonElement>("/health/ready")).GetProperty("checks").EnumerateArray()
        .Single(check => check.GetProperty("name").GetString() == "queues")
        .GetProperty("data").GetProperty(Queue).GetProperty("messages").GetInt32();

    private async Task<JsonElement> ReadParkedAsync()
    {
        using var ops = _service.CreateClient(Scopes.Ops);
        var errors = await Eventually.ReadAsync(
            () => ops.GetFromJsonAsync<JsonElement>("/v1/errors"),
            page => page.GetProperty("items").GetArrayLength() > 0);
        return Assert.Single(errors.GetProperty("items").EnumerateArray());
    }

    private async Task<Guid[]> PublishAsync(string name, int count, bool isBulk = false)
    {
        OutboxMessage[] messages =
        [
            .. Enumerable.Range(0, count).Select(number => TeaOrder.Create($"{name}-{number}"))
                .Select(order => new OutboxMessage(order.EventId, order) { IsBulk = isBulk }),
        ];
        await using var connection = await Database.OpenConnectionAsync();
        await _service.Services.GetRequiredService<Outbox>().AddAsync(connection, messages, default);
        return [.. messages.Select(message => message.MessageId)];
    }

    private async Task ExecuteAsync(string sql)
    {
        await using var command = Database.CreateCommand(sql);
        await command.ExecuteNonQueryAsync();
    }

    private async Task AwaitOrdersAsync(long count) => await Eventually.ReadAsync(
        async () =>
        {
            await using var command = Database.CreateCommand("select count(*) from order_lines");
            return (long)(await command.ExecuteScalarAsync())!;
        },
        orders => orders == count);

    // Records the number of orders in each delivery.
    private sealed class Deliveries : IConsumeObserver
    {
        public ConcurrentQueue<int> Sizes { get; } = [];

        public Task PreConsume<T>(ConsumeContext<T> context)
            where T : class
        {
            Sizes.Enqueue(context.Message is Page page ? page.Items.Count : 1);
            return Task.CompletedTask;
        }

        public Task PostConsume<T>(ConsumeContext<T> context)
            where T : class => Task.CompletedTask;

        public Task ConsumeFault<T>(ConsumeContext<T> context, Exception exception)
            where T : class => Task.CompletedTask;
    }
}
