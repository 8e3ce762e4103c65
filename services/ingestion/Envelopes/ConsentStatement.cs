using Ecom.Contracts.Customers;

namespace Ecom.Ingestion.Envelopes;

/// <summary>A grant or withdrawal whose time may be uncertain. Doubt is resolved in favour of withdrawals.</summary>
/// <param name="Consent">The consent to record.</param>
/// <param name="Bound">The earliest possible time of a grant, or the latest possible time of a withdrawal.</param>
internal sealed record ConsentStatement(Consent Consent, DateTimeOffset Bound)
{
    /// <summary>
    /// Adjusts the statement so that the rule "the latest wins" gives the right result in every service.
    /// </summary>
    /// <param name="current">The statement in effect for the customer and purpose, or null if there is none.</param>
    /// <returns>Null for a grant that would override a withdrawal without being certainly later.</returns>
    public ConsentStatement? Reconcile(ConsentStatement? current) => (current?.Consent.Granted, Consent.Granted) switch
    {
        (false, true) when Replaces(current) && Bound <= current!.Consent.At => null,
        (true, false) when !Replaces(current) && Bound >= current!.Bound =>
            this with { Consent = Consent with { At = current.Consent.At } },
        _ => this,
    };

    /// <summary>Whether it is newer, or a withdrawal at the same instant.</summary>
    public bool Replaces(ConsentStatement? current) =>
        current is null || Consent.At > current.Consent.At || (Consent.At == current.Consent.At && !Consent.Granted);
}
