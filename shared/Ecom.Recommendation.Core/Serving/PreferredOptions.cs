using Ecom.Recommendation.Products;

namespace Ecom.Recommendation.Serving;

/// <summary>Counts the options, such as size and colour, of the variants that a visitor has chosen.</summary>
/// <param name="codes">A buffer for the options. Those that do not fit are left out.</param>
/// <param name="weights">A zeroed buffer of the same length.</param>
internal ref struct PreferredOptions(Span<int> codes, Span<int> weights)
{
    public const int MaxOptions = 128;

    // Another colour is an alternative, but another size does not fit.
    private const int SizeWeight = 1_000;

    private readonly Span<int> _codes = codes;
    private readonly Span<int> _weights = weights;
    private int _count;

    /// <summary>Returns the weight of the options that two variants share.</summary>
    public static int Compare(ProductFacts facts, ProductFacts? other)
    {
        var score = 0;
        foreach (var code in other?.OptionCodes ?? [])
        {
            score += facts.OptionCodes.AsSpan().Contains(code) ? GetWeight(code) : 0;
        }

        return score;
    }

    public void Add(Product? product, int weight)
    {
        foreach (var code in product is { IsSent: true } ? product.Facts.OptionCodes : [])
        {
            var at = _codes[.._count].IndexOf(code);
            if (at < 0 && _count < _codes.Length)
            {
                at = _count++;
                _codes[at] = code;
            }

            if (at >= 0)
            {
                _weights[at] += weight * GetWeight(code);
            }
        }
    }

    public readonly int Score(ProductFacts facts)
    {
        var score = 0;
        foreach (var code in _count == 0 ? [] : facts.OptionCodes)
        {
            score += _codes[.._count].IndexOf(code) is var at and >= 0 ? _weights[at] : 0;
        }

        return score;
    }

    private static int GetWeight(int code) => OptionCode.IsSize(code) ? SizeWeight : 1;
}
