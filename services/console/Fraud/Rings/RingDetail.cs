namespace Ecom.Console.Fraud.Rings;

/// <summary>Customers who share devices, cards or IP addresses.</summary>
public sealed record RingDetail(
    Ring Ring,
    DateTimeOffset LastAt,
    RingCustomer[] Customers,
    RingLink[] Devices,
    RingLink[] Cards,
    RingLink[] Addresses,
    RingAlert[] Alerts)
{
    /// <summary>Returns what more than one customer used. Cards and addresses are named by their hash.</summary>
    public SharedItem[] GetShared() =>
    [
        .. Devices.Select(link => new SharedItem("Device", link.Id, link))
            .Concat(Cards.Select(link => new SharedItem("Card", Shorten(link.Id), link)))
            .Concat(Addresses.Select(link => new SharedItem("IP address", Shorten(link.Id), link)))
            .Where(item => item.Link.CustomerIds.Length > 1),
    ];

    private static string Shorten(string hash) => $"#{hash[..Math.Min(6, hash.Length)]}";
}

public sealed record Ring(
    Guid RingId, int Customers, DateTimeOffset FormedAt, DateTimeOffset GrownAt, long Frauds, long FraudAmount);

public sealed record RingCustomer(string CustomerId, DateTimeOffset LastAt, DateTimeOffset JoinedAt);

public sealed record RingLink(string Id, string[] CustomerIds, DateTimeOffset LastAt);

public sealed record RingAlert(Guid? CaseId);

public sealed record SharedItem(string Kind, string Name, RingLink Link);
