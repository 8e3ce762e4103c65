using System.Text.Json;
using Ecom.Contracts;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Profiles;
using Ecom.Profiling.Refresh;
using Ecom.Storage.Retention;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;
using static Ecom.Contracts.Behaviour.InteractionKind;
using static Ecom.IntegrationTests.Profiling.ShopMessages;

namespace Ecom.IntegrationTests.Profiling;

/// <summary>Conditions select customers by their events and carts, and follow the clock.</summary>
public sealed class EventConditionTests(Backends backends) : EventConditionFixture(backends)
{
    private const string Cases = """
        ann     | count_events("view_item", "3h", category == "kitchen>MUGS" and brand == "acme" and price >= 500) == 1
                | count_events("Product Viewed", "1h", category == "Mugs") > 0
                | count_events("Product Viewed", category in ("Mug", "%", "Gifts / Kitchen", "'; --")) > 0
        ann     | count_events("Product Viewed", starts_with(category, "gif") and device == "mobile") > 0
        ann     | count_events("Product Viewed", attribute("Size") == "s" and attribute("ml") > 300) > 0
        bob     | count_events("Product Viewed", category != "Mugs" and is_missing(brand)) > 0
        bob     | count_events("Product Viewed", "2020-01-01..DAY") == 1
                | count_events("Product Viewed", "2020-01-01T00:00Z..DAYT13:00:00+01:00") > 0
        ann     | count_events("Products Searched", contains(query, "LAMP_") and results == 0) > 0
        ann     | count_events("Page Viewed", ends_with(path, "/sale")) * 2 > 1
        ann     | count_events("Product Reviewed", rating < 3) > 0
        ann     | count_events("Product List Viewed", category == "Sale" and product == "tea") == 1
        ann     | count_events("Quiz", property("score") > 9 and property("done") == true) > 0
        bob     | count_events("Quiz", not (property("score") > 9) and property("score") not in ("10.5")) > 0
        ann     | count_events("purchase", coupon == "hello" and channel == "Shop") == 1
        ann     | count_events("purchase", total == 1000 and quantity == 1) == 1
                | count_events("Order Completed", product == "tea" and category == "Mugs") > 0
        ann     | count_events("Order Completed", "all") > 0
        bob     | minutes_since("Order Cancelled", "1d", product == "tea") < 200
        ann     | count_events("Order Refunded", "1d", product == "tea" or total == 300) == 1
        ann bob | count_events("Product Viewed", "1d", not followed_by("Order Completed", "product")) > 0
        bob     | count_events("Product Viewed", "1d", not followed_by("Order Completed", "group")) > 0
        ann     | count_events("Product Viewed", brand == "X" or followed_by("purchase", "1d", coupon == "hello")) > 0
        bob     | count_events("Product Viewed", followed_by("Product Viewed")) > 0
        bob     | minutes_since("Product Viewed") < coalesce(minutes_since("Order Completed"), 1e9)
        bob     | cart_items == 3 and cart_value == 1200 and count_cart(category == "Mugs" and price == 800) == 1
        ann     | is_missing(minutes_since_cart) and cart_items == 0
        """;

    private DateOnly Day => DateOnly.FromDateTime(Ago(50 * 1440).UtcDateTime);

    [Fact]
    public async Task Filters_select_the_same_customers_in_previews_and_audiences()
    {
        await SendAsync([.. EventRecount.Catalogue, Consenting("ann", "b-1", 120), Consenting("bob", "b-1", 10)]);
        var cases = Cases.Replace("DAY", $"{Day:O}", StringComparison.Ordinal).Split('\n')
            .Select(line => line.Split('|', StringSplitOptions.TrimEntries)).ToArray();
        await SaveAsync([.. cases.Select(one => one[1])]);
        await SendAsync(CreateHistory());

        // The catalogue follows the events.
        await SendAsync(Listed("mug-s", 5, "Gifts", "Kitchen / Mugs / Small") with
        {
            Version = 2,
            Group = "mug",
            Brand = "Acme",
            Options = new Dictionary<string, string> { ["size"] = "S" },
            TypedAttributes = new Dictionary<string, JsonElement> { ["ml"] = JsonElement.Parse("[250, 350]") },
        });
        Advance(2);
        await CatchUpAsync();
        foreach (var (expected, condition) in cases.Select(one => (one[0], one[1])))
        {
            var members = await CountAsync(
                $"audience_members join audiences using (audience_id) where condition = $${condition}$$");
            Assert.Equal(
                (expected, expected.Split(' ', StringSplitOptions.RemoveEmptyEntries).LongLength, condition),
                (await MatchAsync(condition), members, condition));
        }

        var preview = await PreviewAsync("""
            count_events("Qiz") + count_events("Quiz", property("scor") > 1 or property("score") > 1)
            + count_events("Product Viewed", category in ("Cups", "Mugs") or product == "x" or product == "tea") > 99
            """);
        Assert.Equal(
            [
                "No event \"Qiz\" is stored. The name of a custom event must match exactly.",
                "No recent event \"Quiz\" has property(\"scor\").",
                "No product in the catalogue has category == \"Cups\".",
                "No product in the catalogue has product == \"x\".",
            ],
            preview.GetProperty("notes").EnumerateArray().Select(note => note.ToString()));
        Assert.Contains("is not a window", await MatchAsync("""count_events("Quiz", "3 days") > 0"""));
        await AssertPrivacyAsync();
    }

