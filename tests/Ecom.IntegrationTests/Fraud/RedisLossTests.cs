using System.Globalization;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using Dapper;
using Ecom.Api.Fraud;
using Ecom.Fraud;
using Ecom.Fraud.Payments;
using Ecom.Fraud.Recovery;
using Ecom.Fraud.Screening;
using Ecom.Hosting.Keys;
using Ecom.Ingestion;
using Ecom.Messaging;
using Ecom.OnlineState;
using Ecom.Storage.Redis;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using MassTransit;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using StackExchange.Redis;
using Xunit;

namespace Ecom.IntegrationTests.Fraud;

/// <summary>Fraud's state in Redis is lost and rebuilt from its decisions and ingestion's log.</summary>
public sealed class RedisLossTests(Backends backends) : IClassFixture<Backends>, IAsyncLifetime
{
    private static readonly JsonSerializerOptions _json =
        new(JsonSerializerDefaults.Web) { Converters = { new JsonStringEnumConverter() } };

    private readonly DateTimeOffset _now = TimeProvider.System.GetUtcNow();
    private readonly ConsumedEvents _consumed = new();
    private ServiceHost _ingestion = null!;
    private ServiceHost _fraud = null!;
    private TestDatabase _database = null!;
    private OwnRedis _server = null!;
    private ConnectionMultiplexer _redis = null!;
    private HttpClient _client = null!;
    private PooledVirtualHost _broker = null!;

    private Generation Active => _fraud.Services.GetRequiredService<Generations>().Active;

    public async Task InitializeAsync()
    {
        _broker = await backends.BorrowVirtualHostAsync("fraud");
        var broker = _broker.Address.ToString();
        _ingestion = await ServiceHost.StartAsync(
            builder => builder.AddIngestion(),
            app => app.MapIngestion(),
            new Dictionary<string, string?>
            {
                ["ConnectionStrings:Postgres"] = (await backends.CreateDatabaseAsync("ingestion")).ConnectionString,
                ["ConnectionStrings:RabbitMq"] = broker,
                ["Messaging:Subscribers:0"] = "fraud-live",
            });
        _database = await backends.CreateDatabaseAsync("fraud");
        _server = await backends.StartOwnRedisAsync();

        // If Redis timed out at startup, the service would replace the first generation. It still reconnects quickly.
        var redis = _server.Configuration + ",connectRetry=60,asyncTimeout=60000";
        _redis = await ConnectionMultiplexer.ConnectAsync(redis + ",allowAdmin=true");
        _fraud = await ServiceHost.StartAsync(
            builder => builder.AddFraud(),
            app => app.MapFraud(),
            new Dictionary<string, string?>
            {
                ["ConnectionStrings:Postgres"] = _database.ConnectionString,
                ["ConnectionStrings:Redis"] = redis + ",connectTimeout=1000",
                ["ConnectionStrings:RabbitMq"] = broker,
                ["Services:Ingestion"] = _ingestion.Address.ToString(),
            });
        _fraud.Services.GetRequiredService<IBusControl>().ConnectConsumeObserver(_consumed);
        _client = _fraud.CreateClient(Scopes.Admin);
    }

    public async Task DisposeAsync()
    {
        _client.Dispose();
        await _fraud.DisposeAsync();
        await _ingestion.DisposeAsync();
        _broker.Dispose();
        await _redis.DisposeAsync();
    }

    [Fact]
    public async Task State_is_rebuilt_exactly_and_decisions_are_marked_degraded_meanwhile()
    {
        await SeedAsync();
        var before = await StoredHashes.ReadAsync(_redis, 1);
        Assert.True(before.Count > 10, $"{before.Count} states are too few to mean anything.");

        // Pause the rebuild until the test has seen a degraded decision.
        var paused = await PausedJob.BeginAsync(_fraud, "rebuild");
        await FlushAsync();
        var meanwhile = await AssessAsync("meanwhile", "m", "d-m");
        await paused.EndAsync();
        Assert.True(meanwhile.Degraded);
        Assert.True((await _client.GetFromJsonAsync<DecisionResponse>("/v1/decisions/meanwhile", _json))!.Degraded);

        var generation = await ActiveAsync(after: 1);
        var after = await StoredHashes.ReadAsync(_redis, generation.GetProperty("number").GetInt32());
        foreach (var (entity, fields) in before)
        {
            Assert.Equal(fields, after[entity]);
        }

        Assert.True(after.ContainsKey("{device:d-m}"));
        var probe = 0;
        await Eventually.BeTrueAsync(async () => !(await AssessAsync($"probe-{probe++}", "m", "d-m")).Degraded);
        var next = await AssessAsync("next", "c1", "d1");
        Assert.False(next.Degraded);
        Assert.Equal((4, 1), (next.Features["device_payments_1h"], next.Features["device_failures_1h"]));
    }

