using System.ComponentModel.DataAnnotations;
using Ecom.ServiceDefaults;
using Ecom.ServiceDefaults.Webhooks;

namespace Ecom.Profiling;

/// <summary>Section <c>Profiling</c> of the configuration; checked when the service starts.</summary>
internal sealed class ProfilingOptions
{
    public const string Section = "Profiling";

    /// <summary>
    /// How often profiles are updated that only visits have changed; orders and such are followed twice a second.
    /// Default 2 seconds; heavy load adds up to 8.
    /// </summary>
    [Range(typeof(TimeSpan), "00:00:00", "01:00:00")]
    public TimeSpan VisitInterval { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>
    /// How long no imported event may have come before the profiles of an import are made. Default 3 seconds.
    /// </summary>
    [Range(typeof(TimeSpan), "00:00:00.1", "00:05:00")]
    public TimeSpan ImportPause { get; init; } = TimeSpan.FromSeconds(3);

    /// <summary>
    /// Least time between two passes over all customers because a day of the shop went by. Default 1 minute.
    /// </summary>
    [Range(typeof(TimeSpan), "00:00:01", "1.00:00:00")]
    public TimeSpan AgingInterval { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>Age at which all customers are predicted again. Default 1 hour.</summary>
    [Range(typeof(TimeSpan), "00:00:01", "30.00:00:00")]
    public TimeSpan PredictionInterval { get; init; } = TimeSpan.FromHours(1);

    /// <summary>Audiences that are followed at once. Default 200.</summary>
    [Range(1, 10_000)]
    [FormerName("MostAudiences")]
    public int MaxAudiences { get; init; } = 200;

    /// <summary>Where webhooks of audiences may lead.</summary>
    public WebhookOptions Webhooks { get; init; } = new();

    /// <summary>Age at which rules are mined again. Default 1 hour.</summary>
    [Range(typeof(TimeSpan), "00:00:01", "30.00:00:00")]
    public TimeSpan RuleInterval { get; init; } = TimeSpan.FromHours(1);

    /// <summary>Days of orders that rules are mined from, ending at the newest order. Default 365.</summary>
    [Range(1, 3_650)]
    public int RuleDays { get; init; } = 365;

    /// <summary>
    /// Share of all baskets that a set of products must be in. Without one, the default, it is as small as the limits
    /// on item sets and rules allow.
    /// </summary>
    [Range(0.00001, 1.0)]
    public double? MinimumSupport { get; init; }

    /// <summary>Baskets that a set of products must be in at least, whatever the share. Default 5.</summary>
    [Range(2, 100_000)]
    public int MinimumBaskets { get; init; } = 5;

    /// <summary>Confidence that a rule must have. Default 0.2.</summary>
    [Range(0.0, 1.0)]
    public double MinimumConfidence { get; init; } = 0.2;

    /// <summary>Products in a set, both sides of a rule together. Default 10.</summary>
    [Range(2, 10)]
    [FormerName("LongestItemSet")]
    public int MaxItemSetSize { get; init; } = 10;

    /// <summary>Item sets beyond which a set must be in more baskets: nothing runs away. Default 200,000.</summary>
    [Range(1_000, 10_000_000)]
    [FormerName("MostItemSets")]
    public int MaxItemSets { get; init; } = 200_000;
}
