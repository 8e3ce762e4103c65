using System.ComponentModel.DataAnnotations;
using Ecom.Features;
using Ecom.Hosting.Settings;

namespace Ecom.Fraud.Rings;

/// <summary>
/// The <c>Fraud:Rings</c> settings, which control how customers are linked and when a ring counts as a campaign.
/// </summary>
internal sealed class RingOptions
{
    /// <summary>How long a payment links its customer to others with the same device or card.</summary>
    [DurationRange("01:00:00", "365.00:00:00")]
    public TimeSpan Window { get; init; } = TimeSpan.FromDays(30);

    /// <summary>
    /// How long a payment links customers with the same IP address, which changes hands sooner. It is capped at
    /// <c>Window</c>.
    /// </summary>
    [DurationRange("01:00:00", "365.00:00:00")]
    public TimeSpan AddressWindow { get; init; } = TimeSpan.FromDays(3);

    /// <summary>
    /// The maximum number of customers that one device links, such as a tablet in a store. 0 disables device links.
    /// </summary>
    [Range(0, 1_000)]
    public int MaxCustomersPerDevice { get; init; } = 50;

    /// <summary>The maximum number of customers that one card links. 0 disables card links.</summary>
    [Range(0, 1_000)]
    public int MaxCustomersPerCard { get; init; } = 50;

    /// <summary>
    /// The maximum number of customers that one IP address links, such as that of an office or mobile network. 0
    /// disables address links.
    /// </summary>
    [Range(0, 1_000)]
    public int MaxCustomersPerAddress { get; init; } = 20;

    /// <summary>The maximum size of a ring. Rings that would exceed it together stay separate.</summary>
    [Range(2, 1_000)]
    public int MaxCustomers { get; init; } = 200;

    /// <summary>The number of customers from which a ring's alerts merge into one.</summary>
    [Range(2, 1_000)]
    public int MinCampaignCustomers { get; init; } = 3;

    /// <summary>
    /// A payment attempted within this time of a campaign's latest payment joins its open alert (event time).
    /// </summary>
    public static TimeSpan CampaignWindow { get; } = TimeSpan.FromDays(1);

    /// <summary>Returns how long an entity of the given kind links customers.</summary>
    public TimeSpan GetWindow(EntityKind kind) => kind == EntityKind.Ip && AddressWindow < Window
        ? AddressWindow
        : Window;

    /// <summary>Returns the maximum number of customers that an entity of the given kind links.</summary>
    public int GetMaxCustomers(EntityKind kind) => kind switch
    {
        EntityKind.Device => MaxCustomersPerDevice,
        EntityKind.Card => MaxCustomersPerCard,
        EntityKind.Ip => MaxCustomersPerAddress,
        _ => 0,
    };
}
