using System.Buffers;

namespace Ecom.Algorithms.Numerics;

/// <summary>Orthonormalises the columns of a tall matrix using the Cholesky factor of their Gram matrix.</summary>
internal static class CholeskyQr
{
    // The rounding error of single-precision products, relative to the mean squared column length.
    private const double Rounding = 1e-7;

    // Two passes of Cholesky QR; the second removes the rounding error of the first.
    public static void Orthonormalise(float[] basis, int n, int width, int threads)
    {
        for (var pass = 0; pass < 2; pass++)
        {
            var gram = Gram(basis, basis, n, width, threads);
            var inverse = InverseOfFactor(gram, width);
            DenseMatrix.MultiplyInPlace(basis, n, inverse, width, threads);
        }
    }

    // AᵀB in double precision sums of fixed blocks.
    public static double[] Gram(float[] a, float[] b, int n, int width, int threads)
    {
        const int BlockRows = 2_048;
        var blocks = (n + BlockRows - 1) / BlockRows;
        var parts = new float[blocks][];
        Parallel.For(0, blocks, new ParallelOptions { MaxDegreeOfParallelism = threads }, block =>
        {
            var from = block * BlockRows;
            var rows = Math.Min(BlockRows, n - from);
            var left = ArrayPool<float>.Shared.Rent(width * rows);
            for (var row = 0; row < rows; row++)
            {
                for (var column = 0; column < width; column++)
                {
                    left[(column * rows) + row] = a[((from + row) * width) + column];
                }
            }

            var part = ArrayPool<float>.Shared.Rent(width * width);
            part.AsSpan(0, width * width).Clear();
            DenseMatrix.MultiplyAdd(left, rows, b.AsMemory(from * width), width, part, width, width, width, rows);
            parts[block] = part;
            ArrayPool<float>.Shared.Return(left);
        });

        var sum = new double[width * width];
        foreach (var part in parts)
        {
            for (var at = 0; at < sum.Length; at++)
            {
                sum[at] += part[at];
            }

            ArrayPool<float>.Shared.Return(part);
        }

        return sum;
    }

    // The inverse of Lᵀ where gram = L Lᵀ, so that basis · inverse has orthonormal columns.
    private static float[] InverseOfFactor(double[] gram, int width)
    {
        var (factor, isDependent) = Factor(gram, width);
        var inverse = new double[width * width];
        for (var column = 0; column < width; column++)
        {
            for (var row = column; row < width; row++)
            {
                var value = row == column ? 1.0 : 0;
                for (var at = column; at < row; at++)
                {
                    value -= factor[(row * width) + at] * inverse[(at * width) + column];
                }

                inverse[(row * width) + column] = isDependent[row] ? 0 : value / factor[(row * width) + row];
            }
        }

        var transposed = new float[width * width];
        for (var row = 0; row < width; row++)
        {
            for (var column = 0; column < width; column++)
            {
                transposed[(column * width) + row] = (float)inverse[(row * width) + column];
            }
        }

        return transposed;
    }

    // L, where gram = L Lᵀ.
    private static (double[] Lower, bool[] IsDependent) Factor(double[] gram, int width)
    {
        var trace = 0.0;
        for (var at = 0; at < width; at++)
        {
            trace += gram[(at * width) + at];
        }

        // A column that depends linearly on earlier ones, up to rounding, is set to zero.
        var isDependent = new bool[width];
        var factor = new double[width * width];
        for (var row = 0; row < width; row++)
        {
            for (var column = 0; column <= row; column++)
            {
                if (isDependent[column])
                {
                    continue;
                }

                var rest = gram[(row * width) + column];
                for (var at = 0; at < column; at++)
                {
                    rest -= factor[(row * width) + at] * factor[(column * width) + at];
                }

                isDependent[row] = column == row && rest <= trace * Rounding / width;
                factor[(row * width) + column] = column < row ? rest / factor[(column * width) + column]
                    : isDependent[row] ? 0
                    : Math.Sqrt(rest);
            }
        }

        return (factor, isDependent);
    }
}
