using System.Collections.Concurrent;
using System.Net;
using System.Text.Json;
using Dapper;
using Ecom.Contracts.Customers;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Ecom.Webhooks;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Npgsql;
using Xunit;
using static Ecom.IntegrationTests.Profiling.ShopMessages;

namespace Ecom.IntegrationTests.Profiling;

public sealed class AudienceWebhookTests(Backends backends) : ProfilingFixture(backends)
{
    private readonly ConcurrentQueue<Received> _received = [];

    [Fact]
    public async Task A_receiver_gets_a_signed_message_of_who_entered_its_audience_and_why()
    {
        await using var receiver = WebApplication.CreateSlimBuilder().Build();
        receiver.Urls.Add("http://127.0.0.1:0");
        receiver.MapPost("/crm", ReceiveAsync);
        await receiver.StartAsync();
        using var client = Service.CreateClient("admin");
        var (french, buyers) = (await SaveAsync(client, "French", "country == \"FR\""),
            await SaveAsync(client, "Buyers", "orders >= 1"));
        var url = $"{receiver.Urls.First()}/crm";
        Assert.Equal(HttpStatusCode.BadRequest, (await SubscribeAsync(client, url, Guid.NewGuid())).StatusCode);
        using var subscribed = await SubscribeAsync(client, url, french);
        var made = await subscribed.Content.ReadFromJsonAsync<JsonElement>();
        var (secret, path) = (made.GetProperty("secret").GetString()!,
            $"/v1/webhooks/{made.GetProperty("webhook").GetProperty("webhookId").GetString()}");

        using var tested = await client.PostAsync($"{path}/test", null);
        Assert.True((await tested.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("isDelivered").GetBoolean());
        Assert.Equal("test", Assert.Single(_received).Kind);

        var now = DateTimeOffset.UtcNow;
        await PublishAsync(Order("o1", "ann", now));
        await PublishAsync(Identified("ann", "FR", now) with
        {
            Consents = [new Consent { Purpose = "marketing", Granted = true, At = now }],
        });
        var call = await Eventually.ReadAsync(
            () => Task.FromResult(_received.ElementAtOrDefault(1)), one => one is not null);
        var body = JsonElement.Parse(call!.Body);
        var data = body.GetProperty("data");
        Assert.Equal(
            ("audience.entered", french, "ann", "consent"),
            (call.Kind, data.GetProperty("audienceId").GetGuid(), data.GetProperty("customerId").GetString(),
                data.GetProperty("cause").GetString()));
        var seconds = long.Parse(call.Signature.Split(',')[0][2..], System.Globalization.CultureInfo.InvariantCulture);
        Assert.Equal(
            call.Signature, WebhookSignature.Compute([secret], DateTimeOffset.FromUnixTimeSeconds(seconds), call.Body));
        await Eventually.BeTrueAsync(() => Task.FromResult(Moves.Count == 2));

        // The receiver gets nothing about the other audience. A replay by time uses the original id.
        await Eventually.BeTrueAsync(async () => await CountAsync("webhook_deliveries where state = 'delivered'") == 1);
        Assert.Equal(0, await ReplayAsync(new { since = now.AddHours(1), delivered = true }));
        Assert.Equal(1, await ReplayAsync(new { since = now.AddHours(-1), until = now.AddHours(1), delivered = true }));
        await Eventually.BeTrueAsync(() => Task.FromResult(_received.Count(one => one.Delivery == call.Delivery) == 2));

        await PublishAsync(Erased("ann", now));
        await SettleAsync();
        Assert.Equal(0, await CountAsync("audience_events"));
        Assert.Equal(0, await CountAsync("webhook_deliveries"));
        Assert.NotEqual(french, buyers);

        async Task<int> ReplayAsync(object range)
        {
            using var response = await client.PostAsJsonAsync($"{path}/replay", range);
            return (await response.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("replayed").GetInt32();
        }
    }

    [Fact]
    public async Task Old_events_are_deleted_in_batches_and_a_failed_pruning_blocks_no_delivery()
    {
        const string Add = """
            insert into audience_events (event_id, audience_id, customer_id, kind, body, at)
            select gen_random_uuid(), @audience, 'ann', 'audience.entered', '{}', now() - make_interval(days => @days)
            from generate_series(1, @count)
            """;
        await using var receiver = WebApplication.CreateSlimBuilder().Build();
        receiver.Urls.Add("http://127.0.0.1:0");
        receiver.MapPost("/crm", ReceiveAsync);
        await receiver.StartAsync();
        using var client = Service.CreateClient("admin");
        var audience = await SaveAsync(client, "Buyers", "orders >= 1");
        await using var database = new NpgsqlConnection(Database);
        await database.ExecuteAsync(Add, new { audience, days = 31, count = 10_001 });
        await database.ExecuteAsync("""
            create table pinned (position bigint references audience_events);
            insert into pinned select max(position) from audience_events
            """);
        using var subscribed = await SubscribeAsync(client, $"{receiver.Urls.First()}/crm", audience);

        await RestartServiceAsync(() => { });
        await Eventually.BeTrueAsync(async () => await CountAsync("audience_events") == 1);
        await Service.Log.WaitAsync("Job webhooks failed");
        await database.ExecuteAsync(Add, new { audience, days = 0, count = 1 });

        await Eventually.BeTrueAsync(() => Task.FromResult(_received.Count == 1));
    }

    private static Task<HttpResponseMessage> SubscribeAsync(HttpClient client, string url, Guid audience) =>
        client.PostAsJsonAsync("/v1/webhooks", new { url, subjects = new[] { audience } });

    private async Task<Guid> SaveAsync(HttpClient client, string name, string condition)
    {
        using var response = await client.PostAsJsonAsync(
            "/v1/audiences", new { name, purpose = "marketing", condition });
        var saved = await response.Content.ReadFromJsonAsync<JsonElement>();
        var id = saved.GetProperty("audience").GetProperty("audienceId").GetGuid();
        await SettleAsync();
        Assert.Equal(1, await CountAsync($"audiences where audience_id = '{id}' and filled_at is not null"));
        return id;
    }

    private async Task<IResult> ReceiveAsync(HttpRequest request)
    {
        using var reader = new StreamReader(request.Body);
        _received.Enqueue(new Received(
            request.Headers["X-Ecom-Event"].ToString(),
            request.Headers["X-Ecom-Delivery"].ToString(),
            request.Headers[WebhookSignature.Header].ToString(),
            await reader.ReadToEndAsync()));
        return Results.Ok();
    }

    private sealed record Received(string Kind, string Delivery, string Signature, string Body);
}
