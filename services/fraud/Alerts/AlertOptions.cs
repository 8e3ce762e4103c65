using System.ComponentModel.DataAnnotations;
using Ecom.Features;
using Ecom.Hosting.Settings;

namespace Ecom.Fraud.Alerts;

/// <summary>
/// The <c>Fraud:Alerts</c> settings, which control how payments are grouped into alerts and their severity.
/// </summary>
internal sealed class AlertOptions
{
    /// <summary>
    /// Payments with the same entity and leading reason join an alert if they were attempted within this time of its
    /// first payment (event time).
    /// </summary>
    [DurationRange("00:00:01", "7.00:00:00")]
    public TimeSpan DedupWindow { get; init; } = TimeSpan.FromMinutes(30);

    /// <summary>
    /// For each reason, the kind of entity that its alerts are grouped by. Without an entry, the start of the reason's
    /// code decides, such as <c>device_</c>, and otherwise it is the customer.
    /// </summary>
    public Dictionary<string, EntityKind> Entities { get; init; } =
        new(StringComparer.Ordinal)
        {
            ["card_testing"] = EntityKind.Device,
            ["network_card_testing"] = EntityKind.IpNetwork,
            ["shop_card_testing"] = EntityKind.Shop,
            ["address_cards_7d"] = EntityKind.Address,
            ["address_known_fraud"] = EntityKind.Address,
        };

    /// <summary>
    /// Once one reason has flagged this many unrelated payments in that window, and that is unusual, they share one
    /// case.
    /// </summary>
    [Range(2, 1_000_000)]
    public int SurgeAlerts { get; init; } = 20;

    /// <summary>
    /// The amount at risk from which an alert is one step more severe. The default is about 1,000 euros.
    /// </summary>
    [Range(1, long.MaxValue)]
    public long? LargeAmount { get; init; }

    /// <summary>The maximum number of open alert streams on each replica.</summary>
    [Range(1, 10_000)]
    public int MaxStreams { get; init; } = 50;
}