    [Fact]
    public async Task Writes_lost_in_a_Redis_crash_are_replayed_in_place_and_the_others_count_once()
    {
        await WaitForPositionAsync();
        await SeedAsync();
        var file = _server.ReadFiles();
        await SeedAsync(round: 1);
        var before = await StoredHashes.ReadAsync(_redis, 1);
        await _server.StopAsync();
        _server.ReplaceFiles(file);
        await _server.StartAsync();

        await Eventually.BeTrueAsync(async () => _redis.IsConnected && await IsRecoveredAsync());
        Assert.Equal(1, Active.Number);
        await AssertRestoredAsync(before);
    }

    [Fact]
    public async Task A_requested_rebuild_compares_both_generations_while_payments_arrive()
    {
        await SeedAsync();
        using var begun = await _client.PostAsync("/v1/generations?verify=1000", null);
        begun.EnsureSuccessStatusCode();
        var sent = 0;
        await Eventually.BeTrueAsync(async () =>
        {
            var i = sent++;
            Assert.False((await AssessAsync($"during-{i}", $"c{i % 3}", $"d{i % 3}", succeeded: i % 2 == 0)).Degraded);
            return Active.Number > 1;
        });

        var generation = await ActiveAsync(after: 1);

        Assert.True(generation.GetProperty("compared").GetInt32() > 10);
        Assert.Equal(0, generation.GetProperty("differing").GetInt32());
    }

    [Fact]
    public async Task An_interrupted_rebuild_resumes_from_its_checkpoint()
    {
        await SeedAsync();
        var place = new RebuildPosition { Payment = new PaymentKey("c1", "before-4"), Payments = 1_000 };
        await ExecuteAsync($"""
            insert into generations (generation, state, definitions, epoch, done, reached)
            select generation + 1, 'building', definitions, epoch, 1000, '{place.Encode()}'
            from generations where state = 'active'
            """);

        var generation = await ActiveAsync(after: 1);
        Assert.Equal(1_000 + 5 + 12, generation.GetProperty("done").GetInt32());
        var log = await _fraud.Services.GetRequiredService<MessageLog>().ReadAsync(null, default);
        Assert.Equal(12, await _fraud.Services.GetRequiredService<LogLength>().EstimateAsync(default));
        Assert.Equal(12, log.Events);
        Assert.Equal(0, await ScalarAsync("select count(reached) from generations"));
        var next = await AssessAsync("next", "c1", "d1");
        Assert.Equal((1, 0), (next.Features["device_payments_1h"], next.Features["device_failures_1h"]));
    }

    [Fact]
    public async Task A_rebuild_that_was_interrupted_a_week_ago_starts_again()
    {
        await SeedAsync();
        var before = await StoredHashes.ReadAsync(_redis, 1);

        await ExecuteAsync($"""
            insert into generations (generation, state, definitions, epoch, created_at, reached)
            select 2, 'building', definitions, epoch, now() - interval '7 days',
                '{new RebuildPosition { Payment = null }.Encode()}'
            from generations
            """);

        Assert.Equal(3, (await ActiveAsync(after: 1)).GetProperty("number").GetInt32());
        Assert.Equal(0, await ScalarAsync("select count(reached) from generations"));
        await AssertRestoredAsync(before);
    }

    [Fact]
    public async Task A_rebuild_reads_each_payment_once_by_customer_and_guests_first()
    {
        foreach (var number in Enumerable.Range(0, 9))
        {
            await AssessAsync($"p{number}", $"c{number % 3}", "d1");
        }

        await ExecuteAsync("update decisions set customer_id = null where customer_id = 'c2'");

        foreach (var limit in new[] { 1, 2, 3, 10 })
        {
            Assert.Equal(["p2", "p5", "p8", "p0", "p3", "p6", "p1", "p4", "p7"], await PaymentsAsync(limit));
        }
    }

    [Fact]
    public async Task A_payment_that_a_crash_left_uncounted_is_counted_by_a_job()
    {
        await AssessAsync("crashed", "c1", "d1", succeeded: false);

        // Simulates a crash between the commit and the count.
        await FlushAsync(keepMarker: true);
        await ExecuteAsync("""
            insert into uncounted (payment_id, attempt, outcome, since)
            select payment_id, true, true, now() - interval '1 minute' from decisions
            """);

        await Eventually.BeTrueAsync(async () =>
            await ScalarAsync("select count(*) from uncounted") == 0);
        var next = await AssessAsync("after", "c1", "d1");
        Assert.Equal((1, 1), (next.Features["device_payments_1h"], next.Features["device_failures_1h"]));
        Assert.False(next.Degraded);
    }

    private async Task<IEnumerable<string>> PaymentsAsync(int limit)
    {
        var ledger = _fraud.Services.GetRequiredService<PaymentReader>();
        var payments = new List<PaymentKey>();
        for (var pages = 0; payments.Count == pages * limit; pages++)
        {
            payments.AddRange(await ledger.ListAfterAsync(payments.LastOrDefault(PaymentKey.Start), limit, default));
        }

        return payments.Select(payment => payment.PaymentId);
    }

