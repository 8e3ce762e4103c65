using Ecom.Recommendation.Filters;
using Ecom.Recommendation.Placements;
using Ecom.Recommendation.Products;
using Ecom.Recommendation.Visitors;

namespace Ecom.Recommendation.Serving;

/// <content>Decides whether a group becomes a candidate, and which of its variants is shown.</content>
internal readonly ref partial struct CandidateRetrieval
{
    // A sample of the purchases is enough to tell a customer's size.
    private const int MaxChosenVariants = 24;

    /// <summary>Adds a product or a group that a rule names.</summary>
    /// <returns>The candidate's index, or -1 if the product cannot be shown.</returns>
    public int TryInclude(Product product)
    {
        if (_candidates.IsKnown(product) || _request.Placement.IsClosed)
        {
            return _candidates.IndexOf(product);
        }

        if ((product.IsVariant && Evaluate(product, product.Facts, _request.Filter) != Eligibility.Fits)
            || !TryAdd(product, _request.Filter, out var place))
        {
            return -1;
        }

        _candidates.Items[place].Source = ListSource.Catalogue;
        _candidates.Items[place].Relevance = 1;
        return place;
    }

    /// <summary>Returns whether this very product can be shown and, if not, why.</summary>
    public Eligibility Evaluate(Product product, ProductFacts facts, ProductFilter? filter) =>
        !facts.CanBeSoldAt(Now) ? Eligibility.NotSold
        : facts.IsHidden ? Eligibility.Unlisted
        : EvaluateGroup(product.Group) is var verdict && verdict is Eligibility.Fits or Eligibility.Seen
            && filter?.Matches(facts) is false ? Eligibility.Filtered
        : verdict;

    /// <summary>
    /// Gives each shown group the variant with the options that the visitor bought, has in the cart or is looking at.
    /// Doing this only for the final places saves comparing the variants of every candidate.
    /// </summary>
    public void ChooseVariants(ReadOnlySpan<int> places, Catalogue catalogue)
    {
        if (catalogue.GroupingVersion == 0)
        {
            return;
        }

        var preferred = new PreferredOptions(
            stackalloc int[PreferredOptions.MaxOptions], stackalloc int[PreferredOptions.MaxOptions]);

        // A page often opens on a default size, so it counts less than a purchase.
        for (var at = 0; at < Math.Min(_request.Anchors.Count, MaxChosenVariants); at++)
        {
            preferred.Add(catalogue.Find(_request.Anchors[at]), weight: 1);
        }

        AddChosen(ref preferred, _state.Cart, catalogue);

        // Habits leave out what was returned, but a state that is being rebuilt has none.
        AddChosen(ref preferred, Activity.Length == 0 ? _state.Bought : [], catalogue);
        for (var at = 0; at < Math.Min(Activity.HabitCount, MaxChosenVariants); at++)
        {
            preferred.Add(catalogue.Find(Activity.GetHabit(at).Hash), weight: 2);
        }

        foreach (var place in places)
        {
            ref var candidate = ref _candidates.Items[place];
            if (candidate.Product.Group.Variants.Length > 1
                && (candidate.Offered != candidate.Product || !candidate.Product.IsVariant))
            {
                var filter = _request.Filter?.Matches(candidate.Facts) is true
                    ? _request.Filter
                    : _request.Filter?.Relax();
                CreateChoice(filter).Improve(ref candidate, preferred, Activity);
            }
        }
    }

    public VariantChoice CreateChoice(ProductFilter? filter) =>
        new(_request.Rules, _request.CustomerId is not null, Now, filter);

    private static void AddChosen(ref PreferredOptions preferred, ReadOnlySpan<ulong> hashes, Catalogue catalogue)
    {
        foreach (var hash in hashes[..Math.Min(hashes.Length, MaxChosenVariants)])
        {
            preferred.Add(catalogue.Find(hash), weight: 2);
        }
    }

    // Takes a group or a variant, whose group must not be a candidate yet.
    private bool TryAdd(Product product, ProductFilter? filter, out int place)
    {
        place = -1;
        if (EvaluateGroup(product.Group) != Eligibility.Fits
            || CreateChoice(filter).FindAny(product) is not var (variant, facts))
        {
            return false;
        }

        place = _candidates.Count;
        _candidates.Add(variant, facts).Offered = product;
        return true;
    }

    // Every product that EvaluateGroup looks for after consulting the filter must be noted here.
    private void NoteMentioned()
    {
        var mentioned = _candidates.Mentioned;
        foreach (var hash in _state.Hashes)
        {
            mentioned.Add(hash);
        }

        foreach (var hash in _request.Cursor is { } cursor ? cursor.Shown : [])
        {
            mentioned.Add(hash);
        }

        foreach (var ids in (ReadOnlySpan<IReadOnlyList<string>>)[_request.Anchors, _request.Exclude])
        {
            for (var at = 0; at < ids.Count; at++)
            {
                mentioned.Add(IdHash.Compute(ids[at]));
            }
        }
    }

    private Eligibility EvaluateGroup(Product group) =>
        _request.OnPage?.Contains(group) is true ? Eligibility.ShownBefore
        : !_candidates.Mentioned.MayContain(group) ? Eligibility.Fits
        : IsIn(_request.Anchors, group) ? Eligibility.Anchor
        : ExcludeBought && _state.HasBought(group) && !MayReturn(group) ? Eligibility.Bought
        : _state.HasHidden(group) ? Eligibility.Hidden
        : _state.HasInCart(group) ? Eligibility.InCart
        : IsIn(_request.Exclude, group) ? Eligibility.Excluded
        : _request.Cursor is { } cursor && cursor.Has(group) ? Eligibility.ShownBefore
        : ExcludeSeen && _state.GetInterest(group) is not (null or Interest.Bought) ? Eligibility.Seen
        : Eligibility.Fits;

    private static bool IsIn(IReadOnlyList<string> ids, Product group)
    {
        for (var at = 0; at < ids.Count; at++)
        {
            if (group.MemberHashes.Contains(IdHash.Compute(ids[at])))
            {
                return true;
            }
        }

        return false;
    }
}