    [Fact]
    public async Task An_abandoned_cart_enters_once_and_leaves_on_purchase_across_a_restart()
    {
        await SendAsync(
            Consenting("ann", "b-1"), Consenting("bob"), Consenting("cy"),
            Acts(Act("b-1", ProductAdded, Ago(40), "tea")),
            Acts(Act("bob", ProductAdded, Ago(0), "tea"), Act("cy", ProductAdded, Ago(0), "tea")));
        await SaveAsync("cart_items > 0 and minutes_since_cart >= 60");
        Assert.Equal(0, await CountAsync("audience_members"));
        Advance(21);
        await CatchUpAsync();
        Assert.Equal(["+ann time"], DescribeMoves());

        // Bob's order cannot be stored until after his delay has passed.
        await using (var connection = new NpgsqlConnection(Database))
        {
            await connection.OpenAsync();
            await using var block = new NpgsqlCommand("begin; lock table orders in share mode", connection);
            await block.ExecuteNonQueryAsync();
            await PublishAsync(Order("o1", "bob", Ago(-20)));
            await Eventually.BeTrueAsync(async () => await CountAsync("""
                pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'
                    and xact_start < now() - interval '3 seconds'
                """) > 0);
            Advance(45);
            await JobCycle.RunAsync<ProfileJob>(Service);
            Assert.Equal(1, await CountAsync("audience_members"));
        }

        await ConsumedAsync();
        await RestartServiceAsync(() => Advance(600));
        await CatchUpAsync();
        await SendAsync(Order("o2", null, Clock.GetUtcNow(), browser: "b-1"), Cancellation("o1", "bob", Ago(-30)));
        Advance(31 * 24 * 60);
        await CatchUpAsync();
        Assert.Equal(["+ann time", "+cy time", "-ann behaviour", "-cy time"], DescribeMoves());
    }

    private IEnumerable<string> DescribeMoves() => Moves.Select(move => move switch
    {
        CustomerEnteredAudience entered => (Text: $"+{entered.CustomerId} {entered.Cause}", At: entered.EnteredAt),
        CustomerLeftAudience left => (Text: $"-{left.CustomerId} {left.Cause}", At: left.LeftAt),
        _ => default,
    }).Distinct().OrderBy(move => move.At).Select(move => move.Text);

    private async Task AssertPrivacyAsync()
    {
        var admin = Service.CreateClient("admin");
        Assert.Contains("red lamp_2", await admin.GetStringAsync("/v1/customers/ann/export"));
        Assert.DoesNotContain("red lamp_2", await admin.GetStringAsync("/v1/customers/bob/export"));

        await SendAsync(Acts(Act("ann", PageViewed, Ago(366 * 1440)), Act("ann", PageViewed, Ago(364 * 1440))));
        await Service.Services.GetRequiredService<RetentionPeriodStore>().PruneAsync(default);
        Assert.Equal(1, await CountAsync("events where at < now() - interval '300 days'"));

        await SendAsync(Identified("ann", "GB", Ago(0)) with { MergedId = "bob" });
        Assert.Equal("ann", await MatchAsync("""cart_items == 3 and count_events("Quiz") == 2"""));
        await SendAsync(Erased("ann", Ago(0), "b-1"));
        Assert.Equal(0, await CountAsync("events") + await CountAsync("carts"));
        Assert.Equal(0, await CountAsync("orders where properties is not null"));
    }

    private object[] CreateHistory()
    {
        var visits = Acts(
            Act("b-1", ProductViewed, Ago(121), "mug-s") with
            {
                Price = Pounds(5),
                Source = new Source { DeviceKind = "mobile" },
            },
            Act("b-1", Searched, Ago(119)) with { Query = "red lamp_2", ResultCount = 0 },
            Act("bob", Searched, Ago(9)) with { Query = "lamps", ResultCount = 0 },
            Act("ann", PageViewed, Ago(118)) with { PagePath = "/en/sale" },
            Act("ann", ProductReviewed, Ago(118), "tea") with { Rating = 2 },
            Act("ann", ListViewed, Ago(118)) with { Category = "Sale / Winter", ProductIds = ["tea", "tea", "mug-l"] },
            Act("ann", ProductAdded, Ago(110), "mug-l"),
            Act("bob", ProductViewed, new DateTimeOffset(Day, new TimeOnly(12, 0), TimeSpan.Zero), "tea"),
            Act("b-1", ProductViewed, Ago(12), "tea"),
            Act("bob", CartViewed, Ago(5)) with { ProductIds = ["tea", "mug-l"] },
            Act("bob", ProductRemoved, Ago(6), "tea"),
            Act("bob", ProductAdded, Ago(7), "mug-s"),
            Act("b-1", ProductAdded, Ago(11), "tea") with { Quantity = 3, Price = Pounds(2) });
        return
        [
            visits, visits, new CustomEventsRecorded { Events = [Quiz("ann", "10.5"), Quiz("bob", "1e999")] },
            Order("o1", "ann", Ago(100), products: ["tea", "mug-l"]) with { Coupons = ["HELLO"], Affiliation = "shop" },
            Refund("r1", "o1", "ann", Ago(50)), Order("o2", "bob", Ago(300)), Cancellation("o2", "bob", Ago(100)),
        ];
    }

    private CustomEvent Quiz(string customer, string score) => new()
    {
        EventId = Guid.NewGuid(),
        Name = "Quiz",
        CustomerId = customer,
        Properties = new Dictionary<string, string> { ["score"] = score, ["done"] = "true" },
        Source = new Source(),
        OccurredAt = Ago(0),
        ReceivedAt = Ago(0),
        PartitionKey = customer,
    };
}
