using Ecom.Cli.Verify;
using Ecom.Contracts;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Orders;

namespace Ecom.UnitTests.Cli;

/// <summary>Tests the independent recount that every service is validated against.</summary>
public sealed class ShopTruthTests
{
    private static readonly DateTimeOffset _now = new(2026, 12, 1, 12, 0, 0, TimeSpan.Zero);

    [Fact]
    public void Anonymous_events_belong_to_the_customer_and_cancelled_orders_do_not_count()
    {
        var truth = new ShopTruth();
        truth.Add(Order("void", 900, customer: "ann"));
        truth.Add(Order("kept", 500, browser: "browser"));
        truth.Add(Order("other", 70, browser: "stranger"));
        truth.Add(Refund("r1", "kept", 20, browser: "browser"));
        truth.Add(Refund("r2", "void", 900, customer: "ann"));
        truth.Add(new OrderCancelled
        {
            EventId = Guid.NewGuid(), OrderId = "void", CancelledAt = _now, ReceivedAt = _now, PartitionKey = "ann",
        });
        truth.Add(new CustomerIdentified
        {
            EventId = Guid.NewGuid(), CustomerId = "ann", AnonymousId = "browser", Source = new Source(),
            IdentifiedAt = _now, ReceivedAt = _now, PartitionKey = "ann",
        });

        Assert.Equal([900, 900, 500, 20], truth.GetEvents("ann").Select(logEvent => logEvent.Amount));
        Assert.Equal([500, 20], truth.GetEvents("ann").Where(truth.IsNotCancelled).Select(logEvent => logEvent.Amount));
        Assert.DoesNotContain("stranger", truth.Customers);
    }

    [Fact]
    public void A_chain_of_merges_gives_one_customer_whose_browser_is_not_shared()
    {
        var truth = new ShopTruth();
        var ann = new CustomerIdentified
        {
            EventId = Guid.NewGuid(), CustomerId = "ann", Source = new Source(), IdentifiedAt = _now, ReceivedAt = _now,
            PartitionKey = "ann",
        };
        truth.Add(Order("o1", 1, customer: "guest"));
        truth.Add(Order("o2", 2, browser: "b"));
        truth.Add(ann with { AnonymousId = "b" });
        truth.Add(ann with { CustomerId = "guest", AnonymousId = "b" });
        truth.Add(ann with { CustomerId = "former", MergedId = "guest" });
        truth.Add(ann with { MergedId = "former" });
        truth.Add(Order("o3", 4, customer: "guest"));

        Assert.Equal(["ann"], truth.Customers);
        Assert.Equal(7, truth.GetEvents("ann").Sum(logEvent => logEvent.Amount));
    }

    [Fact]
    public void An_anonymous_event_on_a_shared_browser_is_in_one_profile_and_in_no_features()
    {
        var truth = new ShopTruth();
        foreach (var (customer, minute) in new[] { ("cy", 520), ("ann", 100), ("ann", 500), ("bob", 300) })
        {
            truth.Add(new CustomerIdentified
            {
                EventId = Guid.NewGuid(), CustomerId = customer, AnonymousId = "b", Source = new Source(),
                IdentifiedAt = _now.AddMinutes(minute), ReceivedAt = _now, PartitionKey = customer,
            });
        }

        foreach (var minute in new[] { 0, 269, 270, 400, 509, 510, 900 })
        {
            truth.Add(Order($"o{minute}", minute, browser: "b") with { PlacedAt = _now.AddMinutes(minute) });
        }

        truth.Add(Refund("r", "o400", 7, browser: "b") with { RefundedAt = _now.AddDays(1) });

        Assert.Equal([0, 269, 509], truth.GetProfileEvents("ann").Select(logEvent => logEvent.Amount));
        Assert.Equal([270, 400, 7], truth.GetProfileEvents("bob").Select(logEvent => logEvent.Amount));
        Assert.Equal([510, 900], truth.GetProfileEvents("cy").Select(logEvent => logEvent.Amount));
        Assert.Empty(truth.GetEvents("bob"));
    }

