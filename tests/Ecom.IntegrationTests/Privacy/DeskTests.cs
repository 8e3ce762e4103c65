using System.Collections.Concurrent;
using System.Net;
using System.Text.Json.Nodes;
using Ecom.Api.Ingestion;
using Ecom.Client;
using Ecom.Contracts.Customers;
using Ecom.Hosting.Keys;
using Ecom.Import.Customers;
using Ecom.Ingestion.Privacy;
using Ecom.Recommendation.Visitors;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using MassTransit;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Privacy;

/// <summary>Privacy requests through all services that store personal data.</summary>
public sealed partial class DeskTests(DeskFixture desk) : IClassFixture<DeskFixture>
{
    [Theory]
    [InlineData("browser")]
    [InlineData("email")]
    [InlineData("order")]
    [InlineData("bare")]
    public async Task A_guest_is_exported_and_erased_everywhere(string by)
    {
        var (browser, order, email) = ($"a/%2F {by}", $"o-{by}", $"{by}@example.org");
        await AcceptAsync(Buy(null, browser, order, by == "bare" ? null : email));
        PersonRequest guest = by switch
        {
            "browser" => new() { AnonymousId = browser },
            "email" => new() { Email = email.ToUpperInvariant() },
            _ => new() { OrderId = order },
        };
        await desk.ExportAsync(guest, order);

        var erasure = await desk.CompleteAsync(desk.Client.EraseAsync(guest));

        Assert.Equal(6, erasure.Services.Count(one => one.ConfirmedAt is not null));
        await FailAsync(404, desk.Client.ExportAsync(new() { AnonymousId = browser }));
        Assert.Equal(erasure.Id, (await desk.Client.EraseAsync(guest)).Id);
        Assert.Equal(0, await CountAsync("ingestion", $"buyer_emails where order_id = '{order}'"));
    }

    [Fact]
    public async Task A_guest_on_a_shared_browser_takes_nothing_from_its_other_users()
    {
        await AcceptAsync([
            Identify("bo", "bo@example.org", 300), .. Buy("bo", "tablet", "o-bo", null, 300),
            .. Buy(null, "tablet", "o-gil", "gil@example.org", 290), .. Buy(null, "phone", "o-own", "gil@example.org"),
            .. Buy(null, "tablet", "o-hal", "hal@example.org", 280), .. Buy(null, "tablet", "o-who", null, 100),
        ]);
        PersonRequest gil = new() { OrderId = "o-gil" }, hal = new() { Email = "hal@example.org" };
        await desk.ExportAsync(new() { OrderId = "o-who", Guest = true }, "o-who");

        // This happens by itself if Bo's sign-in reaches the service after the guests' orders.
        await Eventually.ReadAsync(
            () => Get<BrowserLinkStore>("recommendation").MergeAsync([("a:tablet", DateTimeOffset.UnixEpoch)], default),
            changed => changed.Contains("c:bo"));
        await desk.ExportAsync(gil, "o-own");
        Assert.DoesNotMatch("o-(bo|hal|who)|\"bo\"", await desk.ExportAsync(gil, "o-gil"));
        await FailAsync(409, desk.Client.EraseAsync(new() { AnonymousId = "tablet" }));
        await FailAsync(409, desk.Client.EraseAsync(new() { OrderId = "o-who" }));

        await desk.CompleteAsync(desk.Client.EraseAsync(gil));

        await desk.ExportAsync(hal, "o-hal");
        Assert.DoesNotMatch("o-gil", await desk.ExportAsync(new() { CustomerId = "bo" }, "o-bo"));
        await AcceptAsync(Buy("bo", "tablet", "o-next"));
    }

