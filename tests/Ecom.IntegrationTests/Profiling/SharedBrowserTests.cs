using Dapper;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.Profiling;
using Ecom.Profiling.Privacy;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;
using static Ecom.IntegrationTests.Profiling.ShopMessages;

namespace Ecom.IntegrationTests.Profiling;

public sealed class SharedBrowserTests(Backends backends) : ProfilingFixture(backends)
{
    private static readonly DateTimeOffset _start = new(DateTime.UtcNow.Date.AddDays(-5));

    [Fact]
    public async Task An_anonymous_event_is_in_one_profile_and_is_erased_with_it()
    {
        foreach (var order in new[] { "forward", "backward", "shuffled" })
        {
            var tablet = new SharedTablet(order, _start);
            await SendAsync(tablet.Messages(order));
            Assert.Equal((30_000, 3_000, 3, tablet.At(509)), await ReadAsync(tablet.Ann));
            await AssertOthersAsync(tablet);

            await SendAsync(
                tablet.AnnErased, tablet.View(200), Order($"{order}-late", null, tablet.At(200), browser: order));

            await AssertOthersAsync(tablet);
            Assert.Equal(1, await CountAsync($"refunds where anonymous_id = '{order}'"));
            Assert.Equal(4, await CountAsync($"events where anonymous_id = '{order}'"));
            Assert.Equal(0, await CountAsync($"sign_ins where customer_id = '{tablet.Ann}'"));
        }
    }

    [Fact]
    public async Task Stored_profiles_are_corrected_after_an_upgrade()
    {
        // Ingestion publishes the first two after its own upgrade. Dee is new on Cy's browser.
        await SendAsync(
            Identified("bob", null, _start.AddDays(3).AddMinutes(55), "tablet"),
            Identified("ann", null, _start.AddMinutes(2), "tablet"),
            Identified("dee", null, _start.AddDays(3), "phone"));

        await WaitForProfileAsync("ann", p => p is { Spent: 30_000, Views: 5 });
        Assert.Equal((0, 0, 2, _start.AddDays(3).AddMinutes(50)), await ReadAsync("bob"));
        Assert.Equal((0, 0, 9, _start), await ReadAsync("cy"));
        Assert.Equal((0, 0, 0, null), await ReadAsync("dee"));
        Assert.Empty(await ReadProductsAsync("bob"));
        Assert.Equal(["tea"], await ReadProductsAsync("cy"));
    }

    protected override async Task<string> CreateDatabaseAsync(Backends backends)
    {
        const string Sql = """
            insert into customers (customer_id) values ('ann'), ('bob'), ('cy');
            insert into customer_browsers values ('ann', 'tablet'), ('bob', 'tablet'), ('cy', 'phone');
            insert into browsers values ('tablet', @start + interval '72:50', 7, 0), ('phone', @start, 9, 0);
            insert into active_hours (owner, hour, views, carts, searches)
            values ('b:tablet', @start, 4, 0, 1), ('b:tablet', @start + interval '72:00', 2, 0, 0);
            insert into touched_products values ('b:tablet', 'tea', 1e99), ('b:phone', 'tea', 1e99);
            insert into orders (order_id, anonymous_id, placed_at, spent, products)
            values ('guest', 'tablet', @start, 30000, '{tea}');
            """;

        var database = (await backends.CreateEmptyDatabaseAsync("profiling")).ConnectionString;
        OldDatabase.MigrateTo("033", "profiling", typeof(ProfilingOptions).Assembly, database);
        await using var connection = new NpgsqlConnection(database);
        await connection.ExecuteAsync(Sql, new { start = _start });
        return database;
    }

    private async Task AssertOthersAsync(SharedTablet tablet)
    {
        Assert.Equal((2_000, 200, 2, tablet.At(400)), await ReadAsync(tablet.Bob));
        Assert.Equal((0, 0, 2, tablet.At(900)), await ReadAsync(tablet.Cy));
        Assert.Equal([$"{tablet.Id}-400", $"{tablet.Id}-270"], await ReadProductsAsync(tablet.Bob));
    }

    private async Task SendAsync(params object[] messages)
    {
        foreach (var message in messages)
        {
            await PublishAsync(message);
            await ConsumedAsync();
        }

        await SettleAsync();
    }

    private async Task<(long Spent, long Refunded, long Views, DateTimeOffset? LastSeenAt)> ReadAsync(string customer)
    {
        var profile = await WaitForProfileAsync(customer, _ => true);
        return (profile.Spent, profile.Refunded, profile.Views, profile.LastSeenAt);
    }

    private async Task<IEnumerable<string>> ReadProductsAsync(string customer) =>
        (await Service.Services.GetRequiredService<CustomerExportStore>().ReadProductsAsync(customer, default))
            .Select(product => product.ProductId);
}
