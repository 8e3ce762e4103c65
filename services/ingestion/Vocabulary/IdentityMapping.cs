using Ecom.Contracts.Customers;
using Ecom.Import.Customers;
using Ecom.Ingestion.Envelopes;
using Ecom.Shops;
using Ecom.Shops.Privacy;

namespace Ecom.Ingestion.Vocabulary;

/// <summary>Maps identify events, and the links between browsers and customers that other events reveal.</summary>
internal sealed class IdentityMapping(PersonalData personal, TraitReader reader, Shop? shop)
{
    public Mapped Identified(Envelope envelope)
    {
        // An identify event without a customer id is allowed, and a public key only describes its browser. But if a
        // server sent an invalid customer id, the event is rejected.
        var errors = envelope.Traits.Errors;
        if (envelope.CustomerId is null && !envelope.Receipt.IsPublic
            && errors.FindIgnored("$.userId") is { } invalidId)
        {
            errors.Reject(invalidId);
            return new Mapped(nameof(CustomerIdentified), null);
        }

        var traits = envelope.Traits.Lenient;
        var email = traits.Known("email", personal.Email(traits.Text("email")), Reasons.EmailInvalid);
        var address = Address(traits);
        var (region, city) = TraitReader.Place(traits, address);
        var identified = new CustomerIdentified
        {
            EventId = envelope.EventId,
            CustomerId = envelope.CustomerId ?? "",
            AnonymousId = envelope.AnonymousId,
            Country = traits.IsMissing("country") ? address?.Country("country") : traits.Country("country"),
            Region = region,
            City = city,
            BirthYear = TraitReader.BirthYear(traits, envelope.Receipt.ReceivedAt),
            Birthday = reader.Birthday(traits, envelope.Receipt.ReceivedAt),
            Gender = TraitReader.Gender(traits),
            Consents = envelope.Consents is [] ? [] : [.. envelope.Consents.Select(statement => statement.Consent)],
            Traits = reader.Custom(traits, address),
            EmailHash = email?.Hash,
            EmailDomain = email?.Derived,
            RegisteredAt = traits.Time(traits.IsMissing("createdAt") ? "created_at" : "createdAt"),
            Source = envelope.Source,
            IdentifiedAt = envelope.OccurredAt,
            ReceivedAt = envelope.Receipt.ReceivedAt,
            Backfill = envelope.Backfill,
            PartitionKey = envelope.PartitionKey(),
            TraceParent = envelope.Receipt.TraceParent,
        };
        var (phone, paymentId) = (traits.Text("phone"), traits.Text("payment_customer_id"));
        return envelope.CustomerId is null
            ? CustomEventMapping.AnonymousIdentified(envelope, identified)
            : new Mapped(nameof(CustomerIdentified), identified)
            {
                PhoneHash = personal.Opaque(PersonalKind.Phone, phone)?.Hash,
                Keys = [.. CustomerKey.From(personal, traits.Text("email"), phone, paymentId)
                    .Union(CustomerKey.FromSpellings(personal, phone, shop?.Description.Country))],
                IsOwnAccount = DerivedIds.IsOwnAccount(envelope.CustomerId, paymentId, envelope.Backfill),
                IsUndated = envelope.Backfill && envelope.Context.Lenient.Object("import").Flag("undated") == true,
            };
    }

    // Segment's address is an object. Shops also send a single line of text, from which no country is read.
    private static Fields? Address(Fields traits) => traits.IsObject("address") ? traits.Object("address") : null;
}
