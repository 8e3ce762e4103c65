using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using Dapper;
using Ecom.Cli.Infrastructure;
using Ecom.Fraud;
using Ecom.Hosting.Keys;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Ecom.Webhooks;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Fraud;

/// <summary>Tests webhook receivers that accept events, fail or hang.</summary>
public sealed class WebhookTests(Backends backends) : IClassFixture<Backends>, IAsyncLifetime
{
    private readonly SetClock _clock = new(TimeProvider.System.GetUtcNow());
    private readonly ConcurrentQueue<Received> _received = new();
    private readonly CancellationTokenSource _hanging = new();
    private WebApplication _receiver = null!;
    private ServiceHost _fraud = null!;
    private TestDatabase _database = null!;
    private HttpClient _client = null!;
    private bool _isFailing = true;
    private PooledVirtualHost _broker = null!;

    public async Task InitializeAsync()
    {
        _broker = await backends.BorrowVirtualHostAsync("fraud");
        var builder = WebApplication.CreateBuilder();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        builder.Logging.ClearProviders();
        _receiver = builder.Build();
        _receiver.MapPost("/{path}", ReceiveAsync);
        await _receiver.StartAsync();
        _database = await backends.CreateDatabaseAsync("fraud");
        _fraud = await ServiceHost.StartAsync(
            app =>
            {
                app.Services.AddSingleton<TimeProvider>(_clock);
                app.AddFraud();
            },
            app => app.MapFraud(),
            new Dictionary<string, string?>(FraudFixture.StrictRules)
            {
                ["ConnectionStrings:Postgres"] = _database.ConnectionString,
                ["ConnectionStrings:Redis"] = await backends.CreateRedisDatabaseAsync(),
                ["ConnectionStrings:RabbitMq"] = _broker.Address.ToString(),
                ["Fraud:Webhooks:AllowLoopback"] = "true",
            });
        _client = _fraud.CreateClient(Scopes.Fraud);
    }

    public async Task DisposeAsync()
    {
        await _hanging.CancelAsync();
        await _fraud.DisposeAsync();
        _broker.Dispose();
        await _receiver.DisposeAsync();
    }

    [Fact]
    public async Task Failing_and_hanging_receivers_block_no_others_and_dead_letters_are_replayed()
    {
        var (ok, secret) = await SubscribeAsync("ok");
        var (fails, _) = await SubscribeAsync("fails");
        var (hangs, _) = await SubscribeAsync("hangs");
        await AttackAsync("one");

        var first = await Eventually.ReadAsync(
            () => Task.FromResult(_received.FirstOrDefault(one => one.Path == "ok")), one => one is not null);

        Assert.Equal(
            first!.Signature,
            WebhookSignature.Compute([secret], DateTimeOffset.FromUnixTimeSeconds(ParseTimestamp(first)), first.Body));
        var heard = JsonNode.Parse(first.Body)!;
        Assert.Equal(("alert.raised", "one-3"), ((string)heard["kind"]!, (string)heard["data"]!["paymentId"]!));
        await StateAsync(ok, "delivered", 1);

        for (var attempts = 1; attempts <= 10; attempts++)
        {
            await StateAsync(fails, "pending", attempts);
            Assert.True(attempts < 4 || await CountFailingAsync() > 0);
            _clock.Now += TimeSpan.FromHours(11.1);
        }

        var dead = await StateAsync(fails, "dead", 11);
        Assert.Equal((500, "Answered 500."), ((int)dead["lastStatus"]!, (string)dead["lastError"]!));
        var hung = await Eventually.ReadAsync(() => DeliveryAsync(hangs), one => one?["lastError"] is not null);
        Assert.Contains("within 10 seconds", (string)hung!["lastError"]!, StringComparison.Ordinal);

        // If the others had waited for the hanging receiver, it would have as many attempts as they do.
        Assert.InRange((int)hung["attempts"]!, 1, 9);

        _isFailing = false;
        var replay = await _client.PostAsJsonAsync($"/v1/webhooks/{fails}/replay", new { from = 1 });
        Assert.Equal(1, (int)(await replay.Content.ReadFromJsonAsync<JsonNode>())!["replayed"]!);
        await StateAsync(fails, "delivered", 1);
        Assert.Single(_received.Where(one => one.Path == "fails").Select(one => one.Delivery).Distinct());
        var again = await _client.PostAsJsonAsync(
            $"/v1/webhooks/{ok}/deliveries/{first.Delivery}/replay", new { });
        Assert.Equal(HttpStatusCode.OK, again.StatusCode);
        await Eventually.BeTrueAsync(() => Task.FromResult(
            _received.Count(one => one.Delivery == first.Delivery) == 2));
    }

