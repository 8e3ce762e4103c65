using System.Numerics;
using System.Numerics.Tensors;
using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using System.Runtime.Intrinsics.X86;
using Ecom.Algorithms.Numerics;

namespace Ecom.Algorithms.Recommendation;

/// <summary>
/// Exact maximum inner product search that reads a quarter of the memory. 8-bit copies of the vectors bound each
/// product, and only items whose bound exceeds the current threshold are scored in full.
/// </summary>
/// <remarks>
/// <para>
/// The result is bit-identical to a full scan. A product is at most s · (t · q + (t · n + |x|₁) / 2), where s and t are
/// the quantisation steps of the item and the visitor, q is the quantised product, and n is the largest sum of an
/// item's quantised magnitudes. Prefiltering with quantised copies is common in nearest-neighbour search (Johnson,
/// Douze and Jégou, "Billion-scale similarity search with GPUs", 2017), though without the bound.
/// </para>
/// <para>
/// Memory: items · length bytes. A list costs O(items · length) in 8 bits and about count · log(items / count) full
/// products. Requires AVX2.
/// </para>
/// </remarks>
internal sealed unsafe class QuantisedIndex
{
    // A panel holds 32 items, interleaved by pairs of dimensions.
    private const int PanelItems = 32;
    private const int Magnitude = 127;

    // int sums of 16-bit by 8-bit products must not overflow.
    private const int MaxVectorLength = 512;

    private readonly float[] _vectors;
    private readonly int _length;
    private readonly int _count;
    private readonly sbyte[] _rounded;
    private readonly float[] _steps;
    private readonly float _maxSum;

    /// <summary>Quantises the vectors.</summary>
    /// <param name="vectors">
    /// One vector per item, <paramref name="length"/> apart. The array is referenced, not copied.
    /// </param>
    /// <param name="length">The vector length, a multiple of 16.</param>
    public QuantisedIndex(float[] vectors, int length)
    {
        (_vectors, _length, _count) = (vectors, length, vectors.Length / length);
        var panels = (_count + PanelItems - 1) / PanelItems;
        _rounded = GC.AllocateUninitializedArray<sbyte>(panels * PanelItems * length, pinned: true);
        Array.Clear(_rounded);
        _steps = new float[panels * PanelItems];
        for (var item = 0; item < _count; item++)
        {
            _maxSum = Math.Max(_maxSum, Round(item));
        }
    }

    /// <summary>Whether this machine has the instructions, and vectors of this length fit.</summary>
    public static bool IsSupported(int length) => Avx2.IsSupported && length <= MaxVectorLength;

    /// <summary>The best items, as <see cref="TopItems.Select"/> gives them for all products with
    /// <paramref name="visitor"/>.</summary>
    /// <param name="visitor">
    /// A finite vector of the items' length. If no magnitude exceeds 1e-30, the result is empty.
    /// </param>
    /// <param name="count">Maximum number.</param>
    /// <param name="exclude">Items never to select.</param>
    public ScoredItem[] Best(ReadOnlySpan<float> visitor, int count, ReadOnlySpan<int> exclude)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(count);
        var step = Math.Abs(TensorPrimitives.MaxMagnitude(visitor)) / short.MaxValue;
        if (count == 0 || _count == 0 || step * short.MaxValue <= 1e-30f)
        {
            return [];
        }

        // The last term covers the rounding error of the full products.
        var slack = (step * _maxSum / 2)
            + (TensorPrimitives.SumOfMagnitudes(visitor) * (0.5f + (Magnitude * 1e-5f)));
        var pairs = stackalloc int[_length / 2];
        Round(visitor, step, (short*)pairs);
        var best = new BestItems(Math.Min(count, _count), floor: 0, _count, exclude);
        var sums = stackalloc int[PanelItems];
        fixed (float* vectors = _vectors, steps = _steps, x = visitor)
        fixed (sbyte* rounded = _rounded)
        {
            for (var first = 0; first < _count; first += PanelItems)
            {
                Multiply(rounded + ((nint)first * _length), pairs, sums);
                for (var at = 0; at < PanelItems; at += Vector256<float>.Count)
                {
                    var products = Avx.ConvertToVector256Single(Vector256.Load(sums + at));
                    var bounds = Vector256.Load(steps + first + at) * ((products * step) + Vector256.Create(slack));
                    Offer(ref best, bounds, first + at, vectors, x);
                }
            }
        }

        return best.ToArray();
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Offer(ref BestItems best, Vector256<float> bounds, int first, float* vectors, float* x)
    {
        var above = Vector256.GreaterThan(bounds, Vector256.Create(best.Threshold)).ExtractMostSignificantBits();
        for (; above != 0; above &= above - 1)
        {
            var item = first + BitOperations.TrailingZeroCount(above);
            best.Offer(item, Vectors.Dot(vectors + ((nint)item * _length), x, _length));
        }
    }

    private void Multiply(sbyte* panel, int* pairs, int* sums)
    {
        Vector256<int> sum0 = default, sum1 = default, sum2 = default, sum3 = default;
        for (var pair = 0; pair < _length / 2; pair++, panel += 2 * PanelItems)
        {
            var both = Vector256.Create(pairs[pair]).AsInt16();
            sum0 += Avx2.MultiplyAddAdjacent(Avx2.ConvertToVector256Int16(panel), both);
            sum1 += Avx2.MultiplyAddAdjacent(Avx2.ConvertToVector256Int16(panel + 16), both);
            sum2 += Avx2.MultiplyAddAdjacent(Avx2.ConvertToVector256Int16(panel + 32), both);
            sum3 += Avx2.MultiplyAddAdjacent(Avx2.ConvertToVector256Int16(panel + 48), both);
        }

        Vector256.Store(sum0, sums);
        Vector256.Store(sum1, sums + 8);
        Vector256.Store(sum2, sums + 16);
        Vector256.Store(sum3, sums + 24);
    }

    private static void Round(ReadOnlySpan<float> visitor, float step, short* rounded)
    {
        for (var at = 0; at < visitor.Length; at++)
        {
            rounded[at] = (short)Math.Clamp(MathF.Round(visitor[at] / step), -short.MaxValue, short.MaxValue);
        }
    }

    // Returns the sum of rounded magnitudes.
    private int Round(int item)
    {
        var vector = _vectors.AsSpan(item * _length, _length);
        var step = Math.Abs(TensorPrimitives.MaxMagnitude<float>(vector)) / Magnitude;
        _steps[item] = step;
        if (step == 0)
        {
            return 0;
        }

        var sum = 0;
        var panel = item / PanelItems * PanelItems * _length;
        for (var at = 0; at < _length; at++)
        {
            var rounded = (sbyte)Math.Clamp(MathF.Round(vector[at] / step), -Magnitude, Magnitude);
            _rounded[panel + (at / 2 * 2 * PanelItems) + (item % PanelItems * 2) + (at % 2)] = rounded;
            sum += Math.Abs(rounded);
        }

        return sum;
    }
}
