using Ecom.Api.Forecasting;
using Ecom.Forecasting.Advice;
using Ecom.Forecasting.Algorithms.Pricing;
using Ecom.Forecasting.Prices;
using Ecom.Forecasting.Prices.History;
using Ecom.Lab.Simulations;

namespace Ecom.Lab.Evaluate.Forecast;

/// <summary>
/// Compares the service's price advice with the truth of simulated shops. The service sees only today's catalogue and
/// order lines without list prices, some of which have an unmarked coupon or no tax.
/// </summary>
internal sealed class AdviceEvaluation(int firstSeed, DateOnly last)
{
    private const int Shops = 10;

    private static readonly (double From, double To)[] _chances = [(0.5, 0.8), (0.8, 0.9), (0.9, 0.99), (0.99, 1)];

    public EvaluationResult Run()
    {
        var offers = Enumerable.Range(firstSeed, Shops).SelectMany(Learn).ToArray();
        var bold = offers.Select(one => Advise(one.Learnt with { Rules = new() { MinChance = 0.5 } }, one.Truth))
            .ToArray();
        return new EvaluationResult(
            $"advice for {offers.Length} products of {Shops} simulated shops",
            "default rules",
            [
                Summarise("default rules", offers.Select(one => Advise(one.Learnt, one.Truth))),
                .. _chances.Select(range => Summarise(
                    $"chance from {range.From:0%}",
                    bold.Where(one => one.Advice.ChanceOfGain >= range.From && one.Advice.ChanceOfGain < range.To))),
            ]);
    }

    private static (PriceAdvice Advice, double Gain) Advise(Offer learnt, double truth)
    {
        var advice = new PriceAdvisor(learnt).Advise();
        return (advice, (learnt with { Elasticity = truth }).GetGain(advice.AdvisedPrice));
    }

    private static EvaluatedModel Summarise(string name, IEnumerable<(PriceAdvice Advice, double Gain)> all)
    {
        var changes = all.Where(one => one.Advice.ChanceOfGain is not null).ToArray();
        var figures = new Dictionary<string, double>
        {
            ["changes"] = changes.Length,
            ["stated chance"] = changes.Sum(one => one.Advice.ChanceOfGain!.Value) / changes.Length,
            ["gained"] = (double)changes.Count(one => one.Gain > 0) / changes.Length,
            ["of expected gain"] = changes.Sum(one => one.Gain) / changes.Sum(one => one.Advice.ExpectedGain),
        };
        return new EvaluatedModel(name, figures, 0, 0, 0);
    }

    private IEnumerable<(Offer Learnt, double Truth)> Learn(int seed)
    {
        var (shop, random) = (PricedShop.Generate(new PricedShopOptions { Seed = seed }, last), new Random(seed));
        var truth = shop.Products.ToDictionary(one => one.Product.ProductId);
        DateOnly[] days = [.. Enumerable.Range(0, shop.Products[0].Units.Length).Select(shop.FirstDay.AddDays)];
        var history = new PriceHistory([], shop.FirstDay, last);
        history.Add(
            shop.Products.Select(one => new ProductPrices
            {
                ProductId = one.Product.ProductId,
                Category = one.Product.Category,
                Price = (long)(100 * one.Product.Price),
            }),
            id => GetLines(shop, truth[id], random));
        var (products, sales) = history.Fit();
        var (calendar, trainer) = (new SalesCalendar([], sales), new PriceResponseTrainer());
        foreach (var product in products)
        {
            var past = calendar.PricesOn(days, product);
            trainer.Add(
                product.ProductId,
                product.Category,
                truth[product.ProductId].Units,
                Array.ConvertAll(past, price => price.Ratio),
                Array.ConvertAll(past, price => price.IsPromoted),
                days);
        }

        var responses = trainer.Fit();
        return
            from product in products
            let response = responses.Find(product.ProductId, product.Category)
            let offer = new Offer
            {
                Variants = [product],
                Cost = product.Price * random.Next(35, 71) / 100,
                Units = truth[product.ProductId].Units.Average() * Offer.Days,
                Elasticity = response?.Elasticity,
                Deviation = response?.Deviation ?? 0,
                OwnShare = response?.OwnShare ?? 0,
            }
            select (offer, truth[product.ProductId].Elasticity);
    }

    private static IEnumerable<PricedLine> GetLines(PricedHistory shop, PricedProduct product, Random random)
    {
        foreach (var (at, units) in product.Units.Index())
        {
            var day = shop.FirstDay.AddDays(at);
            var sale = shop.Promotions.FirstOrDefault(
                one => one.Category == product.Product.Category && one.From <= day && day <= one.Until);
            var price = 100 * (double)product.Product.Price * product.ListPrices[at] * (1 - (sale?.Discount ?? 0));
            for (var left = units; left > 0; left -= random.Next(5) == 0 ? 3 : 1)
            {
                var paid = price * random.Next(20) switch { 0 or 1 => 0.9, 2 => 1 / 1.2, _ => 1 };
                yield return new PricedLine(day, random.Next(), (long)Math.Round(paid), 0, HasCoupon: false);
            }
        }
    }
}