    [Fact]
    public async Task A_receiver_is_called_while_a_call_to_another_is_pending()
    {
        // A round can fail if the machine stalls for the ten seconds of an attempt.
        var isConcurrent = false;
        for (var round = 0; round < 3 && !isConcurrent; round++)
        {
            string[] paths = [$"hangs-a{round}", $"hangs-b{round}"];
            var (first, _) = await SubscribeAsync(paths[0]);
            var (second, _) = await SubscribeAsync(paths[1]);
            await AttackAsync($"round{round}");
            await Eventually.BeTrueAsync(async () =>
            {
                var areCalled = paths.All(path => _received.Any(one => one.Path == path));
                var hasEnded = await HasFailedAsync(first) || await HasFailedAsync(second);
                isConcurrent = areCalled && !hasEnded;
                return areCalled || hasEnded;
            });
        }

        Assert.True(isConcurrent, "One receiver was called only after the other had been given up.");

        async Task<bool> HasFailedAsync(string webhook) => (await DeliveryAsync(webhook))?["lastError"] is not null;
    }

    [Fact]
    public async Task A_rotated_secret_signs_alongside_its_successor_and_neither_is_exposed_in_plain_text()
    {
        var (id, old) = await SubscribeAsync("rotated");
        var rotated = await _client.PostAsJsonAsync($"/v1/webhooks/{id}/rotate", new { overlapHours = 1 });
        var secret = (string)(await rotated.Content.ReadFromJsonAsync<JsonNode>())!["secret"]!;
        await AttackAsync("rot");
        var both = await ReceivedAsync("rotated", 1);
        Assert.Equal(
            both.Signature,
            WebhookSignature.Compute(
                [secret, old], DateTimeOffset.FromUnixTimeSeconds(ParseTimestamp(both)), both.Body));

        // Secrets have had this format in every release.
        Assert.Matches("^whsec_[0-9a-f]{64}$", old);
        Assert.Equal(both.Delivery, both.Headers["webhook-id"]);
        Assert.Equal(
            "[true,true,false,false]",
            await VerifyAsync(
                (old, both), (secret, both), (secret, both with { Body = "{}" }), (WebhookSecrets.Generate(), both)));
        _clock.Now += TimeSpan.FromHours(2);
        await AttackAsync("rot2");
        var one = await ReceivedAsync("rotated", 2);
        Assert.Equal(
            one.Signature,
            WebhookSignature.Compute([secret], DateTimeOffset.FromUnixTimeSeconds(ParseTimestamp(one)), one.Body));

        var shown = await _client.GetStringAsync("/v1/webhooks");
        await using var connection = new NpgsqlConnection(_database.ConnectionString);
        var stored = await connection.QueryAsync<string>("select webhooks::text from webhooks");
        Assert.DoesNotContain("whsec_", shown + string.Concat(stored), StringComparison.Ordinal);

        Assert.False(_fraud.Services.GetRequiredService<WebhookOptions>().AllowPrivateNetworks);
        var receiver = new UriBuilder(_receiver.Urls.First());
        foreach (var url in new[] { $"ftp://{receiver.Host}/", $"http://ann:secret@{receiver.Host}/", "x" })
        {
            var rejected = await _client.PostAsJsonAsync("/v1/webhooks", new { url });
            Assert.Equal((url, HttpStatusCode.BadRequest), (url, rejected.StatusCode));
        }

        Assert.Equal(HttpStatusCode.NoContent, (await _client.DeleteAsync($"/v1/webhooks/{id}")).StatusCode);
        Assert.Equal(HttpStatusCode.NotFound, (await _client.GetAsync($"/v1/webhooks/{id}/deliveries")).StatusCode);
    }