    [Fact]
    public void Days_that_depend_on_expired_orders_are_not_compared()
    {
        var orders = new OrderTotals();
        orders.Add(Order("kept", 500) with { PlacedAt = _now.AddDays(2) });
        orders.Add(Refund("r", "expired", 20) with { RefundedAt = _now.AddDays(3) });
        DateOnly[] days = [.. Enumerable.Range(0, 5).Select(GetDay(_now).AddDays)];

        Assert.Equal(days, days.Where(orders.GetDayFilter(null, GetDay)));
        Assert.Equal([days[2], days[4]], days.Where(orders.GetDayFilter(days[1], GetDay)));

        static DateOnly GetDay(DateTimeOffset at) => DateOnly.FromDateTime(at.UtcDateTime);
    }

    [Fact]
    public void Bot_events_are_not_counted()
    {
        var truth = new ShopTruth();
        truth.Add(Order("o", 900, customer: "ann") with { Source = new Source { IsBot = true } });
        truth.Add(new InteractionsRecorded
        {
            Interactions =
            [
                new Interaction
                {
                    EventId = Guid.NewGuid(), Kind = InteractionKind.ProductViewed, CustomerId = "ann",
                    ProductId = "p", Source = new Source { IsBot = true }, OccurredAt = _now, ReceivedAt = _now,
                    PartitionKey = "ann",
                },
            ],
        });

        Assert.Empty(truth.Customers);
        Assert.Empty(truth.Products);
    }

    [Fact]
    public void A_wrong_or_missing_result_is_a_difference()
    {
        var comparison = new Comparison();
        comparison.Add("profiling", Subject.Customer, "ann", "orders", 3, 3);
        comparison.Add("profiling", Subject.Customer, "ann", "views", 3, 6);
        comparison.Add("forecasting", Subject.Product, "p", "stock", null, 1);
        comparison.Add("fraud", Subject.Card, "c", "card_payments_1d", 2, null);

        Assert.Equal(4, comparison.Compared);
        Assert.Equal(
            [
                "profiling: views of customer ann is 6, by the log 3",
                "forecasting: stock of product p is 1, by the log missing",
                "fraud: card_payments_1d of card c is missing, by the log 2",
            ],
            comparison.Differences.Select(difference => difference.ToString()));
    }

    [Fact]
    public void After_an_erasure_sales_may_exceed_the_log_but_never_fall_below_it()
    {
        var comparison = new Comparison { HasErased = true };
        comparison.AddSales("forecasting", "p", "units sold", 5, 7);
        Assert.Empty(comparison.Differences);

        comparison.AddSales("forecasting", "p", "units sold", 5, 4);
        var overcounted = new Comparison();
        overcounted.AddSales("forecasting", "p", "units sold", 5, 7);

        Assert.Single(comparison.Differences);
        Assert.Single(overcounted.Differences);
    }

    private static OrderPlaced Order(string id, long amount, string? customer = null, string? browser = null) => new()
    {
        EventId = Guid.NewGuid(), OrderId = id, CustomerId = customer, AnonymousId = browser, Total = Pounds(amount),
        Lines = [new OrderLine { ProductId = "p", Quantity = 1, UnitPrice = Pounds(amount) }],
        Source = new Source(), PlacedAt = _now, ReceivedAt = _now, PartitionKey = id,
    };

    private static OrderRefunded Refund(
        string id, string order, long amount, string? customer = null, string? browser = null) => new()
        {
            EventId = Guid.NewGuid(), RefundId = id, OrderId = order, CustomerId = customer, AnonymousId = browser,
            Total = Pounds(amount), Lines = [], RefundedAt = _now, ReceivedAt = _now, PartitionKey = id,
        };

    private static Money Pounds(long amount) =>
        new() { Amount = amount, Currency = "GBP", BaseAmount = amount, BaseCurrency = "GBP" };
}
