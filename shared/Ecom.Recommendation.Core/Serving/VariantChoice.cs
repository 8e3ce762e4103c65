using Ecom.Recommendation.Cards;
using Ecom.Recommendation.Filters;
using Ecom.Recommendation.Products;
using Ecom.Recommendation.Rules;
using Ecom.Recommendation.Visitors;

namespace Ecom.Recommendation.Serving;

/// <summary>Chooses the variant that represents a group in a list.</summary>
/// <param name="rules">The placement's rules.</param>
/// <param name="isKnown">Whether the visitor is a known customer.</param>
/// <param name="now">The time at which the variant must be available.</param>
/// <param name="filter">The filter that the variant must match, or null.</param>
internal readonly struct VariantChoice(RuleSet rules, bool isKnown, DateTimeOffset now, ProductFilter? filter)
{
    /// <summary>
    /// Returns an available variant that matches the filter and that the rules prefer, or null if there is none. An
    /// offered variant is kept unless a rule excludes it or pins another.
    /// </summary>
    public (Product Product, ProductFacts Facts)? FindAny(Product offered)
    {
        var group = offered.Group;
        var variants = group.ShowableVariants;
        var matches = rules.GetVariantMatches(group, variants);
        if (group.Variants.Length == 0 || (matches is null && offered.IsVariant))
        {
            var own = offered.Facts;
            if (Fits(own))
            {
                return (offered, own);
            }
        }

        (Product, ProductFacts)? best = null;
        var (max, bestMatches) = (double.NegativeInfinity, 0ul);
        for (var at = 0; at < variants.Length && (best is null || matches is not null); at++)
        {
            var (variant, matched) = (variants[at], matches?[at] ?? 0);
            var isOffered = variant == offered && offered != group;
            if (best is not null && matched == bestMatches && !isOffered)
            {
                continue;
            }

            var preference = rules.GetPreference(matched, isKnown, now);
            if (isOffered && preference is > RuleSet.Excluded and < RuleSet.Pinned)
            {
                preference = RuleSet.Pinned - 1;
            }

            if (preference > max && variant.Facts is var facts && Fits(facts) && variant.Group == group)
            {
                (best, max, bestMatches) = ((variant, facts), preference, matched);
            }
        }

        return best;
    }

    /// <summary>
    /// Replaces a candidate's variant with the one closest to the preferred options, or else the best-selling one. It
    /// considers only variants that the rules treat the same, so the candidate keeps its position.
    /// </summary>
    public void Improve(ref Candidate candidate, PreferredOptions preferred, VisitorActivity activity)
    {
        var group = candidate.Product.Group;
        var variants = group.ShowableVariants;
        var matches = rules.GetVariantMatches(group, variants);
        var own = matches is null ? 0 : rules.GetMatches(candidate.Product, candidate.Facts);
        var preference = rules.GetPreference(own, isKnown, now);
        var replaced = candidate.Offered is { IsVariant: true } offered ? offered.Facts : null;
        var max = (-1f, 0, 0f);
        for (var at = 0; at < variants.Length; at++)
        {
            var (variant, facts) = (variants[at], variants[at].Facts);
            if ((matches?[at] is { } other && other != own && rules.GetPreference(other, isKnown, now) != preference)
                || !Fits(facts) || variant.Group != group)
            {
                continue;
            }

            var match = candidate.Reason == ReasonKind.BecauseYouSearched
                ? MatchSearches(facts, activity)
                : PreferredOptions.Compare(facts, replaced);
            var score = (match, preferred.Score(facts), variant.Sales);
            if (score.CompareTo(max) > 0)
            {
                (candidate.Product, candidate.Facts, max) = (variant, facts, score);
            }
        }
    }

    // A search for "red dress" finds the group, but only its red variants match. Newer searches count more.
    private static float MatchSearches(ProductFacts facts, VisitorActivity activity)
    {
        var terms = facts.SearchTerms ??=
            facts.Master is { } master ? new ProductAnalyser().GetSearchTerms(master) : [];
        var score = 0f;
        for (var at = 0; at < activity.TermCount; at++)
        {
            var search = activity.GetTerm(at);
            score += terms.AsSpan().Contains(search.Term) ? 1f / (1 + search.Age) : 0;
        }

        return score;
    }

    private bool Fits(ProductFacts facts) => facts.CanBeShownAt(now) && (filter is null || filter.Matches(facts));
}
