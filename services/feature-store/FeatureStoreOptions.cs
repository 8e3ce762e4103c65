using System.ComponentModel.DataAnnotations;
using Ecom.Features;
using Ecom.Hosting.Settings;

namespace Ecom.FeatureStore;

/// <summary>The <c>FeatureStore</c> configuration section, validated at startup.</summary>
internal sealed class FeatureStoreOptions
{
    public const string Section = "FeatureStore";
    private const int MarginDays = 31;

    /// <summary>The maximum number of rows in a training set request. The default is 1,000,000.</summary>
    [Range(1, 10_000_000)]
    [FormerName("TrainingRows")]
    public int MaxTrainingRows { get; init; } = 1_000_000;

    /// <summary>
    /// The days of event time for which history is retained, in whole months, or 0 for no limit. The default is 800, a
    /// little over two years of imported history. Less than the longest window plus a month would change feature
    /// values.
    /// </summary>
    [Range(0, 36_500)]
    public int KeepEventDays { get; init; } = 800;

    /// <summary>Whether the retained history covers every feature window.</summary>
    public bool CoversEveryWindow => KeepEventDays == 0 || KeepEventDays >= Tiles.LongestWindow.TotalDays + MarginDays;
}
