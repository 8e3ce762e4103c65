using System.Numerics;
using Ecom.Recommendation.Products;

namespace Ecom.Recommendation.Rules;

/// <content>Tells which variant of a group the rules prefer.</content>
internal sealed partial class RuleSet
{
    /// <summary>The preference for a product that a rule excludes.</summary>
    public const double Excluded = 0;

    /// <summary>The lowest preference for a pinned product.</summary>
    public const double Pinned = 1e12;

    private const double Promoted = 1_000;

    private volatile Compared?[] _compared = [];

    /// <summary>
    /// Returns the rules that match each variant of a group, or null if they are the same for all. It is cached until
    /// the array of variants is replaced.
    /// </summary>
    public ulong[]? GetVariantMatches(Product group, Product[] variants)
    {
        if (_rules.Length == 0 || variants.Length < 2)
        {
            return null;
        }

        var all = _root._compared;
        return group.Number < all.Length && all[group.Number] is { } known && known.Variants == variants
            ? known.Matches
            : _root.Compare(group, variants);
    }

    /// <summary>Returns how much the rules favour a product. It is 1 if none applies.</summary>
    public double GetPreference(Product product, ProductFacts facts, bool isKnown, DateTimeOffset now) =>
        GetPreference(GetMatches(product, facts), isKnown, now);

    /// <summary>Returns how much the given rules favour a product that they match.</summary>
    public double GetPreference(ulong matches, bool isKnown, DateTimeOffset now)
    {
        var (factor, pin) = (1.0, 0.0);
        for (var left = matches; left != 0; left &= left - 1)
        {
            var number = BitOperations.TrailingZeroCount(left);
            switch (Applies(number, isKnown, now) ? _rules[number].Plan : null)
            {
                case { Exclude: true }:
                    return Excluded;
                case { Pin: not null }:
                    pin = Math.Max(pin, Pinned + MaxRules - number);
                    break;
                case { } plan:
                    factor *= plan.Boost ?? Promoted;
                    break;
            }
        }

        return Math.Max(pin, Math.Min(factor, Pinned / 2));
    }

    private ulong[]? Compare(Product group, Product[] variants)
    {
        // A concurrent request may lose an entry here, which is then computed again.
        var all = _compared;
        if (group.Number >= all.Length)
        {
            Array.Resize(ref all, group.Number + 1_024);
            _compared = all;
        }

        var matches = Array.ConvertAll(variants, one => GetMatches(new RuleCandidate(one.Id, one.Facts.Master)));
        var compared = new Compared(variants, matches.ContainsAnyExcept(matches[0]) ? matches : null);
        all[group.Number] = compared;
        return compared.Matches;
    }

    private sealed record Compared(Product[] Variants, ulong[]? Matches);
}
