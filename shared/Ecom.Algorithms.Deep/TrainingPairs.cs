using Ecom.Algorithms.Recommendation;

namespace Ecom.Algorithms.Deep;

/// <summary>Users of a batch, items that they took up, and items drawn at random.</summary>
internal sealed class TrainingPairs
{
    public TrainingPairs(Interactions data, int[] users, int negatives, Random random)
    {
        var count = users.Sum(user => data.ItemsOf(user).Length) * (1 + negatives);
        (Rows, Items) = (new long[count], new long[count]);
        (OwnWeights, Scales, Labels) = (new float[count], new float[count], new float[count]);
        var at = 0;
        for (var row = 0; row < users.Length; row++)
        {
            var items = data.ItemsOf(users[row]);
            var weights = data.WeightsOf(users[row]);
            var squares = 0f;
            foreach (var weight in weights)
            {
                squares += weight * weight;
            }

            for (var place = 0; place < items.Length; place++)
            {
                var left = squares - (weights[place] * weights[place]);
                Set(at++, row, items[place], weights[place], items.Length > 1 ? left : 0, label: 1);
                for (var draw = 0; draw < negatives; draw++)
                {
                    Set(at++, row, Stranger(items, data.ItemCount, random), own: 0, squares, label: 0);
                }
            }
        }
    }

    public long[] Rows { get; }

    public long[] Items { get; }

    public float[] OwnWeights { get; }

    public float[] Scales { get; }

    public float[] Labels { get; }

    private void Set(int at, int row, int item, float own, float squares, float label)
    {
        Rows[at] = row;
        Items[at] = item;
        OwnWeights[at] = own;
        Scales[at] = squares > 0 ? 1 / MathF.Sqrt(squares) : 0;
        Labels[at] = label;
    }

    // Ten draws: a customer who took up everything has no stranger.
    private static int Stranger(ReadOnlySpan<int> history, int items, Random random)
    {
        var item = random.Next(items);
        for (var draw = 1; draw < 10 && history.BinarySearch(item) >= 0; draw++)
        {
            item = random.Next(items);
        }

        return item;
    }
}
