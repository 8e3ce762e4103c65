using Ecom.Recommendation.Cards;
using Ecom.Recommendation.Filters;
using Ecom.Recommendation.Placements;
using Ecom.Recommendation.Products;
using Ecom.Recommendation.Visitors;

namespace Ecom.Recommendation.Serving;

/// <content>Retrieves the products that the visitor has viewed or is due to buy again.</content>
internal readonly ref partial struct CandidateRetrieval
{
    // Next to other sources, due products take at most a third of a response, and at most this many places.
    private const int MaxDuePlaces = 3;

    public VisitorActivity Activity => _state.Activity;

    private void FromViewed(int level, ProductFilter? filter)
    {
        var including = this with { ExcludeSeen = false };
        for (var at = 0; at < Activity.RecentCount; at++)
        {
            if (Activity.GetRecent(at) is { ViewRank: > 0 } view)
            {
                including.TryAddOwn(view.Hash, ListSource.RecentlyViewed, level, 1 - (view.ViewRank / 64f), filter);
            }
        }
    }

    private void FromDue(int level, ProductFilter? filter)
    {
        if (Activity.HabitCount == 0)
        {
            return;
        }

        var left = _request.Placement.IsClosed || _request.Placement.Sources is [ListSource.BuyAgain]
            ? int.MaxValue
            : Math.Clamp(_request.Count / 3, 1, MaxDuePlaces);
        foreach (ref readonly var item in _candidates.Items)
        {
            left -= item.Source == ListSource.BuyAgain ? 1 : 0;
        }

        var including = this with { ExcludeBought = false, ExcludeSeen = false };
        foreach (var (negated, hash) in FindDue(stackalloc (float, ulong)[Activity.HabitCount]))
        {
            left -= left > 0 && including.TryAddOwn(hash, ListSource.BuyAgain, level, -negated, filter) ? 1 : 0;
        }
    }

    // The relevance of each product is the probability that it is bought again.
    private void FromRepeats(ProductFilter? filter)
    {
        var (today, count) = (VisitorActivity.ToDay(Now), _request.Placement.AllowRepeats ? Activity.PurchaseCount : 0);
        Span<(float Negated, ulong Hash)> repeats = stackalloc (float, ulong)[count];
        for (var at = 0; at < count; at++)
        {
            var (hash, past) = Activity.GetPurchase(at);
            var product = Content?.Find(hash);
            repeats[at] = (product is null ? 0 : -Intervals?.Rates.GetProbability(product, past, today) ?? 0, hash);
        }

        // A fifth of the places is left for discovery. Next to a product, any repeat can add to a partner's score.
        var max = _request.Placement.HasSeeds ? count : _request.Count - (_request.Count / PlacesPerNewProduct);
        repeats.Sort();
        foreach (var (negated, hash) in repeats)
        {
            if (negated < 0 && _candidates.Count < max && TryAddOwn(hash, ListSource.BuyAgain, 0, -negated, filter))
            {
                _candidates.Items[^1].Reason = ReasonKind.Bought;
            }
        }
    }

    // The newest purchase of any variant decides.
    private bool MayReturn(Product group)
    {
        if (!_request.Placement.AllowRepeats || Intervals is null)
        {
            return false;
        }

        PastPurchase? newest = Activity.PurchaseCount == VisitorActivity.MaxPurchases ? new(0, 1, 1) : null;
        foreach (var hash in group.MemberHashes)
        {
            newest = Activity.FindPurchase(hash) is { } past && !(past.LastDay < newest?.LastDay) ? past : newest;
        }

        return newest is { } last && Intervals.Rates.GetProbability(group, last, VisitorActivity.ToDay(Now)) > 0;
    }

    // The scores are negated, so that the best product sorts first.
    private Span<(float Negated, ulong Hash)> FindDue(Span<(float, ulong)> buffer)
    {
        var (today, count) = (VisitorActivity.ToDay(Now), 0);
        for (var at = 0; at < buffer.Length; at++)
        {
            var (hash, habit) = Activity.GetHabit(at);
            if (habit.GetScore(today, Intervals?.GetDays(hash) ?? 0) is var score and > 0)
            {
                buffer[count++] = (-score, hash);
            }
        }

        buffer[..count].Sort();
        return buffer[..count];
    }

    private bool TryAddOwn(ulong hash, ListSource source, int level, float score, ProductFilter? filter)
    {
        if (Content?.Find(hash) is not { } product || _candidates.IsKnown(product)
            || !TryAdd(product, filter, out var place))
        {
            return false;
        }

        ref var item = ref _candidates.Items[place];
        (item.Source, item.Score, item.Relevance) = (source, score, level + score);
        return true;
    }
}
