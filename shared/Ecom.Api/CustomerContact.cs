namespace Ecom.Api;

/// <summary>The contact details of a customer. Only ingestion stores them.</summary>
/// <param name="CustomerId">The id that was asked for.</param>
/// <param name="Name">The full name.</param>
/// <param name="Email">The e-mail address.</param>
/// <param name="Phone">The phone number.</param>
/// <param name="Address">The postal address on one line.</param>
/// <param name="Typed">The fields that come from a checkout, where someone else may have typed them.</param>
/// <param name="Error">Why some details cannot be read.</param>
public sealed record CustomerContact(
    string CustomerId,
    string? Name,
    string? Email,
    string? Phone,
    string? Address,
    IReadOnlyList<string> Typed,
    string? Error)
{
    /// <summary>
    /// The customer's shipping addresses, by the hash that a payment to each has. Null unless they were asked for.
    /// </summary>
    public IReadOnlyDictionary<string, string>? ShippingAddresses { get; init; }

    /// <summary>Leaves the details out, so that no log gets them.</summary>
    public override string ToString() => nameof(CustomerContact);
}
