namespace Ecom.Algorithms.Numerics;

/// <summary>Solves small linear systems in double precision.</summary>
public static class LinearSystem
{
    /// <summary>
    /// Gaussian elimination without pivoting, which is safe for positive definite matrices. Overwrites both arguments.
    /// </summary>
    /// <param name="matrix">Symmetric and positive definite.</param>
    /// <param name="right">As many values as the matrix has rows; becomes the solution.</param>
    public static double[] Solve(double[,] matrix, double[] right)
    {
        var count = right.Length;
        for (var pivot = 0; pivot < count; pivot++)
        {
            for (var row = pivot + 1; row < count; row++)
            {
                var share = matrix[row, pivot] / matrix[pivot, pivot];
                right[row] -= share * right[pivot];
                for (var column = pivot; column < count; column++)
                {
                    matrix[row, column] -= share * matrix[pivot, column];
                }
            }
        }

        for (var row = count - 1; row >= 0; row--)
        {
            for (var column = row + 1; column < count; column++)
            {
                right[row] -= matrix[row, column] * right[column];
            }

            right[row] /= matrix[row, row];
        }

        return right;
    }
}
