using Ecom.Analytics.Messages;
using Ecom.Analytics.Migrations;
using Ecom.Contracts;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Orders;
using Ecom.Contracts.Profiles;
using Ecom.Shops;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.DependencyInjection;
using Xunit;
using static Ecom.IntegrationTests.Analytics.ShopMessages;

namespace Ecom.IntegrationTests.Analytics;

public sealed class SalesWriterTests(AnalyticsFixture fixture) : AnalyticsTest(fixture)
{
    private static readonly OrderLine _tea = Line("tea", 1_000, 2);

    [Fact]
    public async Task An_order_that_is_refunded_and_cancelled_is_reversed_once()
    {
        var order = Order("1", "ann", Now, Line("coat", 9_600, list: 12_000, cost: 4_000), Line("scarf", 2_400));
        await Analytics.PublishAsync(
            Refund("a", "1", Now.AddDays(1), 2_400, Line("scarf", 2_400)),
            Cancellation("1", Now.AddDays(2)),
            Refund("b", "1", Now.AddDays(3), 10_200));
        await Analytics.PublishAsync(order with { Total = Pence(12_600), Tax = Pence(2_100), Shipping = Pence(600) });

        await AssertSalesAsync(
            "day, gross, discounts, refunds, tax, shipping, total, units, cost, costed_sales",
            "2026-11-20 10000 0 0 2100 500 12600 2 4000 8000",
            "2026-11-21 0 0 2000 -400 0 -2400 -1 0 0",
            "2026-11-22 0 0 8000 -1700 -500 -10200 -1 -4000 -8000");
    }

    [Fact]
    public async Task An_order_of_an_earlier_release_keeps_its_days_when_it_is_cancelled()
    {
        const string Stored = """
            {"Order":{"At":"2026-11-01T12:00:00Z","Paid":12600,"Currency":"GBP","Amounts":{"Total":12600,"Tax":2100,
              "Shipping":500,"IncludedTax":2100,"Lines":[{"Product":"coat","Units":2,"Net":10000,"Discounts":2000}]}},
             "Refunds":[{"Id":"a","At":"2026-11-02T12:00:00Z",
              "Total":{"Amount":6000,"Currency":"GBP","BaseAmount":6000,"BaseCurrency":"GBP"},
              "Alone":{"Total":6000,"Lines":[{"Product":"coat","Units":1,"Net":6000}]}}]}
            """;
        await Analytics.ExecuteAsync("insert into orders values ('1', @Stored)", new { Stored });
        await Analytics.Service.Services.GetRequiredKeyedService<IConversion>(OrderEntryConversion.Name)
            .ConvertAsync(default);

        await WriteAsync(Cancellation("1", Now));

        await AssertSalesAsync(
            "day, gross, discounts, refunds, tax, shipping, total, units",
            "2026-11-01 12000 2000 0 2100 500 12600 2",
            "2026-11-02 0 0 5000 -1000 0 -6000 -1",
            "2026-11-20 0 0 5000 -1100 -500 -6600 -1");
    }

    [Fact]
    public async Task A_fraction_that_is_returned_in_parts_leaves_no_units()
    {
        var half = Line("cloth", 0) with { ExactQuantity = 0.5m };

        await WriteAsync(
            Order("1", "ann", Now, Line("cloth", 1_000)),
            Refund("a", "1", Now.AddDays(1), 500, half),
            Refund("b", "1", Now.AddDays(2), 500, half));

        await AssertSalesAsync("day, units", "2026-11-20 1", "2026-11-21 0", "2026-11-22 -1");
    }

    [Fact]
    public async Task Refunds_without_an_order_count_and_bots_do_not()
    {
        await WriteAsync(
            Refund("a", null, Now, 2_500, _tea),
            Refund("b", "unknown", Now, 600) with { Tax = Pence(100) },
            Cancellation("other", Now),
            Refund("c", "1", Now, 100),
            Order("1", "bot", Now, _tea) with { Source = new Source { IsBot = true } });

        await AssertSalesAsync("refund_id, refunds, tax, total, units", "a 2000 0 -2500 -2", "b 500 -100 -600 0");
    }

    [Fact]
    public async Task The_newest_version_reinstates_an_order_and_moves_it_to_another_customer()
    {
        var order = Order("1", "ann", Now, _tea with { Coupon = "TEA" }) with { Coupons = ["WELCOME", "TEA"] };
        var cancelled = new OrderState { Order = order, Cancellation = Cancellation("1", Now) };
        await WriteAsync(order, cancelled.Cancellation, Order("2", "ann", Now.AddDays(1), _tea));

        await Analytics.PublishAsync(Change("1", 3, new(), new() { Order = order with { CustomerId = "bob" } }));
        await WriteAsync(Change("1", 2, cancelled, new()), order, cancelled.Cancellation);

        await AssertSalesAsync("order_id, customer_id, customer_type, coupon", "1 bob new TEA, WELCOME", "2 ann new ");
    }

    [Fact]
    public async Task The_earliest_order_is_new_after_late_orders_sign_ins_and_merges()
    {
        const string Types = "order_id, customer_id, customer_type";
        await WriteAsync(
            Order("4", "ann", Now, _tea),
            Refund("a", "4", Now, 100),
            Order("3", "ann", Now.AddDays(-1), _tea),
            Order("2", "old", Now.AddDays(-2), _tea),
            Order("1", null, Now.AddDays(-3), _tea) with { AnonymousId = "phone" },
            Order("0", null, Now, _tea));
        await AssertSalesAsync(Types, "0 ", "1 new", "2 old new", "3 ann new", "4 ann returning", "4 ann returning");

        await Analytics.PublishAsync(Identified("ann", Now) with { MergedId = "old" }, Identified("old", Now, "phone"));

        await AssertSalesAsync(
            Types, "0 ", "1 ann new", "2 ann returning", "3 ann returning", "4 ann returning", "4 ann returning");
    }

