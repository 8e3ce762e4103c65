using System.Text.Json;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Lists.Content;
using Ecom.Recommendation.Lists.Popular;
using Ecom.Recommendation.Placements;
using Ecom.Recommendation.Products;
using Ecom.Recommendation.Refresh;
using Ecom.Recommendation.Requests;
using Ecom.Recommendation.Rules;
using Ecom.Recommendation.Visitors;

namespace Ecom.Recommendation.Serving;

/// <summary>
/// Traces one product through the serving stages, without randomness, metrics, stored state or published messages.
/// </summary>
internal sealed class Explainer(
    RequestResolver resolver,
    CurrentModel current,
    Catalogue catalogue,
    PopularLists popular,
    CoPurchaseLists coPurchases,
    ContentLists content,
    ProductSelector selector,
    TimeProvider clock)
{
    /// <returns>Null if neither the catalogue nor the model knows the product.</returns>
    public async Task<Explanation?> ExplainAsync(RecommendationRequest request, string productId) =>
        catalogue.Find(productId) is { } product ? Explain(await resolver.ResolveAsync(request), product) : null;

    private Explanation Explain(ResolvedRequest resolved, Product product)
    {
        var (request, visitor, model, values) = resolved;
        var candidates = Candidates.Begin(catalogue.Count);
        var now = clock.GetUtcNow();
        var retrieval = selector.CreateRetrieval(request, model, values, candidates, now);
        var isKnown = request.CustomerId is not null;
        var withoutChance = request with { Placement = request.Placement with { Exploration = 0 } };
        var selected = selector.Select(withoutChance, retrieval, candidates, visitor, ranksPool: true);

        var place = candidates.IndexOf(product);
        var position = place < 0 || request.IsWithheld ? -1 : selected.Places.IndexOf(place);
        var chosen = place < 0 ? null : candidates.Items[place].Product;
        if (!product.IsVariant && product.Group.Variants is [var first, ..])
        {
            product = chosen ?? retrieval.CreateChoice(request.Filter).FindAny(product)?.Product
                ?? retrieval.CreateChoice(null).FindAny(product)?.Product ?? first;
        }

        var (facts, isShown) = (product.Facts, position >= 0 && chosen == product);
        var group = product.Group.Variants.Length > 0 ? product.Group : null;
        var isOwn = place >= 0 && candidates.Items[place].Source is ListSource.BuyAgain or ListSource.RecentlyViewed;
        var exclusion = (isOwn ? retrieval with { ExcludeBought = false, ExcludeSeen = false } : retrieval)
            .Evaluate(product, facts, request.Filter);
        var found = FindLists(product.Group, request, retrieval, model);
        AddRetrieved(found, candidates, place, retrieval.State);
        AppliedRule[] rules = [.. request.Rules.Explain(new RuleCandidate(product.Id, facts.Master), isKnown, now)];
        var isHiddenByRule = place >= 0 && rules.Any(rule => rule.Effect == "exclude");
        var whyNotSelected = position >= 0 ? "other_variant" : "outranked";
        var whyNoCandidate = found.Count == 0 ? "not_listed" : "not_reached";
        return new Explanation
        {
            ProductId = product.Id,
            Group = group?.Id,
            GroupName = group?.Facts.Master?.Name,
            Placement = request.Placement.Name,
            Experiment = request.Arm?.Experiment,
            Arm = request.Arm?.Name,
            Segment = retrieval.Segment?.Name,
            Position = isShown ? position + 1 : null,
            ShownVariant = position >= 0 && !isShown ? chosen!.Id : null,
            NotShownBecause = isShown ? null
                : request.IsInControlGroup ? "control_group"
                : isHiddenByRule ? "rule"
                : chosen == product ? "outranked"
                : GetCode(exclusion) ?? (place >= 0 ? whyNotSelected : whyNoCandidate),
            Lists = found,
            Exclusion = GetCode(exclusion),
            Ranking = place < 0
                ? null
                : ExplainRank(request.Placement, candidates, place, selected.Ranked.IndexOf(place)),
            Rules = rules,
            ModelVersion = model?.Generation.ModelVersion,
            Ignored = request.Ignored,
            Degraded = model is null || values.IsUnavailable || current.IsLost,
        };
    }

    private static ExplainedRank ExplainRank(Placement placement, Candidates candidates, int place, int before)
    {
        ref readonly var candidate = ref candidates.Items[place];
        return new ExplainedRank
        {
            List = PlacementSources.GetName(candidate.Source),
            Candidates = candidates.Count,
            Relevance = candidate.Relevance,
            IsPopular = candidate.IsPopular,
            Likeness = candidate.Similarity,
            ShownLately = candidate.Shown,
            RatingPenalty = PoorRatings.GetPenalty(candidate, placement),
            BeforeRules = before < 0 ? null : before + 1,
        };
    }

    // What comes from the visitor's activity is in no stored list.
    private static void AddRetrieved(List<SourceList> found, Candidates candidates, int place, VisitorState state)
    {
        if (place < 0 || (candidates.Items[place] is var item && item.Source == ListSource.Catalogue))
        {
            return;
        }

        var name = PlacementSources.GetName(item.Source);
        found.RemoveAll(one => one.List == name && item.Reason is not null);
        if (!found.Exists(one => one.List == name))
        {
            var list = Array.FindAll(candidates.Items.ToArray(), one => one.Source == item.Source);
            var at = list.Count(one => one.Relevance > item.Relevance);
            found.Insert(0, SourceLists.Create(
                item.Product, item.Source, at, list.Length, item.Score, item.Because, state, kind: item.Reason));
        }
    }

    // Includes the lists that the response did not need to read.
    private List<SourceList> FindLists(
        Product product, RecommendationRequest request, CandidateRetrieval retrieval, ServedModel? model)
    {
        var found = new List<SourceList>();
        foreach (var source in request.Placement.Chain)
        {
            switch (source)
            {
                case ListSource.Personal when request.CustomerId is not null:
                case ListSource.Session when request.CustomerId is null:
                    AddFromModel(found, retrieval.List, source, product, model, because: null, retrieval.State);
                    break;
                case ListSource.Similar:
                    foreach (var seed in request.Seeds)
                    {
                        AddSimilar(found, seed, product, model, retrieval);
                    }

                    break;
                case ListSource.BoughtTogether:
                    foreach (var anchor in request.Seeds)
                    {
                        AddCoPurchases(found, anchor, product, retrieval.State);
                    }

                    break;
                case ListSource.Segment when retrieval.Segment is { } segment:
                    AddRanked(found, segment.Products, source, product, retrieval.State, segment.Name);
                    break;
                case ListSource.NewArrivals:
                    AddRanked(found, content.NewArrivals, source, product, retrieval.State);
                    break;
                case ListSource.Trending:
                    AddRanked(found, popular.Trending, source, product, retrieval.State);
                    break;
                case ListSource.Popular:
                    AddRanked(found, popular.Popular, source, product, retrieval.State);
                    break;
            }
        }

        if (request.Placement.UsesCatalogue && Array.IndexOf(catalogue.Groups, product) is var at and >= 0)
        {
            found.Add(SourceLists.Create(
                product,
                ListSource.Catalogue,
                at,
                catalogue.Groups.Length,
                score: null,
                because: null,
                retrieval.State));
        }

        return found;
    }

    private static void AddFromModel(
        List<SourceList> found,
        CompactList list,
        ListSource source,
        Product product,
        ServedModel? model,
        Product? because,
        VisitorState state)
    {
        for (var at = 0; at < list.Count; at++)
        {
            if (model!.Products[list.ProductAt(at)].Group == product)
            {
                var isFromEvents = list.ReasonAt(at) < 0;
                because ??= list.ReasonAt(at) is var reason and >= 0 ? model.Products[reason] : null;
                found.Add(SourceLists.Create(
                    product, source, at, list.Count, list.ScoreAt(at), because, state, isFromEvents: isFromEvents));
                return;
            }
        }
    }

    private void AddSimilar(
        List<SourceList> found, string seed, Product product, ServedModel? model, CandidateRetrieval retrieval)
    {
        var list = retrieval.SimilarTo(seed);
        var because = catalogue.Find(seed);
        if (list.Count > 0)
        {
            AddFromModel(found, list, ListSource.Similar, product, model, because, retrieval.State);
        }
        else if (because is not null)
        {
            AddRanked(
                found, content.GetSimilar(because), ListSource.Similar, product, retrieval.State, because: because);
        }
    }

    private void AddCoPurchases(List<SourceList> found, string anchor, Product product, VisitorState state)
    {
        var list = coPurchases.GetPartners(anchor);
        if (Array.FindIndex(list, pair => pair.Product.Group == product) is var at and >= 0)
        {
            found.Add(SourceLists.Create(
                product,
                ListSource.BoughtTogether,
                at,
                list.Length,
                list[at].Score,
                coPurchases.GetProduct(anchor),
                state,
                (list[at].Together, list[at].AnchorBaskets)));
        }
    }

    private static void AddRanked(
        List<SourceList> found,
        RankedProduct[] list,
        ListSource source,
        Product product,
        VisitorState state,
        string? segment = null,
        Product? because = null)
    {
        // The popular list ends with products that had no demand.
        if (Array.FindIndex(list, item => item.Product.Group == product && item.Score > 0) is var at and >= 0)
        {
            found.Add(SourceLists.Create(
                product, source, at, list.Length, list[at].Score, because, state, segment: segment));
        }
    }

    private static string? GetCode(Eligibility eligibility) => eligibility switch
    {
        Eligibility.Fits => null,
        Eligibility.Excluded => "asked_out",
        _ => JsonNamingPolicy.SnakeCaseLower.ConvertName(eligibility.ToString()),
    };
}
