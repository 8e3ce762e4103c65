using System.Numerics;

namespace Ecom.Analytics.Sales;

/// <summary>Divides amounts that are not negative, without losing a minor unit.</summary>
internal static class Shares
{
    /// <summary>Returns amount × part / whole with halves rounded up, or 0 if the whole is 0.</summary>
    public static long Scale(long amount, BigInteger part, BigInteger whole) =>
        whole.IsZero ? 0 : (long)(((2 * part * amount) + whole) / (2 * whole));

    /// <summary>Splits an amount by the largest remainder method, or evenly if all weights are 0.</summary>
    public static long[] Spread(long amount, long[] weights)
    {
        if (amount == 0 || weights.Length <= 1)
        {
            return Array.ConvertAll(weights, _ => amount);
        }

        var whole = weights.Sum();
        var exact = Array.ConvertAll(weights, weight =>
            whole == 0 ? Int128.DivRem(amount, weights.Length) : Int128.DivRem((Int128)amount * weight, whole));
        var parts = Array.ConvertAll(exact, part => (long)part.Quotient);
        var largest = Enumerable.Range(0, parts.Length).OrderByDescending(index => (long)exact[index].Remainder);
        foreach (var index in largest.Take((int)(amount - parts.Sum())))
        {
            parts[index]++;
        }

        return parts;
    }
}
