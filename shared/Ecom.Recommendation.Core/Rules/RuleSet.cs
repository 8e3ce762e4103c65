using System.Numerics;
using Ecom.Recommendation.Products;

namespace Ecom.Recommendation.Rules;

/// <summary>
/// The compiled rules of one placement, highest priority first. The rules that match a product are cached until its
/// master data changes, so a request only evaluates matching rules.
/// </summary>
internal sealed partial class RuleSet
{
    /// <summary>The maximum number of rules per placement, which limits the work per request.</summary>
    public const int MaxRules = 50;

    // The maximum number of products selected for one rule. A page rarely shows more.
    private const int MaxSelected = 10;

    private readonly CompiledRule[] _rules;
    private readonly (int Number, CompiledRule Rule)[] _injecting;
    private readonly Lock _cacheLock = new();

    // The set whose caches all its copies for a page share.
    private readonly RuleSet _root;

    // The rules that are for other pages, as a bit mask.
    private readonly ulong _elsewhere;
    private volatile Matched?[] _matched = [];

    private RuleSet(CompiledRule[] rules)
    {
        _rules = rules;
        _injecting = [.. rules.Index().Where(one => one.Item.InjectsProducts && one.Item.Products.Count > 0)];
        SelectsProducts = rules.Any(rule => rule.SelectsProducts);
        _root = this;
        foreach (var (number, rule) in rules.Index())
        {
            _elsewhere |= rule.Page is null ? 0 : 1ul << number;
        }
    }

    private RuleSet(RuleSet root, ulong elsewhere) =>
        (_root, _rules, _injecting, SelectsProducts, _elsewhere) =
            (root, root._rules, root._injecting, root.SelectsProducts, elsewhere);

    public static RuleSet None { get; } = new([]);

    /// <summary>Compiles the rules that apply to a placement.</summary>
    /// <param name="rules">All rules. Only the <see cref="MaxRules"/> with the highest priority are used.</param>
    /// <param name="placement">The placement.</param>
    /// <param name="products">
    /// All products. Rules that pin by category, brand or price select their products from these.
    /// </param>
    public static RuleSet Compile(IEnumerable<Rule> rules, string placement, IReadOnlyList<Product>? products = null)
    {
        CompiledRule[] compiled =
        [
            .. rules
                .Where(rule => rule.Plan.AppliesTo(placement))
                .OrderByDescending(rule => rule.Plan.Priority)
                .ThenBy(rule => rule.Number)
                .Take(MaxRules)
                .Select(rule => new CompiledRule(rule)),
        ];
        var selecting = compiled.Where(rule => rule.SelectsProducts).ToArray();
        foreach (var rule in selecting)
        {
            rule.Find(products ?? [], Math.Max(1, Math.Min(MaxSelected, MaxRules / selecting.Length)));
        }

        return compiled.Length == 0 ? None : new RuleSet(compiled);
    }

    /// <summary>Whether no rule is for this page.</summary>
    public bool IsEmpty => _rules.Length == BitOperations.PopCount(_elsewhere);

    /// <summary>Whether the products that the rules add depend on the catalogue at the time of compilation.</summary>
    public bool SelectsProducts { get; }

    /// <summary>Returns the set with the rules for the given products of a page or cart switched on.</summary>
    public RuleSet ForPage(IReadOnlyList<string> page, Catalogue catalogue)
    {
        var elsewhere = _root._elsewhere;
        for (var left = elsewhere; left != 0; left &= left - 1)
        {
            var number = BitOperations.TrailingZeroCount(left);
            elsewhere &= FindOnPage(number, page, catalogue) is null ? ulong.MaxValue : ~(1ul << number);
        }

        return elsewhere == _elsewhere ? this : new RuleSet(_root, elsewhere);
    }

