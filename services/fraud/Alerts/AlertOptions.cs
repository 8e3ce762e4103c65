using System.ComponentModel.DataAnnotations;
using Ecom.Features;

namespace Ecom.Fraud.Alerts;

/// <summary>
/// The <c>Fraud:Alerts</c> settings, which control how payments are grouped into alerts and their severity.
/// </summary>
internal sealed class AlertOptions
{
    /// <summary>
    /// Payments with the same entity and leading reason join an alert if they were attempted within this time of its
    /// first payment (event time). The default is 30 minutes.
    /// </summary>
    [Range(typeof(TimeSpan), "00:00:01", "7.00:00:00")]
    public TimeSpan DedupWindow { get; init; } = TimeSpan.FromMinutes(30);

    /// <summary>
    /// The entity for each reason code that does not start with an entity name (as "device_ring" does). All other
    /// reasons refer to the customer.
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
    /// The number of unrelated flagged payments with one reason within <see cref="DedupWindow"/> after which
    /// further payments with that reason share one alert and case. The default is 20.
    /// </summary>
    [Range(2, 1_000_000)]
    public int SurgeAlerts { get; init; } = 20;

    /// <summary>The minimum score at which a review alert has medium severity. The default is 0.7.</summary>
    [Range(0.0, 1.0)]
    public double MediumScore { get; init; } = 0.7;

    /// <summary>The number of payments that raises an alert's severity by one level. The default is 10.</summary>
    [Range(2, 1_000_000)]
    public int ManyOccurrences { get; init; } = 10;

    /// <summary>
    /// The amount at risk, in minor units of the base currency, that raises the severity by one level. The default is
    /// the equivalent of about 1,000 euros.
    /// </summary>
    [Range(1, long.MaxValue)]
    public long? LargeAmount { get; init; }

    /// <summary>The maximum number of concurrent event streams per replica. The default is 50.</summary>
    [Range(1, 10_000)]
    public int MaxStreams { get; init; } = 50;
}