    [Theory]
    [InlineData("1041", true)]
    [InlineData("1042", false)]
    public async Task A_customer_with_the_id_of_a_strangers_browser_is_erased(string id, bool isLogged)
    {
        var stranger = new PersonRequest { CustomerId = $"user-of-{id}" };
        await AcceptAsync([.. Buy(stranger.CustomerId, id, $"o-{id}"), .. Buy(null, id, $"o-guest-{id}")]);
        await desk.ExportAsync(stranger, $"o-guest-{id}");
        if (isLogged)
        {
            await AcceptAsync(Identify(id, $"c{id}@example.org"));
        }

        using var fraud = desk.Hosts["fraud"].CreateClient(Scopes.Admin);
        using var assessed = await fraud.PostAsJsonAsync(
            "/v1/assess", new { paymentId = $"p-{id}", customerId = id, amount = 1250, currency = "GBP" });
        var decisions = $"decisions where customer_id = '{id}'";
        await desk.SettleAsync();
        Assert.Equal(1, await CountAsync("fraud", decisions));

        var erasure = await desk.PostAsync($"/v1/customers/{id}/erase", new { });

        await desk.CompleteAsync(desk.Client.GetRequestAsync((Guid)erasure["eventId"]!));
        Assert.Equal(0, await CountAsync("fraud", decisions));
        await RejectAsync(Buy(id, null, $"o-later-{id}"));
        await desk.ExportAsync(stranger, $"o-guest-{id}");
    }

    [Fact]
    public async Task A_request_that_keeps_failing_does_not_hold_up_later_ones()
    {
        await AcceptAsync(Identify("rex", "rex@example.org"), Identify("sue", "sue@example.org"));
        await desk.CompleteAsync(desk.Client.EraseAsync(new() { CustomerId = "rex" }));
        await ExecuteAsync("alter table reinstated_ids add constraint broken check (false) not valid");
        var failing = await desk.Client.ReinstateAsync(new() { CustomerId = "rex" });

        await desk.CompleteAsync(desk.Client.EraseAsync(new() { CustomerId = "sue" }));

        Assert.Matches("attempt failed", (await desk.Client.GetRequestAsync(failing.Id)).Services[0].Error);
        await ExecuteAsync("alter table reinstated_ids drop constraint broken");
        await desk.CompleteAsync(Task.FromResult(failing));
    }

    [Fact]
    public async Task An_address_covers_an_account_and_its_guest_orders_but_not_another_account_that_typed_it()
    {
        await AcceptAsync([
            Identify("ida", "ida@example.org"), .. Buy(null, "ida-work", "o-ida", "ida@example.org"),
            Identify("jo", "jo@example.org"), .. Buy("jo", "jo-pc", "o-jo", "ida@example.org"),
        ]);

        Assert.Equal("ida false, jo true", await SearchAsync("ida@example.org"));
        Assert.DoesNotMatch("o-jo", await desk.ExportAsync(new() { CustomerId = "ida" }, "o-ida"));
    }

    [Fact]
    public async Task A_guest_whom_only_the_checkout_knows_is_erased_once_their_case_is_decided()
    {
        using var fraud = desk.Hosts["fraud"].CreateClient(Scopes.Admin);
        foreach (var name in new[] { "una", "vic" })
        {
            using var response = await fraud.PostAsJsonAsync("/v1/assess", new
            {
                paymentId = $"p-{name}", orderId = $"o-{name}", anonymousId = "kiosk", email = $"{name}@example.org",
                amount = 1250, currency = "GBP", attemptedAt = Ago(name == "una" ? 20 : 10),
            });
            response.EnsureSuccessStatusCode();
        }

        var properties = new { payment_id = "p-una", reason = "fraudulent" };
        await AcceptAsync(new { type = "track", @event = "Payment Disputed", properties });
        var una = new PersonRequest { Email = "una@example.org" };
        await desk.SettleAsync();
        Assert.NotNull((await desk.PostAsync("/v1/privacy/erasures/preview", una))["legalHold"]);
        Assert.DoesNotMatch("p-vic", $"{await desk.Client.ExportAsync(una)}");

        var requested = await desk.Client.EraseAsync(una);

        var path = $"/v1/privacy/requests/{requested.Id}";
        var pending = await Eventually.ReadAsync(
            () => desk.Http.GetFromJsonAsync<JsonNode>(path), request => request!["caseHold"] is not null);
        Assert.Equal(("pending", 1), ($"{pending!["state"]}", (int)pending["caseHold"]!["payments"]!));
        await Eventually.ReadAsync(
            () => desk.Client.GetRequestAsync(requested.Id),
            request => request.Services.Count(service => service.ConfirmedAt is null) == 1);
        var register = desk.Hosts["ingestion"].Services.GetRequiredService<NpgsqlDataSource>();
        Assert.Equal((HealthStatus.Healthy, HealthStatus.Degraded), (await CheckAsync(2), await CheckAsync(32)));
        await AssertRepeatIsOnlyReportedAsync(requested.Id);
        var erasure = await DecideCaseAsync(requested);
        Assert.Equal(1, erasure.LegalHold?.Payments);
        Assert.Matches("Legal hold", await desk.Http.GetStringAsync($"/v1/privacy/requests/{erasure.Id}/confirmation"));
        Assert.Matches("p-vic", $"{await desk.Client.ExportAsync(new() { OrderId = "o-vic" })}");
        Assert.Equal(1, await CountAsync("fraud", "decisions where anonymous_id = 'kiosk'"));

        async Task<HealthStatus> CheckAsync(int daysLater) =>
            (await new OverdueRequestCheck(register, new SetClock(requested.RequestedAt.AddDays(daysLater)))
                .CheckHealthAsync(new())).Status;
    }

