using Ecom.Algorithms.Segmentation;

namespace Ecom.Profiling.Algorithms.Clusters;

/// <summary>Operations on points with equally many coordinates.</summary>
internal static class Points
{
    public static double[] GetCentre(double[][] points) =>
        [.. points[0].Select((_, axis) => points.Average(point => point[axis]))];

    public static int FindNearest(double[][] centres, double[] point) =>
        Enumerable.Range(0, centres.Length).MinBy(at => Distance.Squared(centres[at], point));

    public static Clustering Cluster(double[][] points, KMeansOptions options) =>
        KMeans.Fit([.. points.SelectMany(point => point)], points[0].Length, options);
}
