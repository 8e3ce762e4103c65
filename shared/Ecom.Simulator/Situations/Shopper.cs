namespace Ecom.Simulator.Situations;

/// <summary>A payer's account, device, card and addresses.</summary>
public sealed record Shopper
{
    /// <summary>Account; null for a guest.</summary>
    public string? CustomerId { get; init; }

    /// <summary>E-mail address.</summary>
    public required string Email { get; init; }

    /// <summary>Device, as the storefront names it.</summary>
    public required string DeviceId { get; init; }

    /// <summary>IP address.</summary>
    public required string Ip { get; init; }

    /// <summary>ISO 3166 country of the IP address.</summary>
    public required string IpCountry { get; init; }

    /// <summary>The card.</summary>
    public required string Card { get; init; }

    /// <summary>ISO 3166 country of its issuer.</summary>
    public required string CardCountry { get; init; }

    /// <summary>The ISO 3166 billing country.</summary>
    public required string BillingCountry { get; init; }

    /// <summary>The billing address.</summary>
    public required string BillingAddress { get; init; }

    /// <summary>The ISO 3166 shipping country.</summary>
    public required string ShippingCountry { get; init; }

    /// <summary>The shipping address.</summary>
    public required string ShippingAddress { get; init; }
}
