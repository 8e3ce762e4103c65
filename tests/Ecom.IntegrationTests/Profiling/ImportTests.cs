using Ecom.IntegrationTests.Infrastructure;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Xunit;
using static Ecom.IntegrationTests.Profiling.ShopMessages;

namespace Ecom.IntegrationTests.Profiling;

/// <summary>Tests the import of a history.</summary>
public sealed class ImportTests(Backends backends) : ProfilingFixture(backends)
{
    private const int Customers = 40;

    [Fact]
    public async Task An_import_adds_up_in_any_order_and_raises_no_live_events()
    {
        await PromoteAsync(1, ("Loyal", 1_000), ("Champions", 90_000));
        var history = Enumerable.Range(0, Customers).SelectMany(CreateEvents).ToArray();
        new Random(3).Shuffle(history);
        await PublishAsync(HistoryMarks.Begin());
        await SettleAsync();
        await Task.WhenAll(history.Concat(history[..50]).Select(sent => PublishAsync(sent.Message, sent.Id)));
        await ConsumedAsync();
        await PublishAsync(HistoryMarks.End());

        for (var customer = 0; customer < Customers; customer++)
        {
            var (standing, pounds) = (ActiveOrders(customer), 5 * (customer + 1));
            await WaitForProfileAsync($"c{customer}", p =>
                (p.Orders, p.Spent, p.Refunded) == (standing, standing * pounds * 100, 300)
                && (p.Views, p.Carts, p.Country, p.RecencyDays) == (2, 1, "GB", 3 - standing)
                && p.Segment == (standing * pounds < 95 ? "Loyal" : "Champions"));
        }

        await Eventually.BeTrueAsync(async () => await CountAsync("changed_customers") == 0);
        await Eventually.BeTrueAsync(async () => await CountAsync("outbox") == 0);
        await Eventually.BeTrueAsync(() => Task.FromResult(AssignedCustomers >= Customers));
        Assert.Empty(Published);
        Assert.Equal(Customers, AssignedCustomers);
    }

    private int AssignedCustomers => Assigned.Sum(message => message.Customers.Count);

    // Up to three orders on consecutive days. The last order of every third customer is cancelled.
    private static IEnumerable<(object Message, Guid Id)> CreateEvents(int customer)
    {
        var id = $"c{customer}";
        for (var order = 0; order < 3; order++)
        {
            yield return WithNewId(Order(
                $"{id}-{order}", id, Now.AddDays(order), pounds: 5 * (customer + 1), backfill: true));
        }

        for (var order = ActiveOrders(customer); order < 3; order++)
        {
            yield return WithNewId(Cancellation($"{id}-{order}", customer: null, Now) with { Backfill = true });
        }

        yield return WithNewId(Refund($"{id}-r", $"{id}-0", id, Now) with { Backfill = true });
        yield return WithNewId(Identified(id, "GB", Now) with { Backfill = true });
        yield return WithNewId(Visit(id, Now, backfill: true));
    }

    private static int ActiveOrders(int customer) => customer % 3 == 0 ? 2 : 3;

    private static (object Message, Guid Id) WithNewId(object message) => (message, Guid.NewGuid());
}
