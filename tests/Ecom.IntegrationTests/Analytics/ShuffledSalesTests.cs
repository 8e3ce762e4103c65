using Ecom.Analytics.Messages;
using Ecom.Contracts.Orders;
using Xunit;
using static Ecom.IntegrationTests.Analytics.ShopMessages;

namespace Ecom.IntegrationTests.Analytics;

public sealed class ShuffledSalesTests(AnalyticsFixture fixture) : AnalyticsTest(fixture)
{
    private const string Rows = """
        select (to_jsonb(s) - 'sale_id' || jsonb_build_object('lines', (
            select jsonb_agg(to_jsonb(l) - 'sale_id' order by product_id) from sale_lines l
            where l.sale_id = s.sale_id)))::text
        from sales s
        union all select count(*)::text from sale_lines
        union all select o::text from orders o
        union all select (product_id, version, name)::text from products
        union all select h::text from product_history h
        union all select (customer_id, segment)::text from customers
        order by 1
        """;

    private const string Unbalanced = """
        select sale_id from sales s
        where (gross, discounts, refunds, units, cost, costed_lines) <> (
            select sum(gross), sum(discounts), sum(refunds), sum(units), coalesce(sum(cost), 0), count(cost)
            from sale_lines where sale_id = s.sale_id)
        """;

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public async Task Shuffled_repeated_and_concurrent_messages_give_the_same_rows(int seed)
    {
        var (random, writer) = (new Random(seed), Analytics.Get<SalesWriter>());
        object[] messages =
            [.. CreateShop(random), .. Enumerable.Range(0, 80).SelectMany(id => CreateOrder($"o{id}", random))];
        await writer.WriteAsync(messages, default);
        var expected = await Analytics.QueryAsync<string>(Rows);
        await Analytics.ResetAsync();

        object[] shuffled = [.. messages, .. random.GetItems(messages, messages.Length / 2)];
        random.Shuffle(shuffled);
        foreach (var batches in shuffled.Chunk(12).Chunk(3))
        {
            await Task.WhenAll(batches.Select(batch => writer.WriteAsync(batch, default)));
        }

        Assert.True(expected.Count > 250);
        Assert.Equal(expected, await Analytics.QueryAsync<string>(Rows));
        Assert.Empty(await Analytics.QueryAsync<long>(Unbalanced));
    }

    private static IEnumerable<object> CreateShop(Random random)
    {
        for (var index = 0; index < 32; index++)
        {
            var (version, at) = (1 + (index / 4), Now.AddHours(index * 7));
            long? cost = random.Next(3) is > 0 and var level ? 100 * level : null;
            yield return Product($"p{index % 4}", at, version, 500, cost) with { Name = $"v{version}" };
            yield return Segment($"s{index}", at, $"c{random.Next(20)}");
            yield return index < 6
                ? Identified($"c{index + 2}", at) with { MergedId = $"c{index}" }
                : Identified($"c{random.Next(20)}", at, Maybe(random, "b"));
        }
    }

    private static IEnumerable<object> CreateOrder(string id, Random random)
    {
        var at = Now.AddDays(random.Next(-2, 10));
        var state = CreateState();
        OrderState[] versions = [state, new(), CreateState()];
        return new object?[] { state.Order, state.Cancellation }.OfType<object>()
            .Concat(state.Refunds)
            .Concat(Enumerable.Range(2, random.Next(3) == 0 ? 2 : 0)
                .Select(version => Change(id, version, versions[version - 2], versions[version - 1])))
            .Concat(random.Next(8) == 0 ? [CreateRefund(9) with { OrderId = null }] : []);

        OrderState CreateState() => new()
        {
            Order = random.Next(10) == 0 ? null : Order(id, Maybe(random, "c"), at, CreateLines(1)) with
            {
                AnonymousId = Maybe(random, "b"),
                Total = Pence(random.Next(3_000)),
                Tax = Pence(random.Next(300)),
            },
            Cancellation = random.Next(4) == 0 ? Cancellation(id, at.AddDays(2)) : null,
            Refunds = [.. Enumerable.Range(0, random.Next(3)).Select(CreateRefund)],
        };

        OrderRefunded CreateRefund(int number) =>
            Refund($"{id}-{number}", id, at.AddDays(random.Next(4)), random.Next(1_500), CreateLines(0))
                with { CustomerId = Maybe(random, "c") };

        OrderLine[] CreateLines(int min) =>
        [
            .. Enumerable.Range(random.Next(3), random.Next(min, 4)).Select(product =>
                Line($"p{product}", random.Next(600), random.Next(1, 4), 600, random.Next(4) == 0 ? 50 : null)),
        ];
    }

    private static string? Maybe(Random random, string prefix) =>
        random.Next(3) == 0 ? null : $"{prefix}{random.Next(20)}";
}
