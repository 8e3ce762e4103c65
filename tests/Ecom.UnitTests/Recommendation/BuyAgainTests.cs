using Ecom.Algorithms.Repurchase;
using Ecom.Cli.Simulator.Fashion;
using Ecom.Recommendation.Visitors;

namespace Ecom.UnitTests.Recommendation;

public sealed class BuyAgainTests
{
    [Theory]
    [InlineData(new[] { 0, 14, 28 }, 0, "11-42")]
    [InlineData(new[] { 0, 14, 15, 42, 56, 70 }, 0, "11-42")]
    [InlineData(new[] { 0, 7, 14, 21, 28, 35 }, 60, "6-30")]
    [InlineData(new[] { 0, 10 }, 40, "15-60")]
    [InlineData(new[] { 0 }, 40, "30-120")]
    [InlineData(new[] { 0, 14, 28 }, -1, "never")]
    [InlineData(new[] { 0 }, 0, "never")]
    [InlineData(new[] { 0, 30 }, 0, "never")]
    [InlineData(new[] { 0, 5, 200 }, 0, "never")]
    public void A_product_is_due_by_the_own_and_the_typical_interval(int[] days, int typical, string expected)
    {
        var habit = new PurchaseSeries(days.Select(day => new Purchase("coffee", day, 1))).ToHabit();
        int[] due = [.. Enumerable.Range(0, 999).Where(day => habit.GetScore(days[^1] + day, typical) > 0)];

        Assert.Equal(expected, due is [] ? "never" : $"{due[0]}-{due[^1]}");
    }

    [Theory]
    [InlineData(new[] { 1, 1, 1, 3 }, 42)]
    [InlineData(new[] { 1, 4, 2, 6 }, 14)]
    public void More_units_last_longer_unless_the_customer_keeps_to_a_schedule(int[] units, int days) => Assert.Equal(
        days, new PurchaseSeries(units.Select((count, at) => new Purchase("coffee", 14 * at, count))).ToHabit().Days);

    [Fact]
    public void An_exchange_is_no_repeat_and_one_other_variant_does_not_replace_the_usual_one()
    {
        static PurchaseSeries Weekly(params string[] ids) => new(ids.Select((id, at) => new Purchase(id, 7 * at, 1)));

        Assert.Empty(Weekly("S", "M", "L").Gaps);
        Assert.Equal("dark", Weekly("dark", "dark", "mild").UsualVariant);
        Assert.Equal("mild", Weekly("dark", "dark", "mild", "mild").UsualVariant);
    }

    [Theory]
    [InlineData(2, 1000, 120)]
    [Trait("Category", "Slow")]
    public void Regulars_of_the_fashion_shop_are_due_and_clothes_are_not_consumables(int seed, int customers, int days)
    {
        var options = new FashionOptions { Seed = seed, Customers = customers, Days = days };
        var truth = FashionShop.Generate(options, new DateOnly(2025, 10, 19)).Truth;
        var accounts = truth.Customers.Where(one => one.Value.GuestId is not null)
            .ToDictionary(one => one.Value.GuestId!, one => one.Key);
        var series = (
            from order in truth.Orders
            where order.CancelledAt is null
            let buyer = order.CustomerId ?? order.OrderId
            from line in order.Lines
            where !order.Returned.Any(returned => returned.Variant == line.Variant)
            group new Purchase(line.Variant.ProductId, VisitorActivity.ToDay(order.At), line.Quantity)
                by (Buyer: accounts.GetValueOrDefault(buyer, buyer), line.Variant.Style))
            .ToDictionary(lines => lines.Key, lines => new PurchaseSeries(lines));
        var typical = series.GroupBy(one => one.Key.Style, one => one.Value).ToDictionary(all => all.Key, all =>
        {
            var counts = new RepurchaseCounts();
            all.ToList().ForEach(counts.Add);
            return counts.GetTypicalDays();
        });
        bool[] due =
        [
            .. from customer in truth.Customers
               let refill = customer.Value.Refill
               where refill is not null && customer.Value.ChurnedAt is null
                   && series.ContainsKey((customer.Key, refill.Style))
               let day = refill.DueOn.DayNumber - DateOnly.FromDateTime(DateTime.UnixEpoch).DayNumber
               select series[(customer.Key, refill.Style)].ToHabit().GetScore(day, typical[refill.Style]) > 0,
        ];

        Assert.InRange(due.Count(isDue => isDue), Math.Max(18, 0.9 * due.Length), due.Length);
        Assert.DoesNotContain(typical, one => one.Key.LastsDays is null && one.Value > 0);
    }
}
