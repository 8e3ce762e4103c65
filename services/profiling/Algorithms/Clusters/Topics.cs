namespace Ecom.Profiling.Algorithms.Clusters;

/// <summary>What a shop sells: its most bought categories, or else the most bought words of product names.</summary>
/// <param name="Names">The category paths or words.</param>
/// <param name="AreCategories">Which of the two they are.</param>
public sealed record Topics(string[] Names, bool AreCategories)
{
    /// <summary>Nothing is said about fewer buyers, so that no description reveals a person.</summary>
    internal const int MinBuyers = 10;

    private const int MaxTopics = 200;

    private readonly Dictionary<string, int> _indexes = Names.Index().ToDictionary(one => one.Item, one => one.Index);

    internal static Topics Find(Buyer[] buyers)
    {
        var categories = FindCommon(product => product.Categories);
        var covered = buyers.SelectMany(buyer => buyer.Products).Average(one => one.Categories.Length > 0 ? 1 : 0);
        return categories.Length > 1 && covered >= 0.5
            ? new Topics(categories, AreCategories: true)
            : new Topics(FindCommon(product => product.Words), AreCategories: false);

        string[] FindCommon(Func<OrderedProduct, string[]> getTopics)
        {
            var products = buyers.SelectMany(buyer => buyer.Products).Distinct().ToArray();
            return
            [
                .. buyers.SelectMany(buyer => buyer.Products.SelectMany(getTopics).Distinct()).CountBy(name => name)
                    .Where(topic => topic.Value >= MinBuyers)
                    .OrderByDescending(topic => topic.Value).ThenBy(topic => topic.Key, StringComparer.Ordinal)
                    .Select(topic => topic.Key)
                    .Where(name => products.Any(product => !getTopics(product).Contains(name)))
                    .Take(MaxTopics),
            ];
        }
    }

    /// <summary>Returns the share of a buyer's order lines that has each topic.</summary>
    internal double[] GetShares(Buyer buyer)
    {
        var (shares, lines) = (new double[Names.Length], buyer.Products.Count());
        foreach (var name in buyer.Products.SelectMany(product => AreCategories ? product.Categories : product.Words))
        {
            if (_indexes.TryGetValue(name, out var index))
            {
                shares[index] += 1.0 / lines;
            }
        }

        return shares;
    }
}
