using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Ecom.Contracts.Behaviour;

namespace Ecom.Features;

/// <summary>Creates the features that count, per customer, the events that the shop has configured by name.</summary>
public static class CountedEvents
{
    private static readonly ShopEventKind[] _events = [ShopEventKind.CustomEvent, ShopEventKind.ProductUnwished];

    /// <summary>The windows that each event is counted over, in days.</summary>
    public static IReadOnlyList<int> Days { get; } = [1, 7, 30, 90, 365];

    /// <summary>Creates a definition for each name, such as <c>customer_event_newsletter_signed_up</c>.</summary>
    public static IEnumerable<FeatureDefinition> CreateDefinitions(IEnumerable<string> names)
    {
        ArgumentNullException.ThrowIfNull(names);
        return names.Select(name => new FeatureDefinition
        {
            Name = $"customer_event_{ToSnakeCase(name)}",
            Entity = EntityKind.Customer,
            Events = StandardEvents.Find(name) is { Kind: var kind }
                ? [.. _events.Union([Enum.Parse<ShopEventKind>(kind)])]
                : _events,
            Filter = [new FieldEquals(EventField.Name, name)],
            Aggregation = Aggregation.Count,
            Tiling = Tiling.Graded,
            Windows = [.. Days.Select(days => TimeSpan.FromDays(days))],
            Default = 0,
            Type = FeatureType.Integer,
            Description = $"Events \"{StandardEvents.Find(name)?.Name ?? name}\".",
            Owner = "shop",
        });
    }

    /// <summary>
    /// Returns the name of the event that a definition counts, or null if it is not such a definition.
    /// </summary>
    public static string? GetEventName(FeatureDefinition definition)
    {
        ArgumentNullException.ThrowIfNull(definition);
        return definition.Filter is [{ Field: EventField.Name, Value: var name }] ? name : null;
    }

    /// <summary>Returns whether an event is the standard event with the given name.</summary>
    internal static bool IsStandardEvent(ShopEvent shopEvent, string name) =>
        StandardEvents.Find(name) is { } standard
        && (standard.Kind == nameof(CustomEvent)
            ? shopEvent.Name == standard.Name
            : shopEvent.Kind.ToString() == standard.Kind);

    // Feature names allow only ASCII letters and digits, so a name with other characters gets a hash to keep it unique.
    private static string ToSnakeCase(string name)
    {
        var plain = string.Concat(name.ToLowerInvariant().Select(c => char.IsAsciiLetterOrDigit(c) ? c : ' '));
        var words = string.Join('_', plain.Split(' ', StringSplitOptions.RemoveEmptyEntries));
        return name.All(c => char.IsAsciiLetterOrDigit(c) || c == ' ') ? words : string.Create(
            CultureInfo.InvariantCulture,
            $"{words}{(words.Length > 0 ? "_" : "")}{Convert.ToHexStringLower(
                SHA256.HashData(Encoding.UTF8.GetBytes(name)))[..8]}");
    }
}
