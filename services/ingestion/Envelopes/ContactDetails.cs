namespace Ecom.Ingestion.Envelopes;

/// <summary>The contact details in an event. They are typed if they come from a checkout, not an account.</summary>
internal sealed record ContactDetails(string? Name, string? Email, string? Phone, string? Address, bool AreTyped)
{
    public override string ToString() => nameof(ContactDetails);
}