    /// <summary>Returns the product of the page for which a rule pins or promotes a candidate, or null.</summary>
    /// <param name="matches">The rules that match the candidate, as a bit mask.</param>
    public Product? FindAccessoryOwner(
        ulong matches, IReadOnlyList<string> page, Catalogue catalogue, bool isKnown, DateTimeOffset now)
    {
        for (var left = matches & _root._elsewhere; left != 0; left &= left - 1)
        {
            var number = BitOperations.TrailingZeroCount(left);
            if (_rules[number].InjectsProducts && Applies(number, isKnown, now))
            {
                return FindOnPage(number, page, catalogue);
            }
        }

        return null;
    }

    /// <summary>
    /// Returns the products that rules pin or promote. They become candidates even if no list contains them.
    /// </summary>
    /// <param name="isKnown">Whether the visitor is a known customer.</param>
    /// <param name="now">The current time. Expired rules add no products.</param>
    /// <param name="satisfied">
    /// The rules that do not need their selected products, as a bit mask (bit r for rule r).
    /// </param>
    public IEnumerable<string> GetInjected(bool isKnown, DateTimeOffset now, ulong satisfied = 0)
    {
        var left = MaxRules;
        foreach (var (number, rule) in _injecting)
        {
            if (!Applies(number, isKnown, now) || (rule.SelectsProducts && (satisfied & (1ul << number)) != 0))
            {
                continue;
            }

            for (var at = 0; at < rule.Products.Count && left > 0; at++, left--)
            {
                yield return rule.Products[at];
            }
        }
    }

    /// <summary>
    /// Returns the rules that already match one of the ranked products, as a bit mask (bit r for rule r).
    /// </summary>
    public ulong GetSatisfied(ReadOnlySpan<ulong> ranked)
    {
        var satisfied = 0ul;
        foreach (var (number, _) in SelectsProducts ? _injecting : [])
        {
            foreach (var matches in ranked)
            {
                satisfied |= matches & (1ul << number);
            }
        }

        return satisfied;
    }

    /// <summary>
    /// Returns the rules that match a product, regardless of visitor and time, as a bit mask (bit r for rule r).
    /// </summary>
    public ulong GetMatches(RuleCandidate candidate)
    {
        var matches = 0ul;
        for (var rule = 0; rule < _rules.Length; rule++)
        {
            matches |= _rules[rule].When.Matches(candidate) ? 1ul << rule : 0;
        }

        return matches;
    }

    /// <summary>
    /// Returns the rules that match a product. The result is cached until the product's master data changes.
    /// </summary>
    public ulong GetMatches(Product product, ProductFacts facts)
    {
        if (_root != this)
        {
            return _root.GetMatches(product, facts);
        }

        var all = _matched;
        if (product.Number < all.Length && all[product.Number] is { } known && known.Facts == facts)
        {
            return known.Rules;
        }

        var matches = GetMatches(new RuleCandidate(product.Id, facts.Master));
        lock (_cacheLock)
        {
            if (product.Number >= _matched.Length)
            {
                var larger = new Matched?[product.Number + 1_024];
                _matched.CopyTo(larger, 0);
                _matched = larger;
            }

            _matched[product.Number] = new Matched(facts, matches);
        }

        return matches;
    }

    /// <inheritdoc cref="Arrange(ReadOnlySpan{ulong}, bool, DateTimeOffset, Span{int}, Span{bool})"/>
    public int Arrange(
        ReadOnlySpan<RuleCandidate> ranked,
        bool isKnown,
        DateTimeOffset now,
        Span<int> places,
        Span<bool> pinned = default)
    {
        Span<ulong> matches = stackalloc ulong[ranked.Length];
        for (var at = 0; at < matches.Length; at++)
        {
            matches[at] = GetMatches(ranked[at]);
        }

        return Arrange(matches, isKnown, now, places, pinned);
    }

