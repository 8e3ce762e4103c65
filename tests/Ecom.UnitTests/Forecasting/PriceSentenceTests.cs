using System.Globalization;
using System.Text.RegularExpressions;
using CsCheck;
using Ecom.Api.Forecasting;
using Ecom.Forecasting.Advice;
using Ecom.Forecasting.Algorithms.Methods;
using Ecom.Forecasting.Algorithms.Pricing;
using Ecom.Forecasting.Markdowns;
using Ecom.Forecasting.PriceTests;
using Ecom.Forecasting.Reorders;
using Ecom.Shops;

namespace Ecom.UnitTests.Forecasting;

/// <summary>Whatever a generated sentence claims also holds for the figures beside it.</summary>
[Trait("Category", "Slow")]
public sealed class PriceSentenceTests
{
    private static readonly DateOnly _today = new(2027, 3, 1);

    private static readonly Gen<long> _prices = Gen.OneOf(Gen.Long[20, 300], Gen.Long[300, 50_000]);

    private static readonly Gen<Offer> _offers =
        from price in _prices
        from cost in Gen.Double[0.1, 1.2]
        from tried in Gen.OneOf(Gen.Double[0, 0.01], Gen.Double[0, 0.4])
        from market in Gen.Double[0.7, 1.3].Nullable(0.6)
        from units in Gen.OneOf(Gen.Double[0, 3], Gen.Double[3, 2_000])
        from elasticity in Gen.Double[-6, -0.01].Nullable()
        from deviation in Gen.Double[0.05, 1]
        from minChance in Gen.Double[0.5, 0.95]
        from flags in Gen.Bool.Array[3]
        let range = (long)(tried * price)
        select new Offer
        {
            Variants = [new() { ProductId = "tea", Price = price, MinTried = price - range, MaxTried = price + range }],
            Cost = (long)(cost * price),
            MarketPrice = (long?)(market * price),
            Units = units,
            Elasticity = elasticity,
            Deviation = deviation,
            Rules = new() { MinChance = minChance },
            IsShort = flags[0],
            IsCategoryTested = flags[1],
            OwnShare = flags[2] ? 0.8 : 0,
        };

    [Fact]
    public void Advice_agrees_with_its_figures() => _offers.Sample(
        offer =>
        {
            var advice = new PriceAdvisor(offer).Advise();
            var (text, today, price) = (advice.Reason, advice.Price, advice.AdvisedPrice);

            Assert.StartsWith(advice.Action, text, StringComparison.OrdinalIgnoreCase);
            Assert.Equal(advice.Test?.Price ?? price, 100 * Read(text, "€#"));
            Assert.Equal(advice.ExpectedGain, 100 * Read(text, "earn €# more") ?? 0);
            Assert.Equal(advice.ChanceOfGain?.ToDecimal(), Read(text, "gain is #%") / 100);
            Assert.Equal(advice.Test?.Weeks, Read(text, "for # weeks"));
            Assert.DoesNotMatch(" 0% (fewer|more)", text);
            Claims(text, "Raise|fewer units", price > today && advice.ExpectedGain > 0);
            Claims(text, "Lower|more units", price < today && advice.ExpectedGain > 0);
            Claims(text, "not been tried", price < advice.MinTried || price > advice.MaxTried);
            Claims(text, "hardly changed", advice.MaxTried <= 1.02 * advice.MinTried);
            Claims(text, "below its cost", today < offer.Cost);
            Claims(text, "ruled out", advice.Limit is not null);
            Claims(text, "too little", advice.Test?.IsFeasible != true);
            Claims(text, "higher price may .* ruled out", !(advice.Test?.Price > today));
            Claims(text, "lower price may .* ruled out", !(advice.Test?.Price < today));
            Claims(text, "minimum margin|low stock", price <= today);
        },
        iter: 5_000);

