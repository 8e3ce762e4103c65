using System.Text.Json;
using Ecom.Lab.Evaluate.Customers;
using Ecom.Profiling.Algorithms.Clusters;

namespace Ecom.UnitTests.Algorithms.Clusters;

[Trait("Category", "Slow")]
public sealed class ClusterTrainerTests
{
    private static readonly OrderedProduct[] _products =
        [.. "Tea Garden Toys Books".Split(' ').Select(name => new OrderedProduct($"{name} box", [name], 10))];

    [Fact]
    public void Planted_tastes_are_found_and_survive_storage()
    {
        var buyers = Plant(400, _products);

        var trained = ClusterTrainer.Train(buyers, new());
        var model = JsonSerializer.Deserialize<ClusterModel>(JsonSerializer.Serialize(trained))!;

        Assert.Equal(["Books", "Garden", "Tea", "Toys"], GetNames(model));
        Assert.All(buyers, (buyer, at) => Assert.Equal(_products[at % 4].Name, $"{model.Assign(buyer)!.Name} box"));
    }

    [Theory]
    [InlineData(null)]
    [InlineData("All / Uncategorised")]
    public void Without_useful_categories_the_words_of_names_count(string? category)
    {
        var products = "RED MUG,绿茶".Split(',')
            .Select(name => new OrderedProduct(name, category?.Split(" / ") ?? [], 0));

        Assert.Equal(["Mug, red", "绿茶"], GetNames(ClusterTrainer.Train(Plant(200, [.. products]), new())));
    }

    [Fact]
    public void Buyers_of_one_product_are_told_apart_by_discounts_and_returns_and_described_by_age()
    {
        var buyers = Enumerable.Range(0, 200).Select(at => at % 2 == 0).Select(hunts => new Buyer(
            [.. Enumerable.Repeat(new BuyerOrder([_products[0]], hunts, hunts), 4)], hunts ? 2000 : 1960)).ToArray();

        var hunters = ClusterTrainer.Train(buyers, new()).Assign(buyers[0] with { BirthYear = null })!;

        Assert.Contains("100% of their orders have a discount (all buyers: 50%).", hunters.Description);
        Assert.Contains("100% of their orders have a refund (all buyers: 50%).", hunters.Description);
        Assert.Contains("born in 2000 (all buyers: 1980)", hunters.Description);
    }

    [Theory]
    [InlineData(1, 4)]
    [InlineData(2, 4)]
    [InlineData(3, 2)]
    [InlineData(4, 1)]
    public void People_who_buy_at_random_have_no_clusters(int seed, int products)
    {
        var random = new Random(seed);
        var buyers = Enumerable.Range(0, 300).Select(at => new Buyer(
            [.. random.GetItems(_products[..products], 1 + (at % 3)).Select(product => new BuyerOrder([product]))],
            random.Next(1950, 2000),
            random.Next(2) == 0 ? "female" : "male"));

        Assert.Empty(ClusterTrainer.Train([.. buyers], new()).Clusters);
    }

    [Fact]
    public void A_cluster_keeps_its_id_and_the_id_of_one_that_ends_is_not_used_again()
    {
        var first = ClusterTrainer.Train(Plant(300, _products[..3]), new());

        var grown = ClusterTrainer.Train(Plant(700, [_products[3], .. _products[..3], .. _products[..3]]), first, 2);
        var tooFew = ClusterTrainer.Train(Plant(99, _products), grown);
        var again = ClusterTrainer.Train(Plant(400, _products), tooFew);

        Assert.Equal(
            first.Clusters.Select(one => (one.Id, one.Name)).Append((4, "Books")),
            grown.Clusters.Select(one => (one.Id, one.Name)).Order());
        Assert.Empty(tooFew.Clusters);
        Assert.Equal([5, 6, 7, 8], again.Clusters.Select(one => one.Id));
    }

    [Fact]
    public void The_clusters_of_the_fashion_shop_are_stable_and_buy_different_things()
    {
        var buyers = ClusterBuyers.FromFashion(new() { Customers = 600, TruthOnly = true });

        var rows = new ClustersEvaluation(buyers, 1, _ => { }, default).Run("fashion").Rows;

        Assert.InRange(rows[^1].Metrics["seeds"], 0.8, 1);
        Assert.InRange(rows[^1].Metrics["same id"], 0.9, 1);
        Assert.InRange(rows[^1].Metrics["hr@5"] - rows[0].Metrics["hr@5"], 0.05, 1);
    }

    [Fact]
    public void The_adjusted_Rand_index_ignores_the_numbers_of_groups()
    {
        Assert.Equal(1, Agreement.AdjustedRand([0, 0, 1, 1], [7, 7, 3, 3]));
        Assert.Equal(4 / 7.0, Agreement.AdjustedRand([0, 0, 1, 2], [0, 0, 1, 1]), 9);
    }

    private static string[] GetNames(ClusterModel model) =>
        [.. model.Clusters.Select(one => one.Name).Order(StringComparer.Ordinal)];

    // Each buyer orders their favourite four times, and once anything.
    private static Buyer[] Plant(int count, OrderedProduct[] favourites)
    {
        var random = new Random(1);
        return
        [
            .. from at in Enumerable.Range(0, count)
               let usual = new BuyerOrder([favourites[at % favourites.Length]])
               select new Buyer([usual, usual, new(random.GetItems(favourites, 1)), usual, usual]),
        ];
    }
}
