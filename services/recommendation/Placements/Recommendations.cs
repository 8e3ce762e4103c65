using System.Diagnostics;
using Ecom.Contracts.Recommendations;
using Ecom.Recommendation.Jobs;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Outcomes;
using Ecom.Recommendation.Rules;
using Ecom.Recommendation.Storage;
using Microsoft.Extensions.Options;

namespace Ecom.Recommendation.Placements;

/// <summary>Serves recommendation requests with one round trip to Redis. Everything else happens in memory.</summary>
internal sealed partial class Recommendations(
    ListStore lists,
    CurrentModel current,
    Catalogue catalogue,
    PopularLists popular,
    TogetherLists together,
    AlikeLists alike,
    RecentlyShown recently,
    Objections objections,
    Reactions reactions,
    ListPace pace,
    ServedAnswers served,
    AnswerSampling sampling,
    IOptions<RecommendationOptions> options,
    TimeProvider clock)
{
    // The number of candidates per requested product, so that diversity, rotation and rules have a choice.
    private const int CandidatesEach = 4;
    private const int FewestCandidates = 60;

    // These penalties rank non-matching products behind all matching ones, and seen products behind unseen ones.
    private const float Unfitting = 1_000;
    private const float Seen = 100;

    private readonly bool _leaveOutBought = options.Value.ExcludeBought;

    public async Task<Utf8Answer> AnswerAsync(RecommendationRequest request)
    {
        var started = Stopwatch.GetTimestamp();
        pace.NoteAnswer();
        var model = current.Served;
        var visitor = objections.UnlessObjecting(Visitor.Of(request.CustomerId, request.AnonymousId));
        var values = await lists.ReadAsync(model, visitor, SeedsIn(model, request));
        return Compose(await WithCartAsync(request, model, values), model, visitor, values, started);
    }

    /// <summary>Returns whether a product is in the shop's catalogue or in the model.</summary>
    public bool Knows(string productId) => catalogue.Find(productId) is not null;

    private Utf8Answer Compose(
        RecommendationRequest request, ServedModel? model, string? visitor, VisitorValues values, long started)
    {
        var candidates = Candidates.Begin(catalogue.Count);
        var now = clock.GetUtcNow();
        var gathering = GatheringOf(request, model, values, candidates, now);
        var isSampled = !request.IsPreview && sampling.TryTake();
        var explores = request.Placement.Exploration > 0;
        var pool = isSampled || explores || !request.Rules.IsEmpty
            ? Math.Max(FewestCandidates, request.Count)
            : request.Count;
        var fitting = Gather(request, gathering, candidates, pool);
        var random = SeededDraw.Of(visitor, now);
        var shelfShare = explores ? DrawFromShelf(request, gathering, candidates, ref random) : 0;
        MoveDown(request.Placement, visitor, candidates.Items);

        // With exploration, every candidate can be shown.
        Span<int> ranked = stackalloc int[explores ? candidates.Count : pool];
        ranked = ranked[..Selection.Rank(candidates.Items, request.Placement, request.Count, ranked)];
        Span<int> order = stackalloc int[explores ? ranked.Length + RuleSet.MostRules : request.Count];
        Span<bool> pinned = stackalloc bool[order.Length];
        order = request.Rules.IsEmpty
            ? ranked
            : order[..Arrange(request, gathering, candidates, ranked, now, order, pinned)];
        Span<int> places = stackalloc int[Math.Min(request.Count, order.Length)];
        order[..places.Length].CopyTo(places);
        if (explores)
        {
            Selection.Explore(
                candidates.Items,
                order,
                request.Rules.IsEmpty ? default : pinned[..order.Length],
                request.Placement.Exploration,
                ref random,
                shelfShare,
                places);
        }

        if (visitor is not null && model is not null && !values.IsAway && IsStale(gathering))
        {
            reactions.Touch([visitor]);
        }

        var id = IdOf(request, model, candidates.Items, places, now);
        var head = HeadOf(request, model, values, fitting, candidates.Items, places) with
        {
            Id = id.Write(),
            Segment = gathering.Segment?.Utf8Name,
        };
        if (!request.IsPreview)
        {
            Note(request, visitor, id, head, candidates.Items, places, isSampled ? ranked : [], started);
        }

        return AnswerWriter.Write(head, candidates.Items, places, gathering.State);
    }

    private Gathering GatheringOf(
        RecommendationRequest request,
        ServedModel? model,
        VisitorValues values,
        Candidates candidates,
        DateTimeOffset now) => new(
            request, model, values, candidates, _leaveOutBought && request.Placement.ExcludeBought)
        {
            Together = together,
            Alike = alike,
            Segment = popular.OfSegment(new VisitorState(values.State).Segment),
            LeaveOutSeen = request.Placement.ExcludeSeen,
            Now = now,
        };

    // Applies the rules to the ranked candidates and to the products that the rules add.
    private int Arrange(
        RecommendationRequest request,
        Gathering gathering,
        Candidates candidates,
        ReadOnlySpan<int> ranked,
        DateTimeOffset now,
        Span<int> places,
        Span<bool> pinned)
    {
        var isKnown = request.CustomerId is not null;
        Span<int> all = stackalloc int[ranked.Length + RuleSet.MostRules];
        ranked.CopyTo(all);
        var count = ranked.Length;
        Span<ulong> matches = stackalloc ulong[all.Length];
        for (var at = 0; at < count; at++)
        {
            matches[at] = MatchesOf(all[at]);
        }

        var bringing = gathering with { LeaveOutSeen = false };
        foreach (var id in request.Rules.Wanted(isKnown, now, request.Rules.ServedBy(matches[..count])))
        {
            if (catalogue.Find(id) is { } wanted && bringing.TryBring(wanted) is var place and >= 0
                && !all[..count].Contains(place))
            {
                matches[count] = MatchesOf(place);
                all[count++] = place;
            }
        }

        matches = matches[..count];
        places = places[..Math.Min(places.Length, count)];
        var placed = request.Rules.Arrange(matches, isKnown, now, places, pinned[..places.Length]);
        for (var at = 0; at < placed; at++)
        {
            places[at] = all[places[at]];
        }

        return placed;

        ulong MatchesOf(int place)
        {
            ref readonly var candidate = ref candidates.Items[place];
            return request.Rules.MatchesOf(candidate.Product, candidate.Facts);
        }
    }

    // Returns the number of candidates that match the filter.
    private int Gather(RecommendationRequest request, Gathering gathering, Candidates candidates, int pool)
    {
        Take(request, gathering, candidates, pool, request.Filter);
        var fitting = candidates.Count;
        if (request.Filter is not null && fitting < request.Count && !request.Strict)
        {
            Take(request, gathering, candidates, pool, filter: null);
            Lower(candidates.Items[fitting..], Unfitting);
        }

        return fitting;
    }

    private void Take(
        RecommendationRequest request, Gathering gathering, Candidates candidates, int pool, ProductFilter? filter)
    {
        gathering.FromLists(popular, Math.Max(FewestCandidates, request.Count * CandidatesEach), filter);
        if (candidates.Count < pool)
        {
            gathering.FromShelf(catalogue.Shelf, pool, filter);
        }

        var unseen = candidates.Count;
        if (gathering.LeaveOutSeen && unseen < request.Count)
        {
            Take(request, gathering with { LeaveOutSeen = false }, candidates, request.Count, filter);
            Lower(candidates.Items[unseen..], Seen);
        }
    }

    private static void Lower(Span<Candidate> candidates, float by)
    {
        foreach (ref var candidate in candidates)
        {
            candidate.Relevance -= by;
        }
    }

    // Draws random products from the catalogue for each response, so that products on no list get exposure.
    private double DrawFromShelf(
        RecommendationRequest request, Gathering gathering, Candidates candidates, ref SeededDraw random)
    {
        var shelf = catalogue.Shelf;
        for (var draw = 0; draw < Selection.Explored && shelf.Length > 0; draw++)
        {
            var product = shelf[(int)(random.Next() * shelf.Length)];
            gathering.FromShelf([product], candidates.Count + 1, request.Filter);
        }

        return shelf.Length == 0 ? 0 : Math.Min(1, (double)Selection.Explored / shelf.Length);
    }

    private void MoveDown(Placement placement, string? visitor, Span<Candidate> candidates)
    {
        if (placement.Rotation <= 0 || visitor is null)
        {
            return;
        }

        foreach (ref var candidate in candidates)
        {
            candidate.Shown = recently.Of(visitor, candidate.Product);
        }
    }

    // Lists that are lost, or older than the last event, are rebuilt for the next request.
    private static bool IsStale(Gathering gathering) =>
        !gathering.State.IsKnown || gathering.List.Ticket < gathering.State.Ticket;

    private AnswerHead HeadOf(
        RecommendationRequest request,
        ServedModel? model,
        VisitorValues values,
        int fitting,
        ReadOnlySpan<Candidate> candidates,
        ReadOnlySpan<int> places) => new()
        {
            Placement = request.Placement.Utf8Name,
            Arm = request.Arm,
            Personalised = IsPersonal(candidates, places),
            Model = model,
            ModelAgeSeconds = model?.Generation.SwitchedAt is { } at
                ? Math.Max(0, (clock.GetUtcNow() - at).TotalSeconds)
                : 0,
            DegradedBecause = values.IsAway ? "redis_away"u8
                : model is null ? "no_model"u8
                : current.IsLost ? "lists_lost"u8
                : default,
            Filtered = request.Filter is null ? default
                : fitting >= request.Count ? "kept"u8
                : !request.Strict ? "relaxed"u8
                : fitting > 0 ? "short"u8
                : "empty"u8,
            Fitting = Math.Min(fitting, request.Count),
            Cursor = request.Cursor,
            Ignored = request.Ignored,
        };

    private static AnswerId IdOf(
        RecommendationRequest request,
        ServedModel? model,
        ReadOnlySpan<Candidate> candidates,
        ReadOnlySpan<int> places,
        DateTimeOffset now)
    {
        var isOfModel = false;
        foreach (var place in places)
        {
            isOfModel |= candidates[place].IsOfModel;
        }

        return new AnswerId
        {
            Placement = request.Placement.Name,
            ModelVersion = isOfModel ? model?.Generation.ModelVersion ?? 0 : 0,
            Experiment = request.Arm?.ExperimentNumber ?? 0,
            Arm = request.Arm?.Index ?? 0,
            Unit = request.Arm is null ? 0 : request.Unit.GetValueOrDefault(),
            ServedAt = now,
        };
    }

    private void Note(
        RecommendationRequest request,
        string? visitor,
        AnswerId id,
        AnswerHead head,
        ReadOnlySpan<Candidate> candidates,
        ReadOnlySpan<int> places,
        ReadOnlySpan<int> sampled,
        long started)
    {
        Telemetry.Items.Add(request.Placement, candidates, places);
        if (visitor is not null && request.Placement.Rotation > 0)
        {
            recently.Add(visitor, ProductsOf(candidates, places));
        }

        served.Add(new ServedAnswer
        {
            Message = new ServedRecommendation
            {
                RecommendationId = head.Id,
                Placement = request.Placement.Name,
                CustomerId = request.CustomerId,
                ProductIds = IdsOf(candidates, places),
                Propensities = request.Placement.Exploration > 0 ? PropensitiesOf(candidates, places) : null,
                ModelVersion = head.Model?.Generation.ModelVersion,
                Source = places.IsEmpty ? "none" : PlacementSources.NameOf(candidates[places[0]].Source),
                Experiment = request.Arm?.Experiment,
                Arm = request.Arm?.Name,
                Propensity = request.Arm?.Propensity,
                ServedAt = id.ServedAt,
            },
            Id = id,
            AnonymousId = request.AnonymousId,
            Degraded = !head.DegradedBecause.IsEmpty,
            Elapsed = Stopwatch.GetElapsedTime(started),
            Candidates = sampled.IsEmpty ? null : IdsOf(candidates, sampled),
            Sources = SourcesOf(candidates, sampled),
        });
    }

    private static string[] IdsOf(ReadOnlySpan<Candidate> candidates, ReadOnlySpan<int> places)
    {
        var ids = new string[places.Length];
        for (var at = 0; at < places.Length; at++)
        {
            ids[at] = candidates[places[at]].Product.Id;
        }

        return ids;
    }

    private static string[] SourcesOf(ReadOnlySpan<Candidate> candidates, ReadOnlySpan<int> places)
    {
        var sources = places.IsEmpty ? [] : new string[places.Length];
        for (var at = 0; at < places.Length; at++)
        {
            sources[at] = PlacementSources.NameOf(candidates[places[at]].Source);
        }

        return sources;
    }

    private static bool IsPersonal(ReadOnlySpan<Candidate> candidates, ReadOnlySpan<int> places)
    {
        foreach (var place in places)
        {
            if (candidates[place].Source is ListSource.Personal or ListSource.Session)
            {
                return true;
            }
        }

        return false;
    }

    private static Product[] ProductsOf(ReadOnlySpan<Candidate> candidates, ReadOnlySpan<int> places)
    {
        var products = new Product[places.Length];
        for (var at = 0; at < places.Length; at++)
        {
            products[at] = candidates[places[at]].Product;
        }

        return products;
    }

    private static double[] PropensitiesOf(ReadOnlySpan<Candidate> candidates, ReadOnlySpan<int> places)
    {
        var propensities = new double[places.Length];
        for (var at = 0; at < places.Length; at++)
        {
            propensities[at] = candidates[places[at]].Propensity;
        }

        return propensities;
    }
}
