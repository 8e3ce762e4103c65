using Ecom.Forecasting.Algorithms.Pricing;
using Ecom.Forecasting.PricePlans;
using Ecom.Forecasting.Prices;
using Ecom.Forecasting.Reorders;
using Ecom.Shops;

namespace Ecom.Forecasting.Markdowns;

/// <summary>Prepares a product with a known price and stock for the optimizer, and explains its result.</summary>
internal sealed class ClearedProduct
{
    private static readonly PriceResponse _assumed = new(-2, 0.75, 0);
    private static readonly double[] _discounts = [0.1, 0.15, 0.2, 0.25, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8];

    private readonly ProductStock _stock;
    private readonly string _source;
    private readonly string _limit;

    public ClearedProduct(MarkdownRequest sent, PricedProduct product, ProductStock stock, PriceRules rules)
    {
        var price = product.Price!.Value;
        var deepest = (long)Math.Ceiling(price * (1 - sent.MaxDiscount.ToDecimal()));
        var floor = Math.Max(deepest, sent.MinPrice ?? rules.GetFloor(stock.Cost, stock.TaxFactor));
        _limit = floor == deepest ? "maximum discount" : sent.MinPrice is null ? "cost and margin" : "minimum price";
        floor = rules.GetPrices(price, floor, price).FirstOrDefault(price);
        long[] prices =
        [
            price,
            .. _discounts.Where(discount => discount < sent.MaxDiscount)
                .Select(discount => Math.Clamp(rules.Round(price, price * (1 - discount)), floor, price)),
            floor,
        ];

        // The forecast can still expect list prices that are no longer planned, such as those of a cancelled markdown.
        var days = sent.ClearBy.DayNumber - stock.Today.DayNumber + 1;
        var (demand, paid) = (stock.Projection.Outlook.Units[..days], new double[days]);
        for (var day = 0; day < days; day++)
        {
            var at = day + (stock.Outlook?.IndexOf(stock.Today) ?? 0);
            var list = stock.Outlook?.ListRatios[at] ?? 1;
            demand[day] /= (float)Math.Pow(list, product.Elasticity ?? 0);
            paid[day] = Math.Round((stock.Outlook?.PriceRatios[at] ?? 1) / list, 6);
        }

        // A unit that comes back before the last day has to be sold again.
        var (returns, backInTime) = (stock.Projection.Returns, 0.0);
        for (var day = days - 2; day >= 0; day--)
        {
            backInTime += returns.Shares.ElementAtOrDefault(days - 2 - day);
            demand[day] *= (float)(1 - backInTime);
        }

        (var response, _source) = GetResponse(sent, product);
        _stock = stock;
        var net = stock.Stock!.Value - stock.BackOrders + Math.Round(returns.Due.Take(days - 1).Sum());
        Item = new(stock.Projection.Outlook with { Units = demand }, net, prices, response)
        {
            Deliveries = [.. stock.Projection.Deliveries.Where(one => one.Day < days)
                .Select(one => one with { Day = Math.Max(0, one.Day) })],
            PaidShares = paid,
        };
    }

    public MarkdownItem Item { get; }

    /// <summary>Plans the same discounts for the variants of one group, or for a single product.</summary>
    public static IEnumerable<MarkdownProduct> Plan(IReadOnlyList<ClearedProduct> group, int firstDay)
    {
        var optimizer = new MarkdownOptimizer(group.Select(one => one.Item), firstDay);
        var (schedule, clears) = optimizer.Optimize();
        foreach (var (index, one) in group.Index())
        {
            long GetPrice(int day) => one.Item.Prices[schedule.GetLevel(day)];
            ClearanceOutcome Evaluate(MarkdownSchedule prices)
            {
                var (leftover, revenue, chance) = optimizer.Evaluate(index, prices);
                return ClearanceOutcomes.From((leftover, revenue * one._stock.PaidShare, chance), one._stock.TaxFactor);
            }

            var planned = new MarkdownProduct
            {
                ProductId = one._stock.ProductId,
                Name = one._stock.Name,
                Price = one.Item.Prices[0],
                Floor = one.Item.Prices[^1],
                Steps = [.. new[] { schedule.FirstDay, schedule.SecondDay }.Distinct()
                    .Where(day => GetPrice(day) != GetPrice(day - 1))
                    .Select(day => new PriceStep(one._stock.Today.AddDays(day), GetPrice(day)))],
                Outcome = !clears ? MarkdownProduct.CannotClear
                    : schedule == default ? MarkdownProduct.NotNeeded
                    : MarkdownProduct.Clears,
                Units = (long)one.Item.Units,
                Stock = one._stock.Stock,
                Elasticity = Math.Round(one.Item.Response.Elasticity, 2),
                ElasticitySource = one._source,
                WithMarkdown = Evaluate(schedule),
                WithoutMarkdown = Evaluate(default),
            };
            yield return planned with { Explanation = one.Explain(planned, group.Count > 1) };
        }
    }

    private static (PriceResponse Response, string Source) GetResponse(MarkdownRequest sent, PricedProduct product)
    {
        var isPrecise = product.ElasticityDeviation <= _assumed.Deviation;
        var isClearlyNegative = product.Elasticity + (2 * product.ElasticityDeviation) < 0;
        var source = product.ElasticityOwnShare >= 0.5 ? "own_sales" : "similar_products";
        return product switch
        {
            _ when sent.Elasticity is { } entered => (new PriceResponse(entered, 0, 0), "entered"),
            { Elasticity: { } value, ElasticityDeviation: { } deviation } when isPrecise || isClearlyNegative =>
                (new PriceResponse(Math.Min(-0.1, value), deviation, 0), source),
            _ => (_assumed, MarkdownProduct.Assumed),
        };
    }

    private string Explain(MarkdownProduct planned, bool isVariant)
    {
        var stock = isVariant ? "the stock of its group" : "the stock";
        var (isReduced, late) = (planned.Steps.Count > 0, _stock.OnOrder - Item.Deliveries.Sum(one => one.Units));
        string?[] sentences =
        [
            planned.Outcome switch
            {
                _ when planned.Units == 0 => "There is no stock to clear.",
                MarkdownProduct.NotNeeded => $"No markdown is needed for {stock} if demand reaches its forecast.",
                MarkdownProduct.Clears => $"The prices are low enough for {stock} if demand reaches its forecast.",
                _ when Item.Demand.Units.Sum() < 0.1 =>
                    "Almost no sales are forecast, so even the lowest allowed price may not clear the stock.",
                _ => $"Unless demand exceeds its forecast, the lowest allowed price, which is set by the {_limit}, "
                    + $"cannot clear {stock}. Allow a lower price or a later date.",
            },
            planned.Units == 0 ? null
                : $"{planned.WithMarkdown.DescribeLeftover(planned.Units)}, and the chance of selling out is "
                    + $"{planned.WithMarkdown.ChanceOfClearing:0%}.",
            planned.WithMarkdown.NetRevenue < planned.WithoutMarkdown.NetRevenue
                ? "Today's price would earn more revenue." : null,
            isReduced && _source == MarkdownProduct.Assumed
                ? $"Sales do not show the effect of the price, so an elasticity of {_assumed.Elasticity} is assumed."
                : null,
            isReduced && Item.PaidShares!.Any(share => share < 1)
                ? "A planned promotion lowers these prices further." : null,
            planned.Units > 0 && _stock.Projection.Returns.Share > 0
                ? "This allows for returns until the clearance date. Later ones add to the leftover." : null,
            late > 0 ? $"Another {late:0} ordered units arrive after the clearance date." : null,
        ];
        return string.Join(' ', sentences.OfType<string>());
    }
}