    private async Task SeedAsync(int round = 0)
    {
        var first = 12 * round;
        var events = Enumerable.Range(first, 12).Select(i => (object)new
        {
            type = "track",
            @event = i % 4 == 0 ? "Order Completed" : "Product Viewed",
            userId = $"c{i % 3}",
            messageId = Guid.NewGuid(),
            timestamp = _now.AddHours(-i),
            context = new { device = new { id = $"d{i % 3}" }, ip = $"203.0.113.{i % 3}" },
            properties = new
            {
                product_id = "p1",
                order_id = $"o{i}",
                total = 5.0,
                currency = "GBP",
                products = new[] { new { product_id = "p1", name = "A mug", price = 2.5, quantity = 2 } },
            },
        });
        using var sender = _ingestion.CreateClient(Scopes.Ingest);
        using var response = await sender.PostAsJsonAsync("/v1/batch", new { batch = events });
        Assert.True(response.IsSuccessStatusCode, await response.Content.ReadAsStringAsync());
        for (var i = first; i < first + 12; i++)
        {
            await AssessAsync($"before-{i}", $"c{i % 3}", $"d{i % 3}", succeeded: i % 4 == 1 ? false : null);
        }

        // Labels, one of them twice.
        foreach (var (number, fraud) in new[] { (first, true), (first, true), (first + 1, false) })
        {
            var payment = $"before-{number}";
            using var labelled = await _client.PostAsJsonAsync("/v1/labels", new { paymentId = payment, fraud });
            labelled.EnsureSuccessStatusCode();
        }

        await Eventually.BeTrueAsync(async () =>
            await ScalarAsync("select count(*) from labels where counted is not null") == 3 * (round + 1));

        // An outcome that comes later.
        await AssessAsync($"before-{first + 2}", "c2", "d2", succeeded: false);
        await Eventually.ReadAsync(() => Task.FromResult(_consumed.Count), count => count == first + 12);
    }

    // Waits for a newer position. Redis responds before writing while the disk is busy with the previous second.
    private async Task WaitForPositionAsync()
    {
        var last = await ScalarAsync("select last_value from positions");
        var checkpoint = await Eventually.ReadAsync(
            async () => (string?)await _redis.GetDatabase().StringGetAsync("fraud:g1:position"),
            position => position is not null
                && long.Parse(position.Split(' ')[0], CultureInfo.InvariantCulture) > last);
        await Eventually.ReadAsync(
            () => Task.FromResult(_server.ReadFiles()),
            files => files.Values.Any(
                bytes => Encoding.Latin1.GetString(bytes).Contains(checkpoint!, StringComparison.Ordinal)));
    }

    private async Task<bool> IsRecoveredAsync() =>
        await _fraud.Services.GetRequiredService<RedisEpoch>().TryReadAsync() is { } epoch
        && Active is { IsLost: false } active
        && active.Epoch == epoch;

    private async Task AssertRestoredAsync(Dictionary<string, SortedDictionary<string, string>> before)
    {
        var after = await StoredHashes.ReadAsync(_redis, Active.Number);
        Assert.True(before.Count > 10, $"{before.Count} states are too few to mean anything.");
        Assert.Equal(before.Keys.Order(), after.Keys.Order());
        Assert.All(before, state => Assert.Equal(state.Value, after[state.Key]));
    }

    private async Task<JsonElement> ActiveAsync(int after) => await Eventually.ReadAsync(
        async () => (await _client.GetFromJsonAsync<JsonElement[]>("/v1/generations"))!
            .First(generation => generation.GetProperty("state").GetString() == "active"),
        active => active.GetProperty("number").GetInt32() > after && Active.Number > after);

    private async Task FlushAsync(bool keepMarker = false)
    {
        var database = _redis.GetDatabase();
        var marker = await database.StringGetAsync("fraud:marker");
        if (!keepMarker)
        {
            await _redis.GetServers()[0].FlushDatabaseAsync(database.Database);
            return;
        }

        Assert.False(marker.IsNull);
        await foreach (var key in _redis.GetServers()[0].KeysAsync(database.Database, "fraud:g*"))
        {
            await database.KeyDeleteAsync(key);
        }
    }

    private async Task<DecisionResponse> AssessAsync(
        string id, string customer, string device, bool? succeeded = null)
    {
        var response = await _client.PostAsJsonAsync(
            "/v1/assess",
            new AssessRequest
            {
                PaymentId = id,
                CustomerId = customer,
                Amount = 5_000,
                Currency = "GBP",
                CardFingerprint = "card-" + customer,
                DeviceId = device,
                Ip = $"198.51.{device.Length}.1",
                Email = $"{customer}@{customer}.example",
                ShippingAddress = $"{customer} Mill Lane",
                TerminalId = $"till {customer}",
                Succeeded = succeeded,
            },
            _json);
        Assert.True(response.IsSuccessStatusCode, await response.Content.ReadAsStringAsync());
        return (await response.Content.ReadFromJsonAsync<DecisionResponse>(_json))!;
    }

    private async Task<int> ExecuteAsync(string sql)
    {
        await using var connection = new NpgsqlConnection(_database.ConnectionString);
        return await connection.ExecuteAsync(sql);
    }

    private async Task<long> ScalarAsync(string sql)
    {
        await using var connection = new NpgsqlConnection(_database.ConnectionString);
        return await connection.QuerySingleAsync<long>(sql);
    }
}
