namespace Ecom.Algorithms.Segmentation;

/// <summary>k-means: the centres of least total squared distance, by many good starts.</summary>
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
        ArgumentNullException.ThrowIfNull(points);
        ArgumentNullException.ThrowIfNull(options);
        ArgumentOutOfRangeException.ThrowIfLessThan(dimensions, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(options.Clusters, 1, nameof(options));
        ArgumentOutOfRangeException.ThrowIfLessThan(options.Restarts, 1, nameof(options));
        ArgumentOutOfRangeException.ThrowIfLessThan(options.Iterations, 1, nameof(options));

        var random = new Random(options.Seed);
        var best = new Run(points, dimensions, []);
        for (var restart = 0; restart < options.Restarts; restart++)
        {
            var start = new KMeansStart(points, dimensions).Centroids(options.Clusters, random);
            var run = new Run(points, dimensions, start);
            run.Descend(options.Iterations);
            if (restart == 0 || run.Inertia < best.Inertia)
            {
                best = run;
            }
        }

        return best.ToClustering();
    }

    private sealed class Run(double[] points, int dimensions, List<double[]> centroids)
    {
        private readonly int _count = points.Length / dimensions;
        private readonly int[] _labels = new int[points.Length / dimensions];

        public double Inertia { get; private set; } = double.PositiveInfinity;

        public void Descend(int iterations)
        {
            for (var iteration = 0; iteration < iterations; iteration++)
            {
                var before = Inertia;
                Assign();
                Centre();
                if (before - Inertia <= 1e-12 * Inertia)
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
            var inertia = 0.0;
            for (var point = 0; point < _count; point++)
            {
                var (label, least) = (0, double.PositiveInfinity);
                for (var cluster = 0; cluster < centroids.Count; cluster++)
                {
                    var distance = Distance.Squared(Point(point), centroids[cluster]);
                    if (distance < least)
                    {
                        (label, least) = (cluster, distance);
                    }
                }

                _labels[point] = label;
                inertia += least;
            }

            Inertia = inertia;
        }

        // A cluster that lost its last point keeps its centre.
        private void Centre()
        {
            var sizes = new int[centroids.Count];
            var sums = new double[centroids.Count * dimensions];
            for (var point = 0; point < _count; point++)
            {
                sizes[_labels[point]]++;
                for (var axis = 0; axis < dimensions; axis++)
                {
                    sums[(_labels[point] * dimensions) + axis] += points[(point * dimensions) + axis];
                }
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
