namespace Ecom.Algorithms.Numerics;

/// <summary>Inverses of dense single-precision matrices, row-major, blocked and in parallel.</summary>
/// <remarks>Deterministic: each number is summed in one order, whatever the number of threads.</remarks>
internal static class GaussJordan
{
    private const int PivotBlock = 128;

    /// <summary>Replaces a symmetric positive definite matrix by its inverse. 2 n³ operations.</summary>
    /// <remarks>
    /// Blocked Gauss-Jordan elimination without pivoting, which is stable for such matrices: Golub and Van Loan,
    /// "Matrix Computations", section 4.2. Only a block of 128 columns and one of 128 rows are needed besides the
    /// matrix.
    /// </remarks>
    /// <exception cref="ArithmeticException">The matrix is not positive definite.</exception>
    public static void Invert(float[] matrix, int n, int threads, CancellationToken cancellation = default)
    {
        for (var first = 0; first < n; first += PivotBlock)
        {
            cancellation.ThrowIfCancellationRequested();
            EliminateBlock(matrix, n, first, Math.Min(PivotBlock, n - first), threads);
        }
    }

    // With P the inverse of the pivot block: rows R = P A(k, ·), others A(i, ·) −= A(i, k) R, column
    // A(i, k) = −A(i, k) P.
    private static void EliminateBlock(float[] matrix, int n, int first, int width, int threads)
    {
        var pivot = new float[width * width];
        var column = new float[n * width];
        for (var row = 0; row < n; row++)
        {
            var part = matrix.AsSpan((row * n) + first, width);
            part.CopyTo(column.AsSpan(row * width));
            if (row >= first && row < first + width)
            {
                part.CopyTo(pivot.AsSpan((row - first) * width));
                column.AsSpan(row * width, width).Clear();
            }

            part.Clear();
        }

        InvertSmall(pivot, width);
        var rows = new float[width * n];
        DenseMatrix.MultiplyAdd(pivot, width, matrix.AsMemory(first * n), n, rows, n, width, n, width, 1, threads);
        for (var row = 0; row < width; row++)
        {
            pivot.AsSpan(row * width, width).CopyTo(rows.AsSpan((row * n) + first));
        }

        // Rows of the pivot block have a zero column, so that the product leaves them alone.
        DenseMatrix.MultiplyAdd(column, width, rows, n, matrix, n, n, n, width, -1, threads);
        rows.CopyTo(matrix.AsSpan(first * n));
    }

    private static void InvertSmall(float[] block, int width)
    {
        // Double precision: the block is small, and its errors would spread over the whole matrix.
        var values = Array.ConvertAll(block, value => (double)value);
        for (var pivot = 0; pivot < width; pivot++)
        {
            var diagonal = values[(pivot * width) + pivot];
            if (!(diagonal > 0))
            {
                throw new ArithmeticException($"Not positive definite: pivot {diagonal}.");
            }

            var inverse = 1 / diagonal;
            values[(pivot * width) + pivot] = 1;
            for (var at = 0; at < width; at++)
            {
                values[(pivot * width) + at] *= inverse;
            }

            for (var row = 0; row < width; row++)
            {
                var factor = values[(row * width) + pivot];
                if (row == pivot || factor == 0)
                {
                    continue;
                }

                values[(row * width) + pivot] = 0;
                for (var at = 0; at < width; at++)
                {
                    values[(row * width) + at] -= factor * values[(pivot * width) + at];
                }
            }
        }

        for (var at = 0; at < block.Length; at++)
        {
            block[at] = (float)values[at];
        }
    }
}
