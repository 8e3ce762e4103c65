using System.ComponentModel.DataAnnotations;
using Ecom.Features;

namespace Ecom.FeatureStore;

/// <summary>The <c>FeatureStore</c> configuration section, validated at startup.</summary>
internal sealed class FeatureStoreOptions
{
    public const string Section = "FeatureStore";
    private const int MarginDays = 31;

    /// <summary>The maximum number of rows in a training set.</summary>
    [Range(1, 10_000_000)]
    public int MaxTrainingRows { get; init; } = 1_000_000;

    /// <summary>
    /// How many days of event history are kept. It must be at least 396, or 0 for ever. Whole months are deleted, and a
    /// shorter history would change the longest windows.
    /// </summary>
    [Range(0, 36_500)]
    public int KeepEventDays { get; init; } = 800;

    /// <summary>Whether the retained history covers every feature window.</summary>
    public bool CoversEveryWindow => KeepEventDays == 0 || KeepEventDays >= Tiles.LongestWindow.TotalDays + MarginDays;
}
