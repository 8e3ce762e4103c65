using System.Numerics.Tensors;
using Ecom.Algorithms.Recommendation;

namespace Ecom.UnitTests.Algorithms.Recommendation;

[Trait("Category", "Slow")]
public sealed class QuantisedIndexTests
{
    [Theory]
    [InlineData(1, 16, 1)]
    [InlineData(31, 16, 5)]
    [InlineData(333, 64, 20)]
    [InlineData(2_000, 64, 100)]
    [InlineData(700, 512, 50)]
    public void The_screened_list_equals_that_of_a_full_scan_exactly(int items, int length, int count)
    {
        var random = new Random(items);
        for (var turn = 0; turn < 40; turn++)
        {
            // Integers make sums exact in any order. Many vectors are similar, so that the bounds are close together.
            var direction = Vector(random, length, 20);
            var vectors = Enumerable.Range(0, items).SelectMany(_ => Near(direction)).ToArray();
            var visitor = Vector(random, length, 50);
            int[] exclude = [.. Enumerable.Range(0, items / 8).Select(_ => random.Next(items))];

            var best = new QuantisedIndex(vectors, length).Best(visitor, count, exclude);

            Assert.Equal(ByAllProducts(vectors, visitor, count, exclude), best);
        }

        float[] Near(float[] direction)
        {
            var scale = 1 << random.Next(4);
            return [.. direction.Zip(Vector(random, length, 1), (a, b) => (a + b) * scale)];
        }
    }

    [Fact]
    public void Zero_vectors_get_no_items_and_are_never_recommended()
    {
        var vectors = new float[64 * 40];
        vectors[(64 * 7) + 3] = 2;
        var screen = new QuantisedIndex(vectors, 64);
        var visitor = new float[64];

        Assert.Empty(screen.Best(visitor, 10, []));
        visitor[3] = 1.5f;
        Assert.Equal([new ScoredItem(7, 3)], screen.Best(visitor, 10, []));
        Assert.Empty(screen.Best(visitor, 0, []));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(100)]
    public void A_fitted_model_gives_the_same_list_with_and_without_screening(int count)
    {
        var data = SampleShops.TwoTastes(seed: 3);
        IRecommender model = AlternatingLeastSquares.Fit(
            data, SampleShops.Ids(data.ItemCount), new AlternatingLeastSquaresOptions { Factors = 20, Threads = 1 });
        for (var user = 0; user < data.UserCount; user++)
        {
            Assert.Equal(
                TopItems.ScoreAndSelect(model, data.GetItems(user), count, data.GetItems(user)),
                model.Best(data.GetItems(user), count, data.GetItems(user)));
        }

        Assert.Empty(model.Best(History.Empty, count, []));
    }

    private static float[] Vector(Random random, int length, int max) =>
        [.. Enumerable.Range(0, length).Select(_ => (float)random.Next(-max, max + 1))];

    private static ScoredItem[] ByAllProducts(float[] vectors, float[] visitor, int count, int[] exclude) =>
        TopItems.Select(
            [.. vectors.Chunk(visitor.Length).Select(vector => TensorPrimitives.Dot<float>(vector, visitor))],
            count, exclude);
}
