using System.Text.Json;
using Ecom.Algorithms.Recommendation.Tuning;

namespace Ecom.Training.Tasks;

/// <summary>
/// The settings that a run's search selected. They are stored with the version, so that its configuration can be
/// measured on other data without searching again.
/// </summary>
internal sealed record TunedConfig
{
    /// <summary>Members and weights of a blend; null for another trainer.</summary>
    public TunedBlend? Blend { get; init; }

    /// <summary>The weight of each event kind, where a purchase is 1, or null if no weights were learnt.</summary>
    public IReadOnlyDictionary<string, double>? EventWeights { get; init; }

    /// <summary>The age at which an event counts half in a blend, or null if age does not matter.</summary>
    public double? HalfLifeDays { get; init; }

    /// <summary>Parses the settings that are stored with a version.</summary>
    /// <param name="json">The stored JSON, or null if there was no search.</param>
    public static TunedConfig? Read(string? json) =>
        json is null ? null : JsonSerializer.Deserialize<TunedConfig>(json, JsonSerializerOptions.Web);
}