    [Fact]
    public async Task Old_deliveries_are_deleted_while_the_same_replica_keeps_sending()
    {
        var (webhook, _) = await SubscribeAsync("ok");
        await AttackAsync("past");
        await StateAsync(webhook, "delivered", 1);

        _clock.Now += TimeSpan.FromDays(29);
        await _fraud.Services.GetRequiredService<DeliveryStore>().PruneBatchAsync(default);
        Assert.NotNull(await DeliveryAsync(webhook));

        // Keep advancing the clock, by less than a day in total: a pruning that ends only now delays the next by an
        // hour.
        _clock.Now += TimeSpan.FromDays(1);
        await Eventually.BeTrueAsync(async () =>
        {
            _clock.Now += TimeSpan.FromMinutes(3);
            return await DeliveryAsync(webhook) is null;
        });
    }

    [Fact]
    public async Task Gone_disables_a_webhook_and_retry_after_pauses_it_without_losing_an_event()
    {
        var (gone, _) = await SubscribeAsync("gone");
        var (busy, _) = await SubscribeAsync("busy");
        await SubscribeAsync("ok");
        await AttackAsync("first");
        await StateAsync(gone, "pending", 1);
        var dueAt = (DateTimeOffset)(await StateAsync(busy, "pending", 1))["nextAt"]!;
        Assert.Equal(1_800, (dueAt - _clock.Now).TotalSeconds, tolerance: 0.001);

        _isFailing = false;
        _clock.Now += TimeSpan.FromMinutes(29);
        await AttackAsync("second");
        await ReceivedAsync("ok", 2);
        await AttackAsync("third");
        await ReceivedAsync("ok", 3);

        Assert.Equal(2, _received.Count(one => one.Path != "ok"));
        var disabled = (await _client.GetFromJsonAsync<JsonNode>($"/v1/webhooks/{gone}"))!;
        Assert.Equal("The receiver responded with 410 Gone.", (string?)disabled["disabledReason"]);
        Assert.Equal((3, 1L), ((int)disabled["pending"]!, await CountFailingAsync()));

        _clock.Now += TimeSpan.FromMinutes(1);
        await ReceivedAsync("busy", 4);
        (await _client.PostAsync($"/v1/webhooks/{gone}/enable", null)).EnsureSuccessStatusCode();
        await ReceivedAsync("gone", 4);

        Assert.Equal(9, _received.DistinctBy(one => one.Delivery).Count());
        Assert.Equal(0, await CountFailingAsync());
    }

    [Fact]
    public async Task A_webhook_that_stays_disabled_keeps_dead_letters_and_collects_no_more()
    {
        var (gone, _) = await SubscribeAsync("gone");
        await SubscribeAsync("ok");
        await AttackAsync("first");
        await StateAsync(gone, "pending", 1);
        await Eventually.ReadAsync(ReadAsync, webhook => webhook["disabledAt"] is not null);

        _clock.Now += TimeSpan.FromDays(31);
        await _fraud.Services.GetRequiredService<DeliveryStore>().PruneBatchAsync(default);
        await AttackAsync("second");
        await ReceivedAsync("ok", 2);

        await StateAsync(gone, "dead", 1);
        Assert.Equal(0, (int)(await ReadAsync())["pending"]!);

        async Task<JsonNode> ReadAsync() => (await _client.GetFromJsonAsync<JsonNode>($"/v1/webhooks/{gone}"))!;
    }

