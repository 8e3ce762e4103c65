using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace Ecom.Features;

/// <summary>A feature: one definition at one window.</summary>
/// <param name="Name">Definition and window, for example <c>customer_orders_30d</c>.</param>
/// <param name="Definition">The definition.</param>
/// <param name="Window">The window.</param>
/// <param name="Slot">Position of the definition among those of its entity kind.</param>
public sealed record Feature(string Name, FeatureDefinition Definition, TimeSpan Window, int Slot);

/// <summary>A validated list of feature definitions that folds events into entity deltas.</summary>
public sealed partial class FeatureSet
{
    /// <summary>
    /// The maximum number of members that a distinct count retains per entity, keeping the newest. A count of 1,000
    /// means 1,000 or more.
    /// </summary>
    public const int MemberCap = 1000;

    private static readonly EntityKind[] _kinds = Enum.GetValues<EntityKind>();

    private readonly FeatureDefinition[][] _definitions;
    private readonly Feature[][] _features;
    private readonly TileLevel[][][] _levels;
    private readonly Retention[][] _retentions;
    private readonly long[] _reachesMs;
    private readonly string[] _retentionTexts;
    private readonly byte[][][] _names;
    private readonly List<int>?[,] _slots = new List<int>[_kinds.Length, Enum.GetValues<ShopEventKind>().Length];

    /// <summary>Validates the definitions and creates the set.</summary>
    /// <exception cref="ArgumentException">
    /// A definition is invalid or two features share a name. The message says which.
    /// </exception>
    public FeatureSet(IEnumerable<FeatureDefinition> definitions)
    {
        ArgumentNullException.ThrowIfNull(definitions);
        Definitions = [.. definitions];
        foreach (var definition in Definitions)
        {
            Validate(definition);
        }

        _definitions = [.. _kinds.Select(kind => Definitions.Where(d => d.Entity == GetDefiningKind(kind)).ToArray())];
        _features = [.. _definitions.Select(GetFeatures)];
        _levels = [.. _definitions.Select(group => group.Select(GetLevels).ToArray())];
        _retentions = [.. _definitions.Select(group => group.Select(Retention.From).ToArray())];
        _reachesMs =
            [.. _retentions.Select(group => group.Select(retention => retention.ReachMs).DefaultIfEmpty().Max())];
        _retentionTexts = [.. _definitions.Zip(_retentions, Retention.Encode)];
        _names = [.. _definitions.Select(group => group.Select(d => Encoding.UTF8.GetBytes(d.Name)).ToArray())];
        foreach (var name in _kinds.Where(kind => kind == GetDefiningKind(kind))
            .SelectMany(kind => _features[(int)kind])
            .GroupBy(feature => feature.Name).Where(group => group.Count() > 1).Select(group => group.Key))
        {
            throw new ArgumentException($"Two features are named '{name}'.", nameof(definitions));
        }

        FillSlots();
        Version = Convert.ToHexStringLower(SHA256.HashData(
            JsonSerializer.SerializeToUtf8Bytes(new { StateCodec.Format, Definitions })))[..12];
    }

    /// <summary>The definitions in the order given.</summary>
    public IReadOnlyList<FeatureDefinition> Definitions { get; }

    /// <summary>
    /// A hash of twelve hexadecimal digits that changes with any definition. A new version requires a new generation of
    /// state.
    /// </summary>
    public string Version { get; }

    /// <summary>The kinds of events that can change a state.</summary>
    public IReadOnlyList<ShopEventKind> Events =>
        [.. Definitions.SelectMany(one => one.Events).Append(ShopEventKind.CustomerIdentified).Distinct()];

    /// <summary>
    /// The age beyond which an event no longer changes the current state, unless it identifies a customer.
    /// </summary>
    public TimeSpan Reach => TimeSpan.FromMilliseconds(_reachesMs.Max());

