using Ecom.Profiling.Algorithms.Association;
using Ecom.Shops.Cleaning;

namespace Ecom.Profiling.Rules;

/// <summary>
/// Mines rules between categories. Each level is mined separately, so no rule links a category to its own ancestor.
/// </summary>
internal sealed class CategoryRules
{
    private const int MaxRules = 50_000;
    private const int MaxPerCategory = 20;

    private readonly RuleBaskets[] _levels;

    /// <param name="bought">The products of all orders.</param>
    /// <param name="products">The product details by id.</param>
    public CategoryRules(RuleBaskets bought, IReadOnlyDictionary<string, RuleProduct> products)
    {
        var paths = products.ToDictionary(
            product => product.Key, product => CategoryPath.Unfold(product.Value.Category));
        _levels =
        [
            .. Enumerable.Range(0, paths.Values.Select(path => path.Length).DefaultIfEmpty().Max()).Select(level =>
                bought.Replace(RuleItems.Categories, id => paths.GetValueOrDefault(id, []).ElementAtOrDefault(level)))
                .Where(level => level.ItemCount > 1),
        ];
    }

    /// <summary>Returns the strongest rules of each category, best first.</summary>
    /// <param name="segments">The segments whose baskets are counted. A null entry means all baskets.</param>
    /// <param name="minCount">The minimum number of baskets that contain both categories.</param>
    /// <param name="confidence">The minimum confidence of a rule.</param>
    /// <param name="cancellation">Stops the search.</param>
    public IEnumerable<MinedRule> Mine(
        IReadOnlyCollection<string?> segments, int minCount, double confidence, CancellationToken cancellation)
    {
        var max = MaxRules / segments.Count / Math.Max(1, _levels.Sum(level => level.ItemCount));
        var options = new PairRuleOptions { MinimumCount = minCount, PerItem = Math.Clamp(max, 1, MaxPerCategory) };
        return segments.SelectMany(segment =>
        {
            var found = Array.ConvertAll(_levels, level => PairRules.Find(
                level.ForSegment(segment).Select(basket => new PairCase(basket, basket)), options, cancellation));
            var tried = found.Sum(level => level.Tried);
            return _levels.Zip(found)
                .SelectMany(level => level.Second.Rules.Where(rule => rule.Confidence >= confidence)
                    .Select(rule => level.First.ToRule(rule, RuleSource.Exact, tried, segment)))
                .OrderByDescending(rule => rule.Confidence)
                .ThenByDescending(rule => rule.Lift);
        });
    }
}
