using Ecom.IntegrationTests.Infrastructure;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;
using static Ecom.IntegrationTests.Profiling.ShopMessages;

namespace Ecom.IntegrationTests.Profiling;

public sealed class GuestRetentionTests(Backends backends) : ProfilingFixture(backends)
{
    protected override TimeProvider Clock { get; } = new SetClock(Now);

    [Fact]
    public async Task Only_inactive_guests_expire_and_they_can_return()
    {
        var old = Now.AddDays(-31);
        foreach (var browser in new[] { "gone", "back", "buyer", "anns" })
        {
            await PublishAsync(Visit(null, old, browser: browser));
        }

        await PublishAsync(Visit(null, Now.AddDays(-29), browser: "back"));
        await PublishAsync(Order("1", null, old) with { AnonymousId = "untracked" });
        await PublishAsync(Order("2", null, Now) with { AnonymousId = "buyer" });
        await PublishAsync(Identified("ann", "GB", old, "anns"));
        await ConsumedAsync();

        await RetentionPeriods.ApplyAsync(Service, "guests", 30);

        Assert.Equal((3, 0), (await CountAsync("browsers"), await CountAsync("events where anonymous_id = 'gone'")));
        Assert.Equal(1, await CountAsync("orders where anonymous_id is null"));
        await PublishAsync(Visit(null, Now, browser: "gone"));
        await ConsumedAsync();
        Assert.Equal(4, await CountAsync("browsers"));
    }

    [Fact]
    public async Task An_erasure_takes_only_the_persons_items_out_of_failed_messages()
    {
        const string Park = """
            insert into parked_messages (id, queue, message_key, headers, body, fault_type, fault_message, attempts,
                first_failed_at, last_failed_at)
            select gen_random_uuid(), 'q', body, '{}', convert_to(body, 'UTF8'), '', '', 1, now(), now()
            from unnest(@bodies) as body
            """;
        const string Other = """{"customerId":"bob","productId":"zoe+1"}""";
        string[] bodies =
        [
            Other, """{"message":{"customerId":"zoe\u002B1"}}""", """{"customerId":"zoe+1", cut off""",
            """{"items":[{"customerId":"zoe+1"}]}""", """{"items":[{"anonymousId":"phone"},{"customerId":"al"}]}""",
        ];
        var database = Service.Services.GetRequiredService<NpgsqlDataSource>();
        await database.ExecuteAsync(Park, new { bodies }, default);

        await PublishAsync(Erased("zoe+1", Now, "phone"));

        await Eventually.BeTrueAsync(async () => await CountAsync("erased_ids where finished_at is not null") > 0);
        Assert.Equal(
            [Other, """{"items":[{"customerId":"al"}]}"""],
            await database.QueryAsync<string>(
                "select convert_from(body, 'UTF8') from parked_messages order by position", null, default));
    }
}