    /// <summary>Returns the definitions for an entity kind. Visitors share those of customers.</summary>
    public IReadOnlyList<FeatureDefinition> GetDefinitions(EntityKind kind) => _definitions[(int)kind];

    /// <summary>Returns the features of an entity kind. Visitors share those of customers.</summary>
    public IReadOnlyList<Feature> GetFeatures(EntityKind kind) => _features[(int)kind];

    /// <summary>The longest window of a kind; zero if it has no features.</summary>
    public TimeSpan LongestWindow(EntityKind kind) =>
        _features[(int)kind].Select(feature => feature.Window).DefaultIfEmpty().Max();

    /// <summary>Computes the change that one message makes to each entity.</summary>
    /// <param name="messageId">The id of the bus message, which is applied once per entity.</param>
    /// <param name="events">Its events.</param>
    /// <returns>
    /// One delta per entity, ordered by kind and id. Entities that no definition applies to are omitted.
    /// </returns>
    public IReadOnlyList<EntityDelta> Fold(Guid messageId, IReadOnlyList<ShopEvent> events) =>
        Fold([KeyValuePair.Create(messageId, events)]);

    /// <summary>Computes the combined change that several messages make to each entity.</summary>
    /// <param name="messages">The distinct message ids with their events. They must not be modified afterwards.</param>
    /// <param name="readFrom">
    /// The earliest instant that will be read, if known. An event then skips entities and tiles whose windows do not
    /// reach back to it, such as last year's sessions.
    /// </param>
    /// <returns>One delta per entity, ordered by kind and id.</returns>
    public IReadOnlyList<EntityDelta> Fold(
        IReadOnlyList<KeyValuePair<Guid, IReadOnlyList<ShopEvent>>> messages, DateTimeOffset? readFrom = null)
    {
        ArgumentNullException.ThrowIfNull(messages);
        var readFromMs = readFrom?.ToUnixTimeMilliseconds();
        var folds = new Dictionary<EntityKey, EntityDelta>();
        foreach (var (message, events) in messages)
        {
            foreach (var shopEvent in events)
            {
                foreach (var entity in GetAffectedEntities(shopEvent))
                {
                    if (readFromMs - shopEvent.AtMs > _reachesMs[(int)entity.Kind] && !Links(entity.Kind, shopEvent))
                    {
                        continue;
                    }

                    if (!folds.TryGetValue(entity, out var fold))
                    {
                        folds[entity] = fold = new EntityDelta(this, entity, readFromMs);
                    }

                    fold.Add(message, shopEvent);
                }
            }
        }

        return
        [
            .. folds.Values.OrderBy(fold => fold.Entity.Kind).ThenBy(fold => fold.Entity.Id, StringComparer.Ordinal),
        ];
    }

    /// <summary>The entities whose state an event changes.</summary>
    public IEnumerable<EntityKey> GetAffectedEntities(ShopEvent shopEvent)
    {
        ArgumentNullException.ThrowIfNull(shopEvent);
        foreach (var kind in _kinds)
        {
            if (shopEvent.EntityId(kind) is { } id
                && (GetSlots(kind, shopEvent.Kind).Length > 0 || Links(kind, shopEvent)))
            {
                yield return new EntityKey(kind, id);
            }
        }

        if (Links(EntityKind.Visitor, shopEvent))
        {
            yield return new EntityKey(EntityKind.Visitor, shopEvent.Anonymous!);
        }
    }

    internal ReadOnlySpan<int> GetSlots(EntityKind kind, ShopEventKind shopEvent) =>
        CollectionsMarshal.AsSpan(_slots[(int)kind, (int)shopEvent]);

    internal TileLevel[] GetLevels(EntityKind kind, int slot) => _levels[(int)kind][slot];

    internal Retention GetRetention(EntityKind kind, int slot) => _retentions[(int)kind][slot];

    /// <summary>Returns the retention specification that the Redis script uses to drop expired fields.</summary>
    internal string GetRetentionSpec(EntityKind kind) => _retentionTexts[(int)kind];

