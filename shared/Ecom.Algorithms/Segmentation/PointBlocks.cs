using System.Numerics;
using System.Runtime.CompilerServices;

namespace Ecom.Algorithms.Segmentation;

/// <summary>Points in blocks with one vector for each axis, so that several points are measured at once.</summary>
internal sealed class PointBlocks
{
    private readonly Vector<double>[][] _blocks;

    public PointBlocks(double[] points, int dimensions) => _blocks =
    [
        .. points.Chunk(dimensions).Chunk(Width).Select(block => Enumerable.Range(0, dimensions)
            .Select(axis => Vector.Create<double>([.. block.Select(point => point[axis]), .. new double[Width]]))
            .ToArray()),
    ];

    private static int Width => Vector<double>.Count;

    /// <summary>Finds each point's nearest centre and its squared distance. The first centre wins a tie.</summary>
    public void FindNearest(List<double[]> centres, int[] labels, double[] distances)
    {
        for (var block = 0; block < _blocks.Length; block++)
        {
            var (label, nearest) = (Vector<long>.Zero, Vector.Create(double.PositiveInfinity));
            for (var centre = 0; centre < centres.Count; centre++)
            {
                var distance = Measure(_blocks[block], centres[centre]);
                var isNearer = Vector.LessThan(distance, nearest);
                label = Vector.ConditionalSelect(isNearer, Vector.Create((long)centre), label);
                nearest = Vector.ConditionalSelect(isNearer, distance, nearest);
            }

            for (int lane = 0, point = block * Width; lane < Width && point < labels.Length; lane++, point++)
            {
                (labels[point], distances[point]) = ((int)label[lane], nearest[lane]);
            }
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector<double> Measure(Vector<double>[] block, double[] centre)
    {
        var sum = Vector<double>.Zero;
        for (var axis = 0; axis < block.Length; axis++)
        {
            var difference = block[axis] - Vector.Create(centre[axis]);
            sum += difference * difference;
        }

        return sum;
    }
}