    /// <summary>Selects and orders the candidates of a response according to the rules.</summary>
    /// <param name="ranked">The mask of matching rules for each candidate, best candidate first.</param>
    /// <param name="isKnown">Whether the visitor is a known customer.</param>
    /// <param name="now">The current time. Expired rules have no effect.</param>
    /// <param name="places">
    /// Receives indexes into <paramref name="ranked"/>. Its length is the maximum length of the response.
    /// </param>
    /// <param name="pinned">
    /// Receives true for each pinned position. It is either empty or as long as the places.
    /// </param>
    /// <returns>The number of products placed.</returns>
    public int Arrange(
        ReadOnlySpan<ulong> ranked, bool isKnown, DateTimeOffset now, Span<int> places, Span<bool> pinned)
    {
        Span<double> keys = stackalloc double[ranked.Length];
        Span<bool> promoted = stackalloc bool[ranked.Length];
        var share = 0.0;
        var (active, pinning) = GetActive(isKnown, now);
        for (var at = 0; at < ranked.Length; at++)
        {
            keys[at] = at + 1;
            for (var left = ranked[at] & active & ~pinning; left != 0; left &= left - 1)
            {
                var plan = _rules[BitOperations.TrailingZeroCount(left)].Plan;
                share = Math.Max(share, plan.Promote ?? 0);
                ApplyEffect(plan, at, keys, promoted);
            }
        }

        Span<bool> used = stackalloc bool[ranked.Length];
        Span<int> pins = stackalloc int[places.Length];
        Pin(ranked, active & pinning, keys, used, pins);
        return Fill(keys, pins, promoted, share, used, places, pinned);
    }

    /// <summary>Returns the number and effect of each rule that applies to a product, highest priority first.</summary>
    public IEnumerable<AppliedRule> Explain(RuleCandidate candidate, bool isKnown, DateTimeOffset now) =>
        _rules
            .Where((rule, number) => Applies(number, isKnown, now) && rule.When.Matches(candidate))
            .Select(rule => new AppliedRule
            {
                Rule = rule.Number,
                Title = rule.Plan.Title,
                Effect = rule.Plan.Effect,
            });

    private static void ApplyEffect(RulePlan plan, int at, Span<double> keys, Span<bool> promoted)
    {
        if (plan.Exclude is true)
        {
            keys[at] = double.PositiveInfinity;
        }
        else if (plan.Boost is { } boost)
        {
            keys[at] /= boost;
        }
        else
        {
            promoted[at] = true;
        }
    }

    private bool Applies(int number, bool isKnown, DateTimeOffset now) =>
        (_elsewhere & (1ul << number)) == 0 && _rules[number].AppliesTo(isKnown, now);

    private Product? FindOnPage(int number, IReadOnlyList<string> page, Catalogue catalogue)
    {
        for (var at = 0; at < page.Count; at++)
        {
            if (catalogue.Find(page[at]) is { } product && _rules[number].Page!.MatchesPage(product))
            {
                return product;
            }
        }

        return null;
    }

    private (ulong Active, ulong Pinning) GetActive(bool isKnown, DateTimeOffset now)
    {
        var (active, pinning) = (0ul, 0ul);
        for (var rule = 0; rule < _rules.Length; rule++)
        {
            active |= Applies(rule, isKnown, now) ? 1ul << rule : 0;
            pinning |= _rules[rule].Plan.Pin is not null ? 1ul << rule : 0;
        }

        return (active, pinning);
    }

    // A position gets the best product of the rule with the highest priority. Excluded products are never pinned.
    private void Pin(
        ReadOnlySpan<ulong> ranked, ulong pinning, ReadOnlySpan<double> keys, Span<bool> used, Span<int> pins)
    {
        pins.Fill(-1);
        for (; pinning != 0; pinning &= pinning - 1)
        {
            var rule = BitOperations.TrailingZeroCount(pinning);
            if (_rules[rule].Plan.Pin is not { } position || position > pins.Length || pins[position - 1] >= 0)
            {
                continue;
            }

            for (var at = 0; at < ranked.Length; at++)
            {
                if (!used[at] && !double.IsPositiveInfinity(keys[at]) && (ranked[at] & (1ul << rule)) != 0)
                {
                    pins[position - 1] = at;
                    used[at] = true;
                    break;
                }
            }
        }
    }

