using System.ComponentModel.DataAnnotations;
using Ecom.Hosting.Settings;
using Ecom.Profiling.Destinations;
using Ecom.Webhooks;
using Microsoft.Extensions.Options;

namespace Ecom.Profiling;

/// <summary>The <c>Profiling</c> settings, which are validated at startup.</summary>
internal sealed class ProfilingOptions
{
    public const string Section = "Profiling";

    /// <summary>The number of days of orders that rules are mined from, ending at the newest order.</summary>
    public const int RuleDays = 365;

    /// <summary>
    /// How often profiles are updated with visits. Heavy load adds up to 8 seconds. Orders and other changes are
    /// applied twice a second.
    /// </summary>
    [DurationRange("00:00:00", "01:00:00")]
    public TimeSpan VisitInterval { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>The minimum time between two passes over all customers after the shop's day changes.</summary>
    [DurationRange("00:00:01", "1.00:00:00")]
    public TimeSpan AgingInterval { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>
    /// How long the queues must stay empty after a start or a backlog before time moves customers into audiences.
    /// </summary>
    [DurationRange("00:00:00", "00:10:00")]
    public TimeSpan BacklogSettleTime { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>The maximum number of active audiences.</summary>
    [Range(1, 10_000)]
    public int MaxAudiences { get; init; } = 200;

    /// <summary>The addresses that webhooks and destinations may have.</summary>
    public WebhookOptions Webhooks { get; init; } = new();

    /// <summary>How connected tools are synced.</summary>
    [ValidateObjectMembers]
    public DestinationOptions Destinations { get; init; } = new();

    /// <summary>Rules are mined from at most this many of the newest orders, which limits memory.</summary>
    [Range(1, int.MaxValue)]
    public int MaxRuleOrders { get; init; } = 200_000;

    /// <summary>
    /// The share of baskets that must contain a set of products. The default is as low as the limits allow.
    /// </summary>
    [Range(0.00001, 1.0)]
    public double? MinimumSupport { get; init; }

    /// <summary>The minimum number of baskets that must contain an item set, regardless of the share.</summary>
    [Range(2, 100_000)]
    public int MinimumBaskets { get; init; } = 5;

    /// <summary>The minimum confidence of a rule.</summary>
    [Range(0.0, 1.0)]
    public double MinimumConfidence { get; init; } = 0.2;
}
