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

    /// <summary>Returns whether the same rules match all variants. It is cached until one of them changes.</summary>
    public bool TreatsAlike(Product group)
    {
        if (_root != this)
        {
            return _root.TreatsAlike(group);
        }

        var (all, variants) = (_compared, group.Variants);
        if (_rules.Length == 0 || variants.Length < 2)
        {
            return true;
        }

        if (group.Number < all.Length && all[group.Number] is { } known && known.Variants == variants)
        {
            return known.AreAlike;
        }

        // A concurrent request may lose an entry here, which is then computed again.
        if (group.Number >= all.Length)
        {
            Array.Resize(ref all, group.Number + 1_024);
            _compared = all;
        }

        var areAlike = variants.DistinctBy(one => GetMatches(new RuleCandidate(one.Id, one.Facts.Master))).Count() == 1;
        all[group.Number] = new Compared(variants, areAlike);
        return areAlike;
    }

    /// <summary>Returns how much the rules favour a product. It is 1 if none applies.</summary>
    public double GetPreference(Product product, ProductFacts facts, bool isKnown, DateTimeOffset now)
    {
        var (factor, pin) = (1.0, 0.0);
        for (var left = GetMatches(product, facts); left != 0; left &= left - 1)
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

    private sealed record Compared(Product[] Variants, bool AreAlike);
}
