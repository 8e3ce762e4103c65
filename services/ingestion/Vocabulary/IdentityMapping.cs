using Ecom.Contracts.Customers;
using Ecom.Ingestion.Envelopes;
using Ecom.ServiceDefaults.Privacy;

namespace Ecom.Ingestion.Vocabulary;

/// <summary>Who a customer is: identify events, and links that other events show.</summary>
internal sealed class IdentityMapping(PersonalData personal, TraitReader reader)
{
    public Mapped Identified(Envelope envelope)
    {
        // Whoever has no customer id yet may say something, and a page speaks for its browser alone; a customer who has
        // lost theirs is somebody else.
        var fault = envelope.Traits.Fault;
        if (envelope.CustomerId is null && !envelope.Receipt.IsPublic && fault.WhyWithout("$.userId") is { } lost)
        {
            fault.Set(lost);
            return new Mapped(nameof(CustomerIdentified), null);
        }

        var traits = envelope.Traits.Describing;
        var email = traits.Known("email", personal.Email(traits.Text("email")), Reasons.EmailInvalid);
        var address = Address(traits);
        var (region, city) = TraitReader.Place(traits, address);
        var identified = new CustomerIdentified
        {
            EventId = envelope.EventId,
            CustomerId = envelope.CustomerId ?? "",
            AnonymousId = envelope.AnonymousId,
            Country = traits.Lacks("country") ? address?.Country("country") : traits.Country("country"),
            Region = region,
            City = city,
            BirthYear = TraitReader.BirthYear(traits, envelope.Receipt.ReceivedAt),
            Gender = TraitReader.Gender(traits),
            Consents = envelope.Consents is [] ? [] : [.. envelope.Consents.Select(statement => statement.Consent)],
            Traits = reader.Own(traits, address),
            EmailHash = email?.Hash,
            EmailDomain = email?.Derived,
            RegisteredAt = traits.Time(traits.Lacks("createdAt") ? "created_at" : "createdAt"),
            Source = envelope.Source,
            IdentifiedAt = envelope.OccurredAt,
            ReceivedAt = envelope.Receipt.ReceivedAt,
            Backfill = envelope.Backfill,
            PartitionKey = envelope.PartitionKey(),
            TraceParent = envelope.Receipt.TraceParent,
        };
        return envelope.CustomerId is null
            ? CustomEventMapping.Introduced(envelope, identified)
            : new Mapped(nameof(CustomerIdentified), identified)
            {
                PhoneHash = personal.Opaque(PersonalKind.Phone, traits.Text("phone"))?.Hash,
            };
    }

    /// <summary>The link that an event shows by naming both ids; null if it names one.</summary>
    public static CustomerIdentified? Link(Envelope envelope) =>
        envelope is not { CustomerId: { } customerId, AnonymousId: { } anonymousId }
            ? null
            : new CustomerIdentified
            {
                EventId = Guid.CreateVersion7(envelope.Receipt.ReceivedAt),
                CustomerId = customerId,
                AnonymousId = anonymousId,
                Source = envelope.Source,
                IdentifiedAt = envelope.OccurredAt,
                ReceivedAt = envelope.Receipt.ReceivedAt,
                Backfill = envelope.Backfill,
                PartitionKey = customerId,
                TraceParent = envelope.Receipt.TraceParent,
            };

    // Segment's address is an object; shops also send one line of text, which says no country.
    private static Fields? Address(Fields traits) => traits.IsObject("address") ? traits.Object("address") : null;
}