    [Fact]
    public async Task An_erasure_waits_for_a_service_that_is_down_and_survives_a_restart()
    {
        var kim = new PersonRequest { CustomerId = "kim-1", ReceivedAt = DateTimeOffset.UtcNow.AddDays(-40) };
        await AcceptAsync(Identify("kim-1", "kim@example.org"));
        await desk.StopAsync("analytics");
        Assert.Matches("analytics", (await FailAsync(503, desk.Client.ExportAsync(kim))).Message);
        var id = (await desk.Client.EraseAsync(kim)).Id;
        await desk.StopAsync("ingestion");
        await desk.StartAsync("ingestion");

        var pending = await Eventually.ReadAsync(
            () => desk.Client.GetRequestAsync(id), one => one.Services.Count(part => part.ConfirmedAt is null) == 1);
        using var early = await desk.Http.GetAsync($"/v1/privacy/requests/{id}/confirmation");
        var health = await desk.Http.GetStringAsync("/health/ready");
        await desk.StartAsync("analytics");
        await desk.CompleteAsync(Task.FromResult(pending));

        Assert.Equal(("pending", true, HttpStatusCode.Conflict), (pending.State, pending.Overdue, early.StatusCode));
        Assert.Equal(new("analytics", null, "The service has not confirmed the erasure yet."), pending.Services[^1]);
        Assert.Matches("overdue", health);
        Assert.Equal(0, await CountAsync("ingestion", $"privacy_requests where id = '{id}' and work is not null"));
        var found = await desk.PostAsync("/v1/privacy/search", new { text = "kim@example.org" });
        Assert.Equal(["completed", "failed"], found["requests"]!.AsArray().Select(one => $"{one!["state"]}"));
    }

    [Fact]
    public async Task An_erasure_whose_message_was_lost_is_not_confirmed_by_an_earlier_one_and_is_sent_again()
    {
        await AcceptAsync(Identify("lee", "lee@example.org"));
        await desk.CompleteAsync(desk.Client.EraseAsync(new() { CustomerId = "lee" }));
        await ExecuteAsync("""
            create function lose() returns trigger language plpgsql as 'begin return null; end';
            create trigger lose before insert on outbox for each row execute function lose()
            """);
        var id = (Guid)(await desk.PostAsync("/v1/customers/lee/erase", new { }))["eventId"]!;
        await ExecuteAsync("drop function lose cascade");

        await Eventually.ReadAsync(
            () => desk.Client.GetRequestAsync(id), one => one.Services.Skip(1).All(part => part.Error is not null));
        await ExecuteAsync($"update privacy_requests set sent_at = now() - interval '1 hour' where id = '{id}'");

        await desk.CompleteAsync(desk.Client.GetRequestAsync(id));
    }

