using Ecom.Cli.Simulator;

namespace Ecom.Lab.Simulations.Situations;

/// <summary>A payer's account, device, card and addresses.</summary>
internal sealed record Shopper
{
    private static readonly string[] _domains =
        ["gmail.com", "gmail.com", "gmail.com", "outlook.com", "outlook.com", "icloud.com", "btinternet.com"];

    private static readonly string[] _towns = ["London", "Leeds", "Bristol", "Glasgow", "Cardiff", "York"];

    /// <summary>The account; null for a guest.</summary>
    public required string? CustomerId { get; init; }

    public required string Email { get; init; }

    public required string Phone { get; init; }

    public required string DeviceId { get; init; }

    public required (string Prefix, string Country) Network { get; init; }

    public required string Host { get; init; }

    public required string Card { get; init; }

    public required (CardRange Range, string Country) Issuer { get; init; }

    public required (string Address, string Country) Billing { get; init; }

    public required (string Address, string Country) Shipping { get; init; }

    /// <summary>Creates a person who shares at most a card range and a mobile network with others.</summary>
    public static Shopper Create(RandomStream random, string country, bool isPrepaid = false)
    {
        string Letters(int count) => new([.. Enumerable.Range(0, count).Select(_ => (char)random.Int('a', 'z' + 1))]);

        var home = $"{random.Int(1, 200)} {Letters(7)} {(random.Chance(0.5) ? "Street" : "Road")}, "
            + $"{random.Pick(_towns)} "
            + $"{Letters(2)}{random.Int(1, 30)} {random.Int(1, 10)}{Letters(2)}".ToUpperInvariant();
        var isMobile = country == "GB" && random.Chance(0.25);
        return new Shopper
        {
            CustomerId = $"c-{random.Hex(12)}",
            Email = $"{Letters(12)}@{random.Pick(_domains)}",
            Phone = $"+447{random.Int(100_000_000, 1_000_000_000)}",
            DeviceId = $"d-{random.Hex(12)}",

            // Both prefixes are reserved for documentation.
            Network = (isMobile ? $"2001:db8:{random.Int(1, 13)}" : $"3fff:{random.Hex(3)}:{random.Hex(4)}", country),
            Host = random.Hex(isMobile ? 1 : 4),
            Card = $"card-{random.Hex(14)}",
            Issuer = (CardRange.Draw(random, country, isPrepaid), country),
            Billing = (home, country),
            Shipping = (home, country),
        };
    }

    /// <summary>Returns this payer with some details of another.</summary>
    public Shopper Take(Details details, Shopper other)
    {
        Shopper From(Details detail) => details.HasFlag(detail) ? other : this;

        return new Shopper
        {
            CustomerId = From(Details.Account).CustomerId,
            Email = From(Details.Mailbox).Email,
            Phone = From(Details.Phone).Phone,
            DeviceId = From(Details.DeviceId).DeviceId,
            Network = From(Details.Network).Network,
            Host = From(Details.Host).Host,
            Card = From(Details.CardNumber).Card,
            Issuer = From(Details.Bin).Issuer,
            Billing = From(Details.Billing).Billing,
            Shipping = From(Details.Shipping).Shipping,
        };
    }

    /// <summary>Writes the mailbox, phone number and shipping address in another way that still arrives.</summary>
    public Shopper Respell(RandomStream random)
    {
        var (at, address) = (Email.IndexOf('@', StringComparison.Ordinal), Shipping.Address);
        string[] addresses =
        [
            address.ToUpperInvariant(),
            address.Replace("Street", "St", StringComparison.Ordinal).Replace("Road", "Rd.", StringComparison.Ordinal),
            address.Remove(address.Length - 4, 1).Replace(",", "", StringComparison.Ordinal),
            $"No. {address}",
            $"Flat {random.Int(1, 9)}, {address}",
        ];
        return this with
        {
            Email = Email.EndsWith("@gmail.com", StringComparison.Ordinal) && random.Chance(0.5)
                ? Email.Insert(random.Int(1, at), ".")
                : Email.Insert(at, $"+{random.Hex(3)}"),
            Phone = $"{random.Pick<string>(["+44 ", "0044 ", "0", "+44 (0)"])}{Phone[3..7]} {Phone[7..]}",
            Shipping = (random.Pick(addresses), Shipping.Country),
        };
    }
}