    private static long ParseTimestamp(Received one) => long.Parse(
        one.Signature.Split(',')[0][2..], System.Globalization.CultureInfo.InvariantCulture);

    private Task<long> CountFailingAsync() =>
        _fraud.Services.GetRequiredService<WebhookStore>().CountFailingAsync(default);

    private async Task<string> VerifyAsync(params (string Secret, Received Delivery)[] deliveries)
    {
        var script = Path.Combine(Repository.Root, "tests", "libraries", "standard-webhooks.js");
        var json = JsonSerializer.Serialize(
            deliveries.Select(one => new { one.Secret, one.Delivery.Body, one.Delivery.Headers }),
            JsonSerializerOptions.Web);
        var start = new ProcessStartInfo("node", [script, $"{_clock.Now.ToUnixTimeMilliseconds()}", json]);
        return (await ExternalCommand.TryRunAsync(start, _ => { }, default)).Output.Trim();
    }

    private async Task<IResult> ReceiveAsync(string path, HttpRequest request)
    {
        using var reader = new StreamReader(request.Body);
        _received.Enqueue(new Received(
            path,
            request.Headers["X-Ecom-Delivery"].ToString(),
            request.Headers[WebhookSignature.Header].ToString(),
            await reader.ReadToEndAsync(),
            request.Headers.ToDictionary(header => header.Key, header => header.Value.ToString())));
        if (path.StartsWith("hangs", StringComparison.Ordinal))
        {
            await Task.Delay(Timeout.Infinite, _hanging.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        request.HttpContext.Response.Headers.RetryAfter = path == "busy" ? "1800" : null;
        var failure = path switch { "fails" => 500, "gone" => 410, "busy" => 429, _ => 200 };
        return Results.StatusCode(_isFailing ? failure : 200);
    }

    private async Task<(string Id, string Secret)> SubscribeAsync(string path)
    {
        var url = $"{_receiver.Urls.First()}/{path}";
        var response = await _client.PostAsJsonAsync("/v1/webhooks", new { url, kinds = new[] { "alert.raised" } });
        Assert.Equal(HttpStatusCode.Created, response.StatusCode);
        var made = (await response.Content.ReadFromJsonAsync<JsonNode>())!;
        return ((string)made["webhook"]!["webhookId"]!, (string)made["secret"]!);
    }

    private async Task AttackAsync(string name)
    {
        for (var i = 1; i <= 3; i++)
        {
            // A ring counts only earlier payments, not those at the same instant.
            _clock.Now += TimeSpan.FromSeconds(1);
            (await _client.PostAsJsonAsync("/v1/assess", new
            {
                paymentId = $"{name}-{i}",
                customerId = $"{name}-c{i}",
                amount = 5_000,
                currency = "GBP",
                cardFingerprint = $"{name}-k{i}",
                deviceId = $"d-{name}",
            })).EnsureSuccessStatusCode();
        }
    }

    private async Task<JsonNode?> DeliveryAsync(string webhook) =>
        (await _client.GetFromJsonAsync<JsonNode>($"/v1/webhooks/{webhook}/deliveries"))!["items"]!.AsArray()
            .FirstOrDefault();

    private async Task<JsonNode> StateAsync(string webhook, string state, int attempts) =>
        (await Eventually.ReadAsync(
            () => DeliveryAsync(webhook),
            one => (string?)one?["state"] == state && (int)one["attempts"]! == attempts))!;

    private async Task<Received> ReceivedAsync(string path, int count)
    {
        var all = await Eventually.ReadAsync(
            () => Task.FromResult(_received.Where(one => one.Path == path).ToArray()), found => found.Length >= count);
        return all[count - 1];
    }

    private sealed record Received(
        string Path, string Delivery, string Signature, string Body, Dictionary<string, string> Headers);
}
