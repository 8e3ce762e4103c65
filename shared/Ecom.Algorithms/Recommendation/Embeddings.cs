using System.Numerics.Tensors;

namespace Ecom.Algorithms.Recommendation;

/// <summary>Measures the vectors of neural models.</summary>
internal static class Embeddings
{
    /// <summary>Returns the factor that scales a vector to length 1, or 0 for a vector of zeros.</summary>
    public static float InverseLength(ReadOnlySpan<float> vector) =>
        TensorPrimitives.SumOfSquares(vector) is > 0 and var squares ? 1 / MathF.Sqrt(squares) : 0;

    /// <summary>Computes the cosine between one item's row and the row of every item.</summary>
    public static void Cosines(ReadOnlySpan<float> rows, int width, int item, Span<float> cosines)
    {
        var own = rows.Slice(item * width, width);
        var length = TensorPrimitives.Norm(own);
        for (var other = 0; other < cosines.Length; other++)
        {
            var row = rows.Slice(other * width, width);
            var lengths = length * TensorPrimitives.Norm(row);
            cosines[other] = lengths > 0 ? TensorPrimitives.Dot(own, row) / lengths : 0;
        }
    }
}
