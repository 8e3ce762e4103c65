namespace Ecom.Features;

/// <summary>Requests the features of an entity at a past instant.</summary>
/// <param name="Entity">The entity.</param>
/// <param name="At">The instant. Only events strictly before it count.</param>
public sealed record ReplayRequest(EntityKey Entity, DateTimeOffset At);

/// <summary>The result for a <see cref="ReplayRequest"/>.</summary>
/// <param name="Index">The position of the request in the input list.</param>
/// <param name="Request">The request.</param>
/// <param name="Values">The requested features in the order of the set.</param>
public sealed record ReplayRow(int Index, ReplayRequest Request, IReadOnlyList<FeatureValue> Values);

/// <summary>
/// Computes features at past instants by replaying history through the same state that is used online.
/// </summary>
/// <remarks>
/// A row at time t depends only on the events and identities known before t, so later data never changes it. Memory use
/// is the state of the requested entities, plus all visitors if any customer is requested.
/// </remarks>
/// <param name="set">The definitions.</param>
public sealed class FeatureReplay(FeatureSet set)
{
    private readonly FeatureMemory _states = new(set);

    /// <summary>Replays events up to the last requested instant.</summary>
    /// <param name="events">History, ordered by time; each event once.</param>
    /// <param name="requests">The requests, in any order.</param>
    /// <param name="names">The features to compute, or null for all.</param>
    /// <param name="cancellation">The cancellation token.</param>
    /// <returns>One row per request, ordered by instant, then by position in the list.</returns>
    /// <exception cref="InvalidOperationException">History is not ordered by time.</exception>
    public async IAsyncEnumerable<ReplayRow> RunAsync(
        IAsyncEnumerable<ShopEvent> events,
        IReadOnlyList<ReplayRequest> requests,
        IReadOnlySet<string>? names,
        [System.Runtime.CompilerServices.EnumeratorCancellation] CancellationToken cancellation)
    {
        ArgumentNullException.ThrowIfNull(events);
        ArgumentNullException.ThrowIfNull(requests);
        _states.Clear();
        var requested = requests.Select(request => request.Entity).ToHashSet();
        var needsVisitors = requested.Any(entity => entity.Kind == EntityKind.Customer);
        var waiting = new Queue<(int Index, ReplayRequest Request)>(
            requests.Index().OrderBy(pair => pair.Item.At).ThenBy(pair => pair.Index));
        long reachedMs = 0;
        await foreach (var shopEvent in events.WithCancellation(cancellation))
        {
            if (shopEvent.AtMs < reachedMs)
            {
                throw new InvalidOperationException($"Event {shopEvent.Id} is older than one before it.");
            }

            reachedMs = shopEvent.AtMs;
            while (waiting.TryPeek(out var next) && next.Request.At.ToUnixTimeMilliseconds() <= reachedMs)
            {
                yield return Row(waiting.Dequeue(), names);
            }

            if (waiting.Count == 0)
            {
                yield break;
            }

            Add(shopEvent, requested, needsVisitors);
        }

        while (waiting.Count > 0)
        {
            yield return Row(waiting.Dequeue(), names);
        }
    }

    private void Add(ShopEvent shopEvent, HashSet<EntityKey> requested, bool needsVisitors)
    {
        foreach (var entity in set.GetAffectedEntities(shopEvent))
        {
            if (requested.Contains(entity) || (needsVisitors && entity.Kind == EntityKind.Visitor))
            {
                _states.Add(entity, shopEvent);
            }
        }
    }

    private ReplayRow Row((int Index, ReplayRequest Request) requested, IReadOnlySet<string>? names)
    {
        var (entity, at) = requested.Request;
        var state = WithVisitors(_states.Find(entity) ?? new EntityState(set, entity.Kind));
        var features = set.GetFeatures(entity.Kind).Where(feature => names is null || names.Contains(feature.Name));
        return new ReplayRow(requested.Index, requested.Request, [.. features.Select(feature => state.Read(feature, at))]);
    }

    private EntityState WithVisitors(EntityState customer)
    {
        if (customer.AnonymousIds.Count == 0)
        {
            return customer;
        }

        var merged = new EntityState(set, customer.Kind);
        merged.Merge(customer);
        foreach (var anonymous in customer.AnonymousIds)
        {
            if (_states.Find(new EntityKey(EntityKind.Visitor, anonymous)) is { } visitor)
            {
                merged.Merge(visitor);
            }
        }

        return merged;
    }
}