    [Fact]
    public async Task A_repeated_sign_in_takes_over_an_order_when_its_neighbour_is_another_customer()
    {
        await WriteAsync(
            Order("1", null, Now, _tea) with { AnonymousId = "tablet" },
            Identified("bob", Now.AddHours(-5), "tablet"),
            Identified("ann", Now.AddHours(5), "tablet"));
        await AssertSalesAsync("customer_id", "bob");

        await WriteAsync(Identified("ann", Now.AddHours(-1), "tablet"));

        await AssertSalesAsync("customer_id", "ann");
    }

    [Fact]
    public async Task A_catalogue_that_arrives_later_gives_each_order_the_cost_of_its_time()
    {
        await WriteAsync(
            Order("1", "ann", Now.AddDays(-9), _tea, Line("cup", 500)),
            Order("2", "ann", Now, _tea),
            Order("3", "ann", Now, _tea with { Cost = Pence(1) }),
            Refund("a", "1", Now, 1_000, Line("tea", 1_000)),
            Product("tea", Now.AddDays(-1), 3, cost: 400));
        await Analytics.PublishAsync(
            Product("tea", Now.AddDays(-5), 1, cost: 300), Product("tea", Now.AddDays(-4), 2, cost: 300));

        await AssertSalesAsync(
            "order_id, cost, costed_sales, costed_lines",
            "1 -300 -1000 1", "1 600 2000 1", "2 800 2000 1", "3 2 2000 1");
        Assert.Equal([1, 3], await Analytics.QueryAsync<long>("select version from product_history order by 1"));
    }

    [Fact]
    public async Task The_newest_segment_wins()
    {
        await Analytics.PublishAsync(
            new CustomerProfileChanged { CustomerId = "ann", Segment = "top", Orders = 2, Spent = 1, ChangedAt = Now });
        await Analytics.PublishAsync(Segment("lost", Now.AddDays(-1), "ann", "bob"));

        Assert.Equal(
            ["top", "lost"], await Analytics.QueryAsync<string>("select segment from customers order by customer_id"));
    }

    [Fact]
    public async Task Repeated_messages_do_not_count_again_after_an_erasure()
    {
        var guest = Order("1", null, Now, _tea);
        object[] messages =
        [
            guest, Refund("a", "1", Now, 100), Cancellation("1", Now.AddDays(1)), Segment("loyal", Now, "ann"),
            Change("1", 2, new() { Order = guest }, new()
            {
                Order = guest with { CustomerId = "ann" },
                Refunds = [Refund("a", "1", Now, 100)],
            }),
        ];
        await WriteAsync(messages);
        await Analytics.PublishAsync(Erased("ann", Now));

        await WriteAsync([.. messages, Identified("ann", Now, "phone")]);

        await AssertSalesAsync("erased, order_id, refund_id, customer_id, total", "t -100", "t 2000");
        Assert.Empty(await Analytics.QueryAsync<int>(
            "select 1 from orders where order_key = '1' union select 2 from customers union select 3 from sign_ins"));
    }

    [Fact]
    public async Task An_erased_order_counts_once_and_only_a_refund_lowers_its_sales()
    {
        var order = Order("1", "ann", Now, _tea);
        await WriteAsync(order);
        await Analytics.PublishAsync(Erased("ann", Now));

        // Ingestion has forgotten the order when it publishes the last version, which overtakes the others.
        var refunded = new OrderState { Refunds = [Refund("a", "1", Now.AddDays(1), 2_000)] };
        await WriteAsync(Change("1", 4, refunded, refunded));
        await WriteAsync(
            Change("1", 2, new() { Order = order }, new()),
            Change("1", 3, new(), new() { Order = order with { CustomerId = "bob" } }),
            refunded.Refunds[0]);

        await AssertSalesAsync("kind, erased, order_id, customer_id, total", "order t 2000", "refund t -2000");
    }

    [Fact]
    public async Task A_refund_has_its_own_country_only_without_an_order()
    {
        await WriteAsync(
            Refund("a", null, Now, 100) with { Country = "FR" },
            Refund("b", "1", Now, 100) with { Country = "FR" },
            Order("1", "ann", Now, _tea) with { Country = "DE" });

        await AssertSalesAsync("refund_id, country", "DE", "a FR", "b DE");
    }

    [Fact]
    public async Task Days_follow_daylight_saving_time_and_a_change_of_the_time_zone()
    {
        const string Days = """
            select day::text from sales union select day::text from sale_lines
            union select day::text from visits union select day::text from searches
            """;
        var at = new DateTimeOffset(2026, 10, 24, 23, 30, 0, TimeSpan.Zero);
        await Analytics.PublishAsync(
            Order("1", "ann", at, _tea), Event(InteractionKind.Searched, "phone", at) with { Query = "tea" });
        Assert.Equal(["2026-10-25"], await Analytics.QueryAsync<string>(Days));

        var london = Analytics.Get<Shop>().Description;
        await Analytics.SetShopAsync(new ShopOptions { TimeZone = "America/New_York" });
        var days = await Analytics.QueryAsync<string>(Days);
        await Analytics.SetShopAsync(london);

        Assert.Equal(["2026-10-24"], days);
    }

    // Writes each message in its own transaction.
    private async Task WriteAsync(params object[] messages)
    {
        foreach (var message in messages)
        {
            await Analytics.Get<SalesWriter>().WriteAsync([message], default);
        }
    }

    private async Task AssertSalesAsync(string columns, params string[] expected) => Assert.Equal(
        expected,
        await Analytics.QueryAsync<string>($"select concat_ws(' ', {columns}) collate \"C\" from sales order by 1"));
}