    private static int Fill(
        ReadOnlySpan<double> keys,
        ReadOnlySpan<int> pins,
        ReadOnlySpan<bool> promoted,
        double share,
        Span<bool> used,
        Span<int> places,
        Span<bool> pinned)
    {
        Span<int> order = stackalloc int[keys.Length];
        Order(keys, order);
        var (placed, promotedSoFar) = (0, 0);
        for (var position = 0; position < places.Length; position++)
        {
            var chosen = pins[position];
            if (chosen < 0)
            {
                // Enforced for every prefix of the list, so that the share also applies to visitors who see only the
                // top.
                var isDue = promotedSoFar < (int)Math.Floor((share * (position + 1)) + 1e-9);
                chosen = Next(order, keys, used, isDue ? promoted : default);
                chosen = chosen < 0 && isDue ? Next(order, keys, used, default) : chosen;
            }

            if (chosen < 0)
            {
                continue;
            }

            used[chosen] = true;
            promotedSoFar += promoted[chosen] ? 1 : 0;
            if (!pinned.IsEmpty)
            {
                pinned[placed] = pins[position] >= 0;
            }

            places[placed++] = chosen;
        }

        return placed;
    }

    // A stable insertion sort, because only the keys of boosted products are out of order.
    private static void Order(ReadOnlySpan<double> keys, Span<int> order)
    {
        for (var at = 0; at < order.Length; at++)
        {
            var place = at;
            for (; place > 0 && keys[order[place - 1]] > keys[at]; place--)
            {
                order[place] = order[place - 1];
            }

            order[place] = at;
        }
    }

    // Returns the next unused candidate. A non-empty mask restricts the choice to the marked ones.
    private static int Next(
        ReadOnlySpan<int> order, ReadOnlySpan<double> keys, ReadOnlySpan<bool> used, ReadOnlySpan<bool> only)
    {
        foreach (var at in order)
        {
            if (!used[at] && !double.IsPositiveInfinity(keys[at]) && (only.IsEmpty || only[at]))
            {
                return at;
            }
        }

        return -1;
    }

    private sealed record Matched(ProductFacts Facts, ulong Rules);

    private sealed class CompiledRule(Rule rule)
    {
        public ProductCondition When { get; } = new(rule.Plan.When);

        public ProductCondition? Page { get; } = rule.Plan.When.Page is { } page ? new(page) : null;

        public long Number => rule.Number;

        public RulePlan Plan => rule.Plan;

        /// <summary>The products that the rule names or, if it names none, the best matches in the catalogue.</summary>
        public IReadOnlyList<string> Products { get; private set; } = rule.Plan.When.Products;

        public bool InjectsProducts => rule.Plan.Pin is not null || rule.Plan.Promote is not null;

        // A promoted share is filled from the ranked candidates, because searching further would slow every request.
        public bool SelectsProducts => rule.Plan.Pin is not null && rule.Plan.When.Products.Count == 0;

        /// <summary>Selects the most popular matching products.</summary>
        public void Find(IEnumerable<Product> products, int max) => Products =
        [
            .. products.Where(product => product.Facts is { CanBeShown: true, Master: { } master }
                    && When.Matches(new RuleCandidate(product.Id, master)))
                .OrderBy(product => product.Rank).ThenBy(product => product.Id, StringComparer.Ordinal)
                .Select(product => product.Group.Id).Distinct().Take(max),
        ];

        public bool AppliesTo(bool isKnown, DateTimeOffset now) =>
            rule.Plan.ExpiresAt > now
            && (rule.Plan.When.Visitor is null || (rule.Plan.When.Visitor == "known") == isKnown);
    }
}

/// <summary>A product that rules are evaluated against.</summary>
/// <param name="ProductId">The product.</param>
/// <param name="Master">The catalogue entry, or null if there is none.</param>
internal readonly record struct RuleCandidate(string ProductId, CatalogueProduct? Master);
