using System.Text.Json.Nodes;
using Dapper;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Customers;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.Profiling;
using Ecom.Testing.Infrastructure;
using Npgsql;
using Xunit;
using static Ecom.IntegrationTests.Profiling.ShopMessages;

namespace Ecom.IntegrationTests.Profiling;

/// <summary>Conditions count standard events, including those that were stored before an upgrade.</summary>
public sealed class StandardEventTests(Backends backends) : ProfilingFixture(backends)
{
    private readonly ShiftedClock _clock = new();

    protected override TimeProvider Clock => _clock;

    [Fact]
    public async Task Conditions_count_standard_events_under_all_their_names()
    {
        var at = DateTimeOffset.UtcNow.AddDays(-3);
        await PublishAsync(Visit(null, at, browser: "browser"));
        await PublishAsync(Order("guest", null, at, browser: "browser"));
        foreach (var customer in new[] { "ann", "bob", "old" })
        {
            var browser = customer == "ann" ? "browser" : null;
            await PublishAsync(Identified(customer, "GB", at.AddMinutes(1), browser) with
            {
                Consents = [new Consent { Purpose = "marketing", Granted = true, At = at }],
            });
        }

        await PublishAsync(Visit("bob", at, bot: true));
        await PublishAsync(new InteractionsRecorded
        {
            Interactions = [Visit("bob", at).Interactions[0] with { Kind = InteractionKind.CheckoutStarted }],
        });
        await PublishAsync(Cancellation("void", null, at));
        await PublishAsync(Order("void", "bob", at));
        for (var copy = 0; copy < 2; copy++)
        {
            await PublishAsync(Order("own", "ann", at));
            await PublishAsync(Refund("refund", "own", "ann", at));
        }

        await SettleAsync();

        await AssertMatchesAsync("events_30d(\"Order Completed\") == 0", "bob");
        await AssertMatchesAsync("events_7d(\"completed_order\") == 2", "ann");
        await AssertMatchesAsync("events_30d(\"purchase\") == 1", "old");
        await AssertMatchesAsync("events_1d(\"Order Completed\") > 0");
        await AssertMatchesAsync("events_7d(\"Product Added\") == 1", "ann");
        await AssertMatchesAsync("events_7d(\"Viewed Product\") == 2", "ann");
        await AssertMatchesAsync("events_7d(\"Checkout Started\") == 1", "bob");
        await AssertMatchesAsync("events_7d(\"Order Refunded\") == 1", "ann");
        await AssertMatchesAsync("events_7d(\"Order Canceled\") == 1", "bob");
        await AssertMatchesAsync("events_30d(\"Order Refunded\") == 1", "ann", "old");
        await AssertMatchesAsync("events_30d(\"Product Viewed\") == 7", "old");
        await AssertMatchesAsync("events_30d(\"add_to_cart\") == 3", "old");
        await AssertMatchesAsync("events_30d(\"Products Searched\") == 4", "old");
        await AssertMatchesAsync("events_30d(\"coupon_applied\") == 5", "old");
        var payments = await PreviewAsync("events_30d(\"Payment Attempted\") > 0");
        Assert.Contains("cannot count", (string?)payments["notes"]![0], StringComparison.Ordinal);
        await SettleAsync();
        Assert.Equal(2, await CountAsync("audience_members"));

        // The stored order leaves the window without any new event.
        _clock.Advance(TimeSpan.FromDays(15));
        await CatchUpAsync();
        Assert.Equal(1, await CountAsync("audience_members"));
    }

    protected override async Task<string> CreateDatabaseAsync(Backends backends)
    {
        const string Sql = """
            insert into customers (customer_id) values ('old');
            insert into orders (order_id, customer_id, placed_at, spent, products)
            values ('old', 'old', now() - interval '20 days', 1000, '{tea}');
            insert into refunds (refund_id, customer_id, order_id, amount) values ('old', 'old', 'old', 100);
            insert into active_hours (owner, hour, views, carts, searches)
            values ('c:old', date_trunc('hour', now()) - interval '20 days', 7, 3, 4);
            insert into custom_events values ('c:old', 'Coupon Applied', current_date - 20, 5);
            insert into audiences (audience_id, name, purpose, condition, created_by, created_at, filled_at)
            values (gen_random_uuid(), 'Buyers', 'marketing', 'events_30d("Order Completed") > 0', 'mia', now(), now());
            """;

        var database = (await backends.CreateEmptyDatabaseAsync("profiling")).ConnectionString;
        OldDatabase.MigrateTo("033", "profiling", typeof(ProfilingOptions).Assembly, database);
        await using var connection = new NpgsqlConnection(database);
        await connection.ExecuteAsync(Sql);
        return database;
    }

    private async Task AssertMatchesAsync(string condition, params string[] customers)
    {
        var preview = await PreviewAsync(condition);
        var matched = preview["sample"]!.AsArray().Select(member => (string?)member!["customerId"]).Order();
        Assert.Equal((condition, string.Join(' ', customers)), (condition, string.Join(' ', matched)));
        Assert.Empty(preview["notes"]!.AsArray());
    }

    private async Task<JsonNode> PreviewAsync(string condition)
    {
        using var client = Service.CreateClient("admin");
        using var response = await client.PostAsJsonAsync(
            "/v1/audiences/preview", new { purpose = "marketing", condition });
        return (await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonNode>())!;
    }
}
