using Ecom.Forecasting.PricePlans;
using Ecom.Forecasting.Prices;
using Ecom.Forecasting.Reorders;

namespace Ecom.Forecasting.Markdowns;

/// <summary>Plans the markdown of any number of products, in batches of whole groups.</summary>
internal sealed class MarkdownPlanner(ProductStockReader stocks, PriceRuleStore priceRules)
{
    private const int GroupsInBatch = 200;

    public async Task<MarkdownPreview> PlanAsync(
        MarkdownRequest sent, List<PricedProduct> found, DateOnly today, CancellationToken cancellation)
    {
        var rules = await priceRules.ReadAsync(cancellation);
        var first = sent.FirstDay ?? today.AddDays(1);
        var (planned, skipped) = (new List<MarkdownProduct>(), new List<SkippedProduct>());
        foreach (var batch in found.GroupBy(one => one.GroupId ?? one.ProductId).Chunk(GroupsInBatch))
        {
            string[] ids = [.. batch.SelectMany(group => group).Select(one => one.ProductId)];
            var known = (await stocks.ReadAsync(ids, cancellation)).ToDictionary(one => one.ProductId);
            foreach (var group in batch)
            {
                var variants = new List<ClearedProduct>();
                foreach (var product in group)
                {
                    var stock = known[product.ProductId];
                    if ((FindProblem(product, stock) ?? product.FindConflict(sent.ClearBy)) is { } reason)
                    {
                        skipped.Add(new SkippedProduct(product.ProductId, reason));
                        continue;
                    }

                    var limits = AllowedPrices.FindRules(rules, stock.Category);
                    variants.Add(new ClearedProduct(sent, product, stock, limits));
                }

                planned.AddRange(
                    variants is [] ? [] : ClearedProduct.Plan(variants, first.DayNumber - today.DayNumber));
            }
        }

        MarkdownProduct[] products = [.. planned.OrderByDescending(one => one.WithoutMarkdown.Leftover * one.Price)];
        var name = sent.Group is null ? products.FirstOrDefault()?.Name : found[0].GroupName;
        var plan = new MarkdownPlan(
            sent.Name ?? sent.Category ?? name ?? sent.Group ?? sent.ProductId!,
            first,
            sent.ClearBy,
            products.Length,
            products.Sum(one => one.Units),
            ClearanceOutcomes.Sum(products, one => one.WithMarkdown),
            ClearanceOutcomes.Sum(products, one => one.WithoutMarkdown),
            Explain(products),
            skipped);
        return new MarkdownPreview(plan, products);
    }

    public static string Explain(MarkdownProduct[] products)
    {
        if (products is [var only])
        {
            return only.Explanation;
        }

        (int Count, string Text)[] parts =
        [
            (products.Count(one => one.Steps.Count > 0), "The price falls for"),
            (products.Count(one => one.Steps.Count == 0), "The price stays for"),
            (products.Count(one => one is { Outcome: MarkdownProduct.CannotClear, WithMarkdown.Leftover: > 0.5 }),
                "Even the lowest allowed price leaves stock of"),
            (products.Count(one => one is { Steps.Count: > 0, ElasticitySource: MarkdownProduct.Assumed }),
                "The elasticity is assumed for"),
        ];
        var total = ClearanceOutcomes.Sum(products, one => one.WithMarkdown);
        return string.Join(' ', parts.Where(part => part.Count > 0)
            .Select(part => $"{part.Text} {part.Count} {(part.Count == 1 ? "product" : "products")}.")
            .Append($"{total.DescribeLeftover(products.Sum(one => one.Units))}."));
    }

    private static string? FindProblem(PricedProduct product, ProductStock stock) =>
        product.IsBundle ? "A bundle has no stock of its own. Mark down its parts."
        : product.Price is not (> 0 and <= PricePlan.MaxPrice) ? "It has no price in the catalogue."
        : stock.Stock is null ? "Its stock is unknown. Report it first."
        : null;
}
