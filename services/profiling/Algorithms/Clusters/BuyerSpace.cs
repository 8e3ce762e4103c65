using System.Numerics.Tensors;
using Ecom.Algorithms.Numerics;

namespace Ecom.Profiling.Algorithms.Clusters;

/// <summary>Places buyers so that those who buy similar things in a similar way are close together.</summary>
/// <param name="Topics">The shop's topics.</param>
/// <param name="Axes">The first principal components of the buyers' topics.</param>
/// <param name="Scales">The scale of each trait.</param>
public sealed record BuyerSpace(Topics Topics, double[][] Axes, TraitScale[] Scales)
{
    private const int MaxAxes = 12;

    /// <summary>Returns a buyer's topics as a vector of length 1, so that the amount bought does not count.</summary>
    internal static double[] GetTaste(Topics topics, Buyer buyer)
    {
        var shares = topics.GetShares(buyer);
        var length = Math.Sqrt(shares.Sum(share => share * share));
        return length > 0 ? Array.ConvertAll(shares, share => share / length) : shares;
    }

    internal static double[][] FindAxes(double[][] tastes)
    {
        var size = tastes[0].Length;
        if (size == 0)
        {
            return [];
        }

        var mean = Points.GetCentre(tastes);
        var (scatter, centred) = (new double[size * size], new double[size]);
        foreach (var taste in tastes)
        {
            TensorPrimitives.Subtract<double>(taste, mean, centred);
            for (var topic = 0; topic < size; topic++)
            {
                var row = scatter.AsSpan(topic * size, size);
                TensorPrimitives.MultiplyAdd<double>(centred, centred[topic], row, row);
            }
        }

        var rows = SymmetricEigen.Decompose(scatter, size).Vectors.Chunk(size).ToArray();
        return [.. Enumerable.Range(0, Math.Min(MaxAxes, size)).Select(at => Array.ConvertAll(rows, row => row[at]))];
    }

    internal double[] Locate(Buyer buyer) => Locate(GetTaste(Topics, buyer), GetTraits(buyer));

    internal double[] Locate(double[] taste, double[] traits) =>
        [.. Axes.Select(axis => TensorPrimitives.Dot<double>(axis, taste)), .. traits];

    internal double[] GetTraits(Buyer buyer) =>
        [.. BuyerTrait.All.Zip(Scales, (trait, scale) => trait.GetCoordinate(buyer, scale))];
}
