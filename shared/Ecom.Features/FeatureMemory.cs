namespace Ecom.Features;

/// <summary>Holds the states of many entities in memory. It replaces Redis in replays and back-tests.</summary>
/// <remarks>Not thread-safe.</remarks>
/// <param name="set">The definitions.</param>
public sealed class FeatureMemory(FeatureSet set)
{
    private readonly Dictionary<EntityKey, EntityState> _states = [];

    /// <summary>Returns an entity's state without its visitors' states, or null if no event has affected it.</summary>
    public EntityState? Find(EntityKey entity) => _states.GetValueOrDefault(entity);

    /// <summary>Adds an event to every entity that it affects.</summary>
    /// <param name="shopEvent">The event. The caller must not add an event twice.</param>
    public void Add(ShopEvent shopEvent)
    {
        foreach (var entity in set.GetAffectedEntities(shopEvent))
        {
            Add(entity, shopEvent);
        }
    }

    /// <summary>Adds an event to some of the definitions only, such as those of a payment's late outcome.</summary>
    public void Add(ShopEvent shopEvent, FeatureSet subset)
    {
        ArgumentNullException.ThrowIfNull(subset);
        foreach (var entity in subset.GetAffectedEntities(shopEvent))
        {
            Add(entity, shopEvent, subset);
        }
    }

    internal void Add(EntityKey entity, ShopEvent shopEvent, FeatureSet? subset = null)
    {
        if (!_states.TryGetValue(entity, out var state))
        {
            _states[entity] = state = new EntityState(set, entity.Kind);
        }

        state.Add(shopEvent, subset: subset);
    }

    internal void Clear() => _states.Clear();
}
