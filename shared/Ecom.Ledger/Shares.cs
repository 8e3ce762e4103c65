namespace Ecom.Ledger;

/// <summary>Divides amounts without losing a minor unit.</summary>
public static class Shares
{
    /// <summary>Rounds to a minor unit, with halves away from zero.</summary>
    public static long Round(decimal amount) =>
        long.CreateSaturating(decimal.Round(amount, MidpointRounding.AwayFromZero));

    /// <summary>Returns amount × part / whole, or 0 if the whole is 0.</summary>
    public static long Scale(long amount, decimal part, decimal whole)
    {
        // Multiplying first is exact, but overflows for the largest amounts.
        const long MaxFactor = 100_000_000_000_000;
        return whole == 0 ? 0
            : Math.Abs(amount) < MaxFactor && Math.Abs(part) < MaxFactor ? Round(amount * part / whole)
            : Round(amount * (part / whole));
    }

    /// <summary>Multiplies amounts by one factor, so that they add up to a new sum exactly.</summary>
    public static long[] Rescale(long[] amounts, long sum)
    {
        var (scaled, whole, running) = (new long[amounts.Length], amounts.Sum(), 0L);
        foreach (var (index, amount) in amounts.Index())
        {
            scaled[index] = Scale(running + amount, sum, whole) - Scale(running, sum, whole);
            running += amount;
        }

        return scaled;
    }

    /// <summary>Splits a positive amount by the largest remainder method, or evenly if all weights are 0.</summary>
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