    [Fact]
    public async Task A_person_who_returns_starts_again_without_their_old_data_and_can_be_erased_again()
    {
        var max = new PersonRequest { Email = "max@example.org" };
        object[] old = [Identify("max", max.Email, 60), .. Buy("max", "max-pc", "o-old", null, 60)];
        await AcceptAsync(old);
        var first = await desk.CompleteAsync(desk.Client.EraseAsync(max));
        object[] next = [Identify("max", max.Email), .. Buy("max", "max-pc", "o-new")];
        Assert.Matches("/v1/privacy/reinstatements", $"{(await desk.SendAsync(next))[0]}");

        await desk.CompleteAsync(desk.Client.ReinstateAsync(max));

        await AcceptAsync(next);
        await RejectAsync([.. old, .. Buy(DerivedIds.FromEmail(max.Email), null, "o-old-import", null, 60)]);
        await RejectAsync([Identify("max-2019", max.Email, 60), .. Buy("max-2019", null, "o-old-shop", null, 60)]);
        await desk.ExportAsync(max, "o-new");
        await ReplayAsync(new CustomerErased
        {
            EventId = Guid.NewGuid(), CustomerId = "max", AnonymousIds = ["max-pc"], RequestedAt = first.RequestedAt,
            PartitionKey = "max",
        });
        await ReplayAsync(new CustomerIdentified
        {
            EventId = Guid.NewGuid(), CustomerId = "max", AnonymousId = "old-pc", City = "Oldtown", Source = new(),
            IdentifiedAt = Ago(60), ReceivedAt = Ago(60), PartitionKey = "max",
        });
        Assert.DoesNotMatch("o-old|old-pc|Oldtown", await desk.ExportAsync(max, "o-new"));
        await FailAsync(404, desk.Client.ReinstateAsync(max));

        Assert.NotEqual(first.Id, (await desk.CompleteAsync(desk.Client.EraseAsync(max))).Id);
        await FailAsync(404, desk.Client.ExportAsync(new() { CustomerId = "max" }));
        await RejectAsync(next);
    }

    [Fact]
    public async Task A_rejected_guest_order_can_be_sent_again_after_the_reinstatement()
    {
        var ned = new PersonRequest { CustomerId = "ned" };
        await AcceptAsync(Identify("ned", "ned@example.org"));
        await desk.CompleteAsync(desk.Client.EraseAsync(ned));
        var order = Buy(DerivedIds.FromEmail("ned@example.org"), null, "o-ned");
        await RejectAsync(order);

        await desk.CompleteAsync(desk.Client.ReinstateAsync(ned));

        await AcceptAsync(order);
        await desk.ExportAsync(new() { Email = "ned@example.org" }, "o-ned");
    }

    [Fact]
    public async Task A_customer_whom_an_earlier_release_erased_is_reinstated()
    {
        var pat = new PersonRequest { CustomerId = "pat" };
        await AcceptAsync(Identify("pat", "pat@example.org"));
        var erasure = await desk.CompleteAsync(desk.Client.EraseAsync(pat));
        await ExecuteAsync($"delete from privacy_requests where id = '{erasure.Id}'");

        await desk.CompleteAsync(desk.Client.ReinstateAsync(pat));

        await AcceptAsync([Identify("pat", "pat@example.org"), .. Buy("pat", null, "o-pat")]);
        await RejectAsync(Buy("pat", null, "o-before", null, 60));
        await desk.ExportAsync(pat, "o-pat");
    }

    [Fact]
    public async Task Bad_requests_are_explained_and_only_ingestion_reinstates_in_another_service()
    {
        await FailAsync(404, desk.Client.EraseAsync(new() { CustomerId = ".." }));
        await FailAsync(404, desk.Client.EraseAsync(new() { OrderId = "none" }));
        await FailAsync(404, desk.Client.ExportAsync(new() { Email = "unknown-person@example.org" }));
        await FailAsync(400, desk.Client.EraseAsync(new() { Email = "noemail@shop.com" }));
        await FailAsync(400, desk.Client.EraseAsync(new() { CustomerId = "a", OrderId = "b" }));
        await FailAsync(400, desk.Client.EraseAsync(new() { CustomerId = " " }));
        await FailAsync(400, desk.Client.EraseAsync(new() { CustomerId = "a", ReceivedAt = DateTimeOffset.MinValue }));
        foreach (var scope in new[] { Scopes.Service, Scopes.Privacy })
        {
            using var client = desk.Hosts["fraud"].CreateClient(scope);
            using var response = await client.PostAsJsonAsync(Reinstatement.Path, new { });
            Assert.Equal(HttpStatusCode.Forbidden, response.StatusCode);
        }
    }

