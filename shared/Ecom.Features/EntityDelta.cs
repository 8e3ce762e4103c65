namespace Ecom.Features;

/// <summary>What one message, or several, add to one entity: see <c>FeatureSet.Fold</c>.</summary>
public sealed class EntityDelta
{
    private readonly List<(Guid Message, ShopEvent Event)> _events = [];
    private readonly List<Guid> _messages = [];
    private readonly List<Guid> _counted = [];
    private readonly long? _readFromMs;

    internal EntityDelta(FeatureSet set, EntityKey entity, long? readFromMs) =>
        (Entity, Partial, _readFromMs) = (entity, new EntityState(set, entity.Kind), readFromMs);

    /// <summary>The entity.</summary>
    public EntityKey Entity { get; }

    /// <summary>The state that the messages' events alone give.</summary>
    public EntityState Partial { get; }

    /// <summary>The messages, each once: applying one of them again adds nothing.</summary>
    public IReadOnlyList<Guid> MessageIds => _messages;

    /// <summary>Those that add to a count or a sum. Only they must be remembered, or they would count twice.</summary>
    internal IReadOnlyList<Guid> CountedIds => _counted;

    /// <summary>Adds an event. The events of one message must follow each other.</summary>
    internal void Add(Guid message, ShopEvent shopEvent)
    {
        _events.Add((message, shopEvent));
        Note(_messages, message);
        if (Partial.Add(shopEvent, _readFromMs))
        {
            Note(_counted, message);
        }
    }

    /// <summary>What is left without the messages that were applied before.</summary>
    internal EntityDelta Without(IReadOnlySet<Guid> applied)
    {
        var rest = new EntityDelta(Partial.Set, Entity, _readFromMs);
        foreach (var (message, shopEvent) in _events.Where(one => !applied.Contains(one.Message)))
        {
            rest.Add(message, shopEvent);
        }

        return rest;
    }

    private static void Note(List<Guid> messages, Guid message)
    {
        if (messages.Count == 0 || messages[^1] != message)
        {
            messages.Add(message);
        }
    }
}
