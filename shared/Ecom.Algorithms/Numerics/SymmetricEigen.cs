using MathNet.Numerics.LinearAlgebra;

namespace Ecom.Algorithms.Numerics;

/// <summary>Eigenvalues and eigenvectors of a small symmetric matrix, in double precision.</summary>
public static class SymmetricEigen
{
    /// <summary>Decomposes a matrix in O(n³).</summary>
    /// <param name="matrix">n × n values in row-major order.</param>
    /// <param name="n">The number of rows.</param>
    /// <returns>The eigenvalues in descending order, and their vectors as the columns of a row-major matrix.</returns>
    public static (double[] Values, double[] Vectors) Decompose(double[] matrix, int n)
    {
        var eigen = Matrix<double>.Build.DenseOfRowMajor(n, n, matrix).Evd(Symmetricity.Symmetric);

        // Math.NET sorts the eigenvalues in ascending order.
        var vectors = Matrix<double>.Build.Dense(n, n, (row, column) => eigen.EigenVectors[row, n - 1 - column]);
        return ([.. eigen.EigenValues.Select(value => value.Real).Reverse()], vectors.ToRowMajorArray());
    }
}
