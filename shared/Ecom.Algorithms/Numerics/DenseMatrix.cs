using System.Buffers;

namespace Ecom.Algorithms.Numerics;

/// <summary>Products of dense single-precision matrices, row-major, blocked and in parallel.</summary>
/// <remarks>Deterministic: each number is summed in one order, whatever the number of threads.</remarks>
internal static class DenseMatrix
{
    private const int RowBlock = 64;
    private const int DepthBlock = 256;

    /// <summary>c[m × n] += factor · a[m × k] · b[k × n]. 2 m n k operations.</summary>
    public static void MultiplyAdd(
        Memory<float> a, int aStep, Memory<float> b, int bStep, Memory<float> c, int cStep, int m, int n, int k,
        float factor = 1, int threads = 1)
    {
        var parallel = new ParallelOptions { MaxDegreeOfParallelism = Math.Max(1, threads) };
        for (var first = 0; first < k; first += DepthBlock)
        {
            var depth = Math.Min(DepthBlock, k - first);
            using var packed = PackedMatrix.Pack(b.Span[(first * bStep)..], bStep, depth, n);
            var from = first;
            Parallel.For(0, (m + RowBlock - 1) / RowBlock, parallel, block =>
            {
                var row = block * RowBlock;
                packed.MultiplyAdd(
                    a.Span[((row * aStep) + from)..],
                    aStep,
                    c.Span[(row * cStep)..],
                    cStep,
                    Math.Min(RowBlock, m - row),
                    factor);
            });
        }
    }

    /// <summary>a[m × k] = a[m × k] · b[k × k], by blocks of rows, without a copy of a. 2 m k² operations.</summary>
    public static void MultiplyInPlace(float[] a, int m, float[] b, int k, int threads)
    {
        var parallel = new ParallelOptions { MaxDegreeOfParallelism = Math.Max(1, threads) };
        PackedMatrix[] packed = [.. Enumerable.Range(0, (k + DepthBlock - 1) / DepthBlock).Select(block =>
            PackedMatrix.Pack(b.AsSpan(block * DepthBlock * k), k, Math.Min(DepthBlock, k - (block * DepthBlock)), k))];
        Parallel.For(0, (m + RowBlock - 1) / RowBlock, parallel, block =>
        {
            var rows = Math.Min(RowBlock, m - (block * RowBlock));
            var own = a.AsSpan(block * RowBlock * k, rows * k);
            var rented = ArrayPool<float>.Shared.Rent(own.Length);
            var product = rented.AsSpan(0, own.Length);
            product.Clear();
            for (var part = 0; part < packed.Length; part++)
            {
                packed[part].MultiplyAdd(own[(part * DepthBlock)..], k, product, k, rows);
            }

            product.CopyTo(own);
            ArrayPool<float>.Shared.Return(rented);
        });
        foreach (var part in packed)
        {
            part.Dispose();
        }
    }
}
