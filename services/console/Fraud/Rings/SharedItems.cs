using Ecom.Api.Fraud;

namespace Ecom.Console.Fraud.Rings;

/// <summary>Finds what the customers of a ring share.</summary>
internal static class SharedItems
{
    extension(RingDetail ring)
    {
        /// <summary>Returns what more than one customer used. Cards and addresses are named by their hash.</summary>
        public SharedItem[] GetShared() =>
        [
            .. ring.Devices.Select(link => new SharedItem("Device", link.Id, link))
                .Concat(ring.Cards.Select(link => new SharedItem("Card", Shorten(link.Id), link)))
                .Concat(ring.Addresses.Select(link => new SharedItem("IP address", Shorten(link.Id), link)))
                .Where(item => item.Link.CustomerIds.Count > 1),
        ];
    }

    private static string Shorten(string hash) => $"#{hash[..Math.Min(6, hash.Length)]}";
}

internal sealed record SharedItem(string Kind, string Name, RingLink Link);
