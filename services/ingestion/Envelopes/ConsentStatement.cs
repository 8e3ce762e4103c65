using Ecom.Contracts.Customers;

namespace Ecom.Ingestion.Envelopes;

/// <summary>A grant or withdrawal whose time may be uncertain. Doubt is resolved in favour of withdrawals.</summary>
/// <param name="Consent">What is recorded.</param>
/// <param name="Bound">The earliest possible time of a grant, or the latest possible time of a withdrawal.</param>
internal sealed record ConsentStatement(Consent Consent, DateTimeOffset Bound)
{
    /// <summary>Adjusts the statement so that "the newest counts" gives the right result in every service.</summary>
    /// <param name="current">What counts so far for the customer and purpose; null if nothing does.</param>
    /// <returns>Null for a grant that would beat a withdrawal without certainly being later.</returns>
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
