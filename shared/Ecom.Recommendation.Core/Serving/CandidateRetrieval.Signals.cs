using Ecom.Recommendation.Cards;
using Ecom.Recommendation.Filters;
using Ecom.Recommendation.Lists.Content;
using Ecom.Recommendation.Lists.Popular;
using Ecom.Recommendation.Placements;
using Ecom.Recommendation.Products;
using Ecom.Recommendation.Visitors;

namespace Ecom.Recommendation.Serving;

/// <content>
/// Adds what the model cannot know to its lists: searches, new products, and interest in products that it has not seen.
/// Their scores are not comparable with the model's, so they are interleaved by position.
/// </content>
internal readonly ref partial struct CandidateRetrieval
{
    private const int MaxSignals = 8;
    private const int PlacesPerNewProduct = 5;

    private int MaxNewProducts => Math.Max(1, _request.Count / PlacesPerNewProduct);

    private void Interleave(ListSource source, int first, int level, ProductFilter? filter)
    {
        if (source == OwnSource)
        {
            FromSignals(source, first, level, filter);
        }
        else if (source == ListSource.Similar)
        {
            FromNewNeighbours(first, level, filter);
        }
    }

    private void FromSignals(ListSource source, int first, int level, ProductFilter? filter)
    {
        if (Content is null || Activity.RecentCount + Activity.TermCount == 0)
        {
            return;
        }

        var list = new Interleaving(_candidates, first, source, level, filter, stackalloc float[Interleaving.Length]);
        FromSearches(list);
        if (!_request.Placement.ExcludeBought)
        {
            FromPurchases(list);
        }

        // Each product that the visitor liked brings one new product before any brings another.
        for (int added = 0, before = -1; Content.HasNew && added > before;)
        {
            before = added;
            for (var at = 0; at < Activity.RecentCount && added < MaxNewProducts; at++)
            {
                var recent = Activity.GetRecent(at);
                if ((at < MaxSignals || recent.Interest > Interest.Seen) && Content.Find(recent.Hash) is { } seed)
                {
                    added += InsertNew(list, seed.Group, added);
                }
            }
        }

        for (var at = 0; at < Math.Min(Activity.RecentCount, MaxSignals); at++)
        {
            var recent = Activity.GetRecent(at);
            if (Content.Find(recent.Hash) is { } seed && (_list.Count == 0 || !Content.IsInModel(seed)))
            {
                var age = recent.Interest > Interest.Seen ? at / 2 : at;
                InsertAll(list, GetSameKind(Content.GetSimilar(seed)), age, seed.Group, reason: null);
            }
        }
    }

    private void FromNewNeighbours(int first, int level, ProductFilter? filter)
    {
        if (Content is not { HasNew: true })
        {
            return;
        }

        var list = new Interleaving(
            _candidates, first, ListSource.Similar, level, filter, stackalloc float[Interleaving.Length]);
        for (int added = 0, before = -1; added > before;)
        {
            before = added;
            for (var at = 0; at < Math.Min(_request.Seeds.Count, MaxSignals) && added < MaxNewProducts; at++)
            {
                added += Content.Find(_request.Seeds[at]) is { } seed ? InsertNew(list, seed, added) : 0;
            }
        }
    }

    private void FromSearches(scoped Interleaving list)
    {
        Span<uint> terms = stackalloc uint[Terms.MaxQueryTerms];
        for (var at = 0; at < Activity.TermCount;)
        {
            var (search, count) = (Activity.GetTerm(at), 0);
            while (at < Activity.TermCount && count < terms.Length && Activity.GetTerm(at).Age == search.Age)
            {
                terms[count++] = Activity.GetTerm(at++).Term;
            }

            if (VisitorActivity.ToDay(Now) - search.Day <= Math.Ceiling(SearchDays))
            {
                var reason = search.IsCategory ? ReasonKind.BecauseYouBrowsed : ReasonKind.BecauseYouSearched;
                InsertAll(list, Content!.Search(terms[..count]), search.Age, because: null, reason);
            }
        }
    }

    // Most models never recommend a product for itself. Due products come first, then regular and recent purchases.
    private void FromPurchases(scoped Interleaving list)
    {
        var position = 0;
        foreach (var (_, hash) in FindDue(stackalloc (float, ulong)[Activity.HabitCount]))
        {
            position += TryInsert(list, Content!.Find(hash), position) ? 1 : 0;
        }

        for (var at = 0; at < Activity.HabitCount + _state.Bought.Length && position < _request.Count; at++)
        {
            var hash = at < Activity.HabitCount ? Activity.GetHabit(at).Hash : _state.Bought[at - Activity.HabitCount];
            position += TryInsert(list, Content!.Find(hash), position) ? 2 : 0;
        }
    }

    // Returns the number of products added, which is at most one.
    private int InsertNew(scoped Interleaving list, Product seed, int added)
    {
        foreach (var (product, _) in GetSameKind(Content!.GetSimilarNew(seed)))
        {
            if (TryInsert(list, product, 1 + (added * (PlacesPerNewProduct - 1)), seed))
            {
                return 1;
            }
        }

        return 0;
    }

    // The newest signal takes up to half of the places from the model. Older ones take fewer, and start further down.
    private void InsertAll(
        scoped Interleaving list, ReadOnlySpan<RankedProduct> products, int age, Product? because, ReasonKind? reason)
    {
        var max = Math.Max(Math.Max(1, _request.Count / (2 + age)), _request.Count - list.Count);
        for (int at = 0, added = 0; at < products.Length && added < max; at++)
        {
            var product = products[at].Product;
            added += TryInsert(list, product, age + added, because, reason) || _candidates.IsKnown(product) ? 1 : 0;
        }
    }

    // Adds a product to the list, or moves it up.
    private bool TryInsert(
        scoped Interleaving list, Product? product, int position, Product? because = null, ReasonKind? reason = null)
    {
        if (product is null)
        {
            return false;
        }

        var (place, share) = (_candidates.IndexOf(product), list.GetShare(position));
        if (_candidates.IsKnown(product)
            ? place < list.First || _candidates.Items[place].Relevance >= list.Level + share
            : !TryAdd(product, list.Filter, out place))
        {
            return false;
        }

        ref var item = ref _candidates.Items[place];
        (item.Source, item.Relevance, item.Score) = (list.Source, list.Level + share, share * list.BestScore);
        (item.Because, item.Reason) = (because, reason);
        return true;
    }

    private static ReadOnlySpan<RankedProduct> GetSameKind(RankedProduct[] similar) =>
        Array.FindIndex(similar, one => one.Score < TermIndex.SameKindScore) is var end and >= 0
            ? similar.AsSpan(0, end)
            : similar;
}