    [Fact]
    public void A_markdown_agrees_with_its_figures() => Gen.Select(
        Gen.Select(_prices, Gen.Double[0.1, 1.1], Gen.Int[0, 400], Gen.Float[0, 8]).Array[1, 3], Gen.Int[2, 90]).Sample(
        (variants, days) =>
        {
            var request = new MarkdownRequest { ClearBy = _today.AddDays(days) };
            MarkdownProduct[] all = [.. ClearedProduct.Plan([.. variants.Select(one => Prepare(request, one))], 1)];
            foreach (var one in all)
            {
                var (text, outcome) = (one.Explanation, one.WithMarkdown);

                Assert.Equal((decimal)Math.Round(outcome.Leftover), Read(text, "leftover is #") ?? 0);
                Assert.Equal(one.Units, Read(text, @"\d of #") ?? 0);
                Assert.Equal(outcome.ChanceOfClearing.ToDecimal(), Read(text, "selling out is #%") / 100 ?? 1);
                Claims(text, "clears|forecast to sell|no stock", outcome.Leftover < 1);
                Claims(text, "No markdown", one.Steps.Count == 0);
                Claims(text, "cannot clear", all.Sum(variant => variant.WithMarkdown.Leftover) > 0);
                Claims(text, @"cannot clear the stock\.", outcome.ChanceOfClearing <= 0.55);
                Claims(text, "more revenue", outcome.NetRevenue < one.WithoutMarkdown.NetRevenue);
                Claims(text, "is assumed", one is { Elasticity: -2, ElasticitySource: "assumed" });
            }

            var (summary, total) = (MarkdownPlanner.Explain(all), ClearanceOutcomes.Sum(all, one => one.WithMarkdown));
            Assert.Equal((decimal)Math.Round(total.Leftover), Read(summary, "leftover is #") ?? 0);
            Claims(summary, "falls for", Read(summary, "falls for #") == all.Count(one => one.Steps.Count > 0));
            Claims(summary, "leaves stock", total.Leftover > 0.5);
        },
        iter: 1_000);

    [Fact]
    public void A_proposed_test_agrees_with_its_figures() =>
        Gen.Select(_prices, Gen.Double[0, 50], Gen.Int[4, 26].Nullable()).Sample((price, daily, weeks) =>
        {
            var design = PriceTestDesign.Create(price, price * 6 / 5, daily, 2, weeks: weeks);
            var text = design.Explanation;

            Assert.Equal(design.Weeks, Read(text, "# weeks"));
            Claims(text, "80% chance", design.IsFeasible && Read(text, "difference of #") <= 1.5m);
            Claims(text, "too little", !design.IsFeasible && !(Read(text, "about #") <= design.Weeks));
        });

    [Fact]
    public void The_result_of_a_test_agrees_with_its_figures() => Gen.Select(
        Gen.OneOf(Gen.Long[600, 980], Gen.Long[1_020, 1_500]),
        Gen.Long[100, 1_100].Nullable(),
        Gen.Double[-5, 0],
        Gen.Int[20, 40].Array[56]).Sample(
        (price, cost, elasticity, usual) =>
        {
            var plan = new PriceTestPlan
            {
                ProductId = "tea", Price = 1_000, TestPrice = price, Cost = cost, FirstDay = _today, Weeks = 8,
            };
            var days =
                from day in usual.Index()
                let charged = PriceTestDesign.IsTestWeek(day.Index / 7) ? price : 1_000.0
                let units = (int)(day.Item * Math.Pow(charged / 1_000, elasticity))
                select new TestDay { Day = _today.AddDays(day.Index), Units = units, Orders = units, Price = charged };
            var result = new PriceTestEvaluator(plan).Evaluate([.. days], "ended");
            var (text, gain) = (result.Conclusion, result.Gain!);
            bool States(string pattern, double share) =>
                Math.Abs((double)(Read(text, pattern) ?? -1) - (100 * share)) <= 0.501;

            Assert.Contains(price > 1_000 ? "higher price" : "lower price", text, StringComparison.Ordinal);
            Assert.Matches($"(more|less) {result.Measure}", text);
            Claims(text, "about .*% more|adopt", result.ChanceOfGain > 0.97 && States("#% more", gain.Expected));
            Claims(text, "about .*% less|keep", result.ChanceOfGain < 0.03 && States("#% less", -gain.Expected));
            Claims(text, "no clear", States("#% less", -gain.Low95) && States("#% more", gain.High95));
        },
        iter: 1_000);

    private static ClearedProduct Prepare(
        MarkdownRequest request, (long Price, double Cost, int Stock, float Daily) product)
    {
        var demand = new DemandOutlook([.. Enumerable.Repeat(product.Daily, DemandOutlook.YearDays)], 2, 0.05, 0);
        var stock = new ProductStock
        {
            ProductId = "coat",
            Cost = (long)(product.Cost * product.Price),
            Stock = product.Stock,
            Today = _today,
            Outlook = new("coat", _today.AddDays(-1), demand),
        };
        return new(request, new() { ProductId = "coat", Price = product.Price }, stock.WithProjection(new()), new());
    }

    private static void Claims(string text, string pattern, bool isTrue) =>
        Assert.True(isTrue || !Regex.IsMatch(text, pattern), $"\"{pattern}\" is untrue in: {text}");

    // Returns the number in the place of #.
    private static decimal? Read(string text, string pattern) =>
        Regex.Match(text, pattern.Replace("#", @"(\d+(,\d{3})*(\.\d+)?)", StringComparison.Ordinal))
            is { Success: true } found ? decimal.Parse(found.Groups[1].Value, CultureInfo.InvariantCulture) : null;
}
