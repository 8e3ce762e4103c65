using System.Text.Json.Serialization;
using Ecom.Contracts.Customers;
using Ecom.Import.Customers;

namespace Ecom.Ingestion.Envelopes;

/// <summary>A grant or withdrawal whose time may be uncertain. Doubt is resolved in favour of withdrawals.</summary>
/// <param name="Consent">The consent to record.</param>
/// <param name="Bound">The earliest possible time of a grant, or the latest possible time of a withdrawal.</param>
internal sealed record ConsentStatement(Consent Consent, DateTimeOffset Bound)
{
    /// <summary>
    /// Whether a system only says that it has no confirmed subscription. That ends its own grant and one without a
    /// source, but is no decision of the person.
    /// </summary>
    [JsonIgnore]
    public bool IsUnconfirmed => Consent is { Granted: false, Source: { } source }
        && source.EndsWith(PersonFacts.NotSubscribed, StringComparison.Ordinal);

    /// <summary>
    /// Adjusts the statement so that the rule "the latest wins" gives the right result in every service.
    /// </summary>
    /// <param name="current">The statement in effect for the customer and purpose, or null if there is none.</param>
    /// <returns>Null for a grant that would override a withdrawal without being certainly later.</returns>
    public ConsentStatement? Reconcile(ConsentStatement? current) => (current?.Consent.Granted, Consent.Granted) switch
    {
        (true, false) when IsUnconfirmed => Concerns(current!) ? this : null,
        _ when IsUnconfirmed && Bound == DateTimeOffset.UnixEpoch => null,
        (false, false) when IsUnconfirmed && !current!.IsUnconfirmed => null,
        (false, _) when current!.IsUnconfirmed && !IsUnconfirmed && !Replaces(current) =>
            Consent.Granted && current.Concerns(this)
                ? null
                : this with { Consent = Consent with { At = current.Consent.At.AddMilliseconds(1) } },
        (false, true) when Replaces(current) && Bound <= current!.Consent.At => null,
        (true, false) when !Replaces(current) && Bound >= current!.Bound =>
            this with { Consent = Consent with { At = current.Consent.At } },
        _ => this,
    };

    /// <summary>Whether it is newer, or a withdrawal at the same instant.</summary>
    public bool Replaces(ConsentStatement? current) =>
        current is null || Consent.At > current.Consent.At || (Consent.At == current.Consent.At && !Consent.Granted);

    private bool Concerns(ConsentStatement grant) =>
        grant.Consent.Source is not { } source || Consent.Source == source + PersonFacts.NotSubscribed;
}