    private static DateTimeOffset Ago(int minutes) => DateTimeOffset.UtcNow.AddMinutes(-minutes);

    private static object Identify(string userId, string email, int minutesAgo = 0) =>
        new { type = "identify", userId, timestamp = Ago(minutesAgo), traits = new { email, createdAt = Ago(9_000) } };

    private static object[] Buy(string? userId, string? anonymousId, string order, string? email = null, int ago = 0)
    {
        object[] products = [new { product_id = "mug", price = 12.5 }];
        return
        [
            Track("Order Completed", new { order_id = order, email, products }),
            Track("Payment Attempted", new { payment_id = $"p{order}", order_id = order, amount = 12.5 }),
        ];

        object Track(string name, object properties) =>
            new { type = "track", @event = name, userId, anonymousId, timestamp = Ago(ago), properties };
    }

    private static async Task<EcomRequestException> FailAsync(int status, Task request)
    {
        var error = await Assert.ThrowsAsync<EcomRequestException>(() => request);
        Assert.Equal(status, error.Status);
        return error;
    }

    private static void AssertAll(JsonArray results, string name, string value) =>
        Assert.True(results.All(result => $"{result![name]}" == value), results.ToJsonString());

    private async Task AcceptAsync(params object[] batch) =>
        AssertAll(await desk.SendAsync(batch), "status", "accepted");

    private async Task RejectAsync(object[] batch) => AssertAll(await desk.SendAsync(batch), "reason", "erased");

    private T Get<T>(string service)
        where T : notnull => desk.Hosts[service].Services.GetRequiredService<T>();

    private Task<int> ExecuteAsync(string sql) => Get<NpgsqlDataSource>("ingestion").ExecuteAsync(sql, null, default);

    private Task<long> CountAsync(string service, string rows) =>
        Get<NpgsqlDataSource>(service).ExecuteScalarAsync<long>($"select count(*) from {rows}", null, default);

    // After an upgrade or a restore, the register lacks the reports and fraud has no open erasure.
    private async Task AssertRepeatIsOnlyReportedAsync(Guid id)
    {
        const string Holds = "select hold_id from case_holds order by 1";

        var fraud = Get<NpgsqlDataSource>("fraud");
        var holds = await fraud.QueryAsync<Guid>(Holds, null, default);
        await fraud.ExecuteAsync("delete from open_erasures", null, default);
        await ExecuteAsync($"update privacy_requests set reports = default, sent_at = 'epoch' where id = '{id}'");

        await Eventually.ReadAsync(() => CountAsync("fraud", "open_erasures"), count => count > 0);

        Assert.Equal(holds, await fraud.QueryAsync<Guid>(Holds, null, default));
    }

    // Publishes a message that no inbox knows, and waits until every service has consumed it.
    private async Task ReplayAsync<T>(T message)
        where T : class
    {
        var deliveries = new Deliveries(Guid.NewGuid());
        foreach (var name in desk.Hosts.Keys)
        {
            Get<IBus>(name).ConnectReceiveObserver(deliveries);
        }

        await Get<IBus>("fraud").Publish(message, context => context.MessageId = deliveries.MessageId);
        await Eventually.BeTrueAsync(() => deliveries.Queues.Count == 5);
    }

    private sealed record Deliveries(Guid MessageId) : IReceiveObserver
    {
        public ConcurrentDictionary<Uri, bool> Queues { get; } = [];

        public Task PostConsume<T>(ConsumeContext<T> context, TimeSpan duration, string consumerType)
            where T : class =>
            Task.FromResult(context.MessageId == MessageId && Queues.TryAdd(context.ReceiveContext.InputAddress, true));

        public Task PreReceive(ReceiveContext context) => Task.CompletedTask;

        public Task PostReceive(ReceiveContext context) => Task.CompletedTask;

        public Task ReceiveFault(ReceiveContext context, Exception exception) => Task.CompletedTask;

        public Task ConsumeFault<T>(
            ConsumeContext<T> context, TimeSpan duration, string consumerType, Exception exception)
            where T : class => Task.CompletedTask;
    }
}
