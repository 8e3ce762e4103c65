namespace Ecom.Algorithms.Segmentation;

/// <summary>k-means++: first centres, each drawn by its squared distance from those before it.</summary>
internal sealed class KMeansStart(double[] points, int dimensions)
{
    private readonly int _count = points.Length / dimensions;

    /// <summary>Copies of the chosen points; fewer than clusters if there are fewer distinct points.</summary>
    public List<double[]> Centroids(int clusters, Random random)
    {
        var centroids = new List<double[]>();
        if (_count == 0)
        {
            return centroids;
        }

        var nearest = new double[_count];
        Array.Fill(nearest, double.PositiveInfinity);
        var chosen = random.Next(_count);
        while (true)
        {
            centroids.Add(Point(chosen).ToArray());
            nearest = Nearer(nearest, chosen);
            var total = nearest.Sum();
            if (centroids.Count == clusters || total <= 0)
            {
                return centroids;
            }

            var (lowest, candidates) = (double.PositiveInfinity, 2 + (int)Math.Log(clusters));
            for (var attempt = 0; attempt < candidates; attempt++)
            {
                var candidate = Draw(nearest, total, random);
                var potential = Nearer(nearest, candidate).Sum();
                if (potential < lowest)
                {
                    (chosen, lowest) = (candidate, potential);
                }
            }
        }
    }

    private ReadOnlySpan<double> Point(int point) => points.AsSpan(point * dimensions, dimensions);

    private double[] Nearer(double[] nearest, int centre)
    {
        var nearer = new double[_count];
        for (var point = 0; point < _count; point++)
        {
            nearer[point] = Math.Min(nearest[point], Distance.Squared(Point(point), Point(centre)));
        }

        return nearer;
    }

    private static int Draw(double[] weights, double total, Random random)
    {
        var left = random.NextDouble() * total;
        var last = 0;
        for (var point = 0; point < weights.Length; point++)
        {
            if (weights[point] > 0)
            {
                last = point;
                left -= weights[point];
                if (left < 0)
                {
                    break;
                }
            }
        }

        return last;
    }
}