    /// <param name="kind">Kind of entity.</param>
    /// <param name="name">Name of a definition, as UTF-8.</param>
    /// <returns>-1 if the kind has no such definition.</returns>
    internal int FindSlot(EntityKind kind, ReadOnlySpan<byte> name)
    {
        var names = _names[(int)kind];
        for (var slot = 0; slot < names.Length; slot++)
        {
            if (name.SequenceEqual(names[slot]))
            {
                return slot;
            }
        }

        return -1;
    }

    internal static bool Links(EntityKind kind, ShopEvent shopEvent) =>
        kind is EntityKind.Customer or EntityKind.Visitor
        && shopEvent is { Kind: ShopEventKind.CustomerIdentified, Anonymous: not null, Customer: not null };

    private static EntityKind GetDefiningKind(EntityKind kind) =>
        kind == EntityKind.Visitor ? EntityKind.Customer : kind;

    private static Feature[] GetFeatures(FeatureDefinition[] definitions) =>
    [
        .. definitions.SelectMany((definition, slot) => definition.Windows.Select(
            window => new Feature(definition.FeatureName(window), definition, window, slot))),
    ];

    private static TileLevel[] GetLevels(FeatureDefinition definition) =>
        [.. definition.Windows.Select(definition.GetLevel).Distinct().Order()];

    private void FillSlots()
    {
        foreach (var kind in _kinds)
        {
            foreach (var (slot, definition) in _definitions[(int)kind].Index())
            {
                foreach (var shopEvent in definition.Events)
                {
                    (_slots[(int)kind, (int)shopEvent] ??= []).Add(slot);
                }
            }
        }
    }

    private static void Validate(FeatureDefinition definition)
    {
        var name = definition.Name;
        Require(SnakeCase().IsMatch(name), "a name is lower-case snake_case");
        Require(definition.Entity != EntityKind.Visitor, "define it for customers: visitors share their features");
        Require(definition.Events.Count > 0 && definition.Events.Distinct().Count() == definition.Events.Count,
            "it needs events, each once");
        Require(definition.Windows.Count > 0, "it needs a window");
        Require(
            definition.Windows.All(window => window >= TimeSpan.FromMinutes(1)
                && (window <= Tiles.LongestWindow || window == Tiles.Forever)
                && window.Ticks % TimeSpan.TicksPerMinute == 0),
            "a window is 1 minute to 365 days in whole minutes");
        Require(definition.Divisor >= 1, "a divisor is at least 1");
        Require(definition.Filter.All(condition => IsText(condition.Field)), "a filter names a text field");
        Require(FieldFits(definition), "the aggregation does not fit the type of its field");
        Require(definition.Description.Length > 0, "it needs a description");
        Require(definition.Owner.Length > 0, "it needs an owner");

        void Require(bool isMet, string rule)
        {
            if (!isMet)
            {
                throw new ArgumentException($"Feature definition '{name}': {rule}.", nameof(definition));
            }
        }
    }

    private static bool FieldFits(FeatureDefinition definition) => definition.Aggregation switch
    {
        Aggregation.Sum or Aggregation.Mean or Aggregation.Min or Aggregation.Max =>
            definition.Of is { } number && !IsText(number),
        Aggregation.Distinct or Aggregation.FirstSeen => definition.Of is { } text && IsText(text),
        Aggregation.Last => definition.Of is { } any && IsText(any) == (definition.Type == FeatureType.Text),
        _ => definition.Of is null,
    };

    private static bool IsText(EventField field) =>
        field is not (EventField.Amount or EventField.LogAmount or EventField.LogAmountSquared
            or EventField.ListAmount or EventField.Cost or EventField.Quantity or EventField.Rating);

    [GeneratedRegex("^[a-z][a-z0-9_]*$")]
    private static partial Regex SnakeCase();
}
