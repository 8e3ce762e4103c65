namespace Ecom.Ingestion.Envelopes;

/// <summary>The contact details in an event. They are typed if they come from a checkout, not an account.</summary>
internal sealed record ContactDetails(string? Name, string? Email, string? Phone, string? Address, bool AreTyped)
{
    /// <summary>The shipping address, and the hash that payments to it have instead.</summary>
    public (string Hash, string Text)? Shipping { get; init; }

    public override string ToString() => nameof(ContactDetails);
}
