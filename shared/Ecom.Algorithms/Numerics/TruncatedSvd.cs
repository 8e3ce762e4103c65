using Ecom.Algorithms.Recommendation;

namespace Ecom.Algorithms.Numerics;

/// <summary>The largest singular values of a sparse matrix with their right vectors.</summary>
/// <param name="Values">Singular values, descending.</param>
/// <param name="Vectors">Columns × length, row-major: the right vectors as columns, padded by zeros. It may be longer
/// than that.</param>
/// <param name="Length">Distance between rows: the number of values, padded.</param>
internal sealed record TruncatedSvd(float[] Values, float[] Vectors, int Length)
{
    private const int Oversampling = 32;

    /// <summary>Randomised subspace iteration.</summary>
    /// <remarks>
    /// Source: Halko, Martinsson and Tropp, "Finding structure with randomness", SIAM Review 2011, algorithm 4.4, on
    /// XᵀX. Cost O(iterations · (entries · rank + columns · rank²) + rank³), memory (2 columns + rows) · rank.
    /// Deterministic for a seed.
    /// </remarks>
    /// <param name="matrix">Rows × columns.</param>
    /// <param name="rank">The number of values, capped at the smaller dimension of the matrix.</param>
    /// <param name="iterations">
    /// The number of passes over the matrix; 6 gives at least three significant digits.
    /// </param>
    /// <param name="seed">Seed of the start.</param>
    /// <param name="threads">The number of threads. It does not affect the result.</param>
    /// <param name="cancellation">Stops the computation.</param>
    public static TruncatedSvd Compute(
        Interactions matrix, int rank, int iterations, int seed, int threads, CancellationToken cancellation)
    {
        var n = matrix.ItemCount;
        rank = Math.Min(rank, Math.Min(n, matrix.UserCount));
        if (rank == 0)
        {
            return new TruncatedSvd([], [], 0);
        }

        var width = Math.Min(rank + Oversampling, n);
        var transposed = matrix.Transpose();
        var random = new Random(seed);
        var basis = new float[(long)n * width];
        for (var at = 0; at < basis.Length; at++)
        {
            basis[at] = random.NextSingle() - 0.5f;
        }

        // These buffers can take hundreds of megabytes, so they are reused in all passes.
        var image = new float[basis.Length];
        var between = new float[(long)matrix.UserCount * width];
        CholeskyQr.Orthonormalise(basis, n, width, threads);
        for (var pass = 0; pass < iterations; pass++)
        {
            cancellation.ThrowIfCancellationRequested();
            SparseProduct.Multiply(matrix, basis, width, between, threads);
            SparseProduct.Multiply(transposed, between, width, image, threads);
            if (pass + 1 < iterations)
            {
                (basis, image) = (image, basis);
                CholeskyQr.Orthonormalise(basis, n, width, threads);
            }
        }

        return RayleighRitz(basis, image, n, width, rank, threads);
    }

    // Rayleigh-Ritz: XᵀX within the basis is small; its eigenvectors turn the basis into singular vectors.
    private static TruncatedSvd RayleighRitz(float[] basis, float[] image, int n, int width, int rank, int threads)
    {
        var length = Numerics.Vectors.Padded(rank);
        var (values, vectors) = SymmetricEigen.Decompose(CholeskyQr.Gram(basis, image, n, width, threads), width);
        var turned = new float[width * length];
        var singular = new float[rank];
        for (var column = 0; column < rank; column++)
        {
            singular[column] = (float)Math.Sqrt(Math.Max(0, values[column]));
            for (var row = 0; row < width; row++)
            {
                turned[(row * length) + column] = (float)vectors[(row * width) + column];
            }
        }

        // Reuse the image buffer, which is no longer needed.
        var right = (long)n * length <= image.Length ? image : new float[(long)n * length];
        Array.Clear(right);
        DenseMatrix.MultiplyAdd(basis, width, turned, length, right, length, n, rank, width, 1, threads);
        return new TruncatedSvd(singular, right, length);
    }
}
