using System.Numerics.Tensors;

namespace Ecom.Algorithms.Segmentation;

/// <summary>k-means clustering with k-means++ initialisation and restarts.</summary>
/// <remarks>
/// <para>Sources: Lloyd, "Least squares quantization in PCM", 1982; Arthur and Vassilvitskii, "k-means++", SODA 2007,
/// with the best of 2 + ln k candidates at each step.</para>
/// <para>Cost: restarts · iterations · points · clusters · dimensions. Deterministic for a seed: equal distances go to
/// the lower cluster; clusters are numbered by ascending centre, first coordinate first.</para>
/// </remarks>
public static class KMeans
{
    /// <summary>Clusters points.</summary>
    /// <param name="points">Row-major, finite.</param>
    /// <param name="dimensions">Coordinates of a point, at least 1.</param>
    /// <param name="options">Settings.</param>
    public static Clustering Fit(double[] points, int dimensions, KMeansOptions options)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(dimensions, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(options.Clusters, 1, nameof(options));
        ArgumentOutOfRangeException.ThrowIfLessThan(options.Restarts, 1, nameof(options));
        ArgumentOutOfRangeException.ThrowIfLessThan(options.Iterations, 1, nameof(options));

        var random = new Random(options.Seed);
        var blocks = new PointBlocks(points, dimensions);
        var best = new Run(points, blocks, dimensions, []);
        for (var restart = 0; restart < options.Restarts; restart++)
        {
            var start = options.Start?.Select(centre => centre.ToArray()).ToList()
                ?? new KMeansStart(points, blocks, dimensions).Centroids(options.Clusters, random);
            var run = new Run(points, blocks, dimensions, start);
            run.Descend(options.Iterations, options.Tolerance);
            if (restart == 0 || run.Inertia < best.Inertia)
            {
                best = run;
            }
        }

        return best.ToClustering();
    }

    private sealed class Run(double[] points, PointBlocks blocks, int dimensions, List<double[]> centroids)
    {
        private readonly int _count = points.Length / dimensions;
        private readonly int[] _labels = new int[points.Length / dimensions];
        private readonly double[] _distances = new double[points.Length / dimensions];

        public double Inertia { get; private set; } = double.PositiveInfinity;

        public void Descend(int iterations, double tolerance)
        {
            for (var iteration = 0; iteration < iterations; iteration++)
            {
                var before = Inertia;
                Assign();
                Centre();
                if (before - Inertia <= tolerance * Inertia)
                {
                    break;
                }
            }

            Assign();
        }

        public Clustering ToClustering()
        {
            var order = Enumerable.Range(0, centroids.Count)
                .OrderBy(cluster => centroids[cluster], Comparer<double[]>.Create(
                    (x, y) => x.AsSpan().SequenceCompareTo(y)))
                .ToArray();
            var place = new int[order.Length];
            for (var at = 0; at < order.Length; at++)
            {
                place[order[at]] = at;
            }

            return new Clustering
            {
                Centroids = Array.ConvertAll(order, cluster => centroids[cluster]),
                Labels = Array.ConvertAll(_labels, label => place[label]),
                Inertia = Inertia,
            };
        }

        private void Assign()
        {
            blocks.FindNearest(centroids, _labels, _distances);
            Inertia = _distances.Sum();
        }

        // A cluster that lost its last point keeps its centre.
        private void Centre()
        {
            var sizes = new int[centroids.Count];
            var sums = new double[centroids.Count * dimensions];
            for (var point = 0; point < _count; point++)
            {
                sizes[_labels[point]]++;
                var sum = sums.AsSpan(_labels[point] * dimensions, dimensions);
                TensorPrimitives.Add(sum, Point(point), sum);
            }

            for (var cluster = 0; cluster < sizes.Length; cluster++)
            {
                for (var axis = 0; axis < dimensions && sizes[cluster] > 0; axis++)
                {
                    centroids[cluster][axis] = sums[(cluster * dimensions) + axis] / sizes[cluster];
                }
            }
        }

        private ReadOnlySpan<double> Point(int point) => points.AsSpan(point * dimensions, dimensions);
    }
}

/// <summary>Settings of <see cref="KMeans"/>.</summary>
public sealed record KMeansOptions
{
    /// <summary>Number of clusters, at least 1; fewer come out when there are fewer distinct points.</summary>
    public required int Clusters { get; init; }

    /// <summary>Independent starts, of which the best is kept; at least 1. Default 20.</summary>
    public int Restarts { get; init; } = 20;

    /// <summary>The maximum number of Lloyd iterations per start, at least 1. Default 300.</summary>
    public int Iterations { get; init; } = 300;

    /// <summary>The relative gain in inertia below which a start ends. Default 1e-12.</summary>
    public double Tolerance { get; init; } = 1e-12;

    /// <summary>The centres to start from. By default, k-means++ draws them.</summary>
    public IReadOnlyList<double[]>? Start { get; init; }

    /// <summary>Seed. Default 1.</summary>
    public int Seed { get; init; } = 1;
}

/// <summary>A partition of points into clusters.</summary>
public sealed record Clustering
{
    /// <summary>Centre of each cluster.</summary>
    public required double[][] Centroids { get; init; }

    /// <summary>Cluster of each point.</summary>
    public required int[] Labels { get; init; }

    /// <summary>Sum of the squared distances of all points to their centres.</summary>
    public required double Inertia { get; init; }
}

/// <summary>k-means++: first centres, each drawn by its squared distance from those before it.</summary>
internal sealed class KMeansStart(double[] points, PointBlocks blocks, int dimensions)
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
        blocks.FindNearest([Point(centre).ToArray()], new int[_count], nearer);
        TensorPrimitives.Min<double>(nearer, nearest, nearer);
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
