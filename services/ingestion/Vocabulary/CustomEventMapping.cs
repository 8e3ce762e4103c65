using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Customers;
using Ecom.Ingestion.Envelopes;
using Ecom.ServiceDefaults.Privacy;

namespace Ecom.Ingestion.Vocabulary;

/// <summary>Events of the shop's own, and those that have no equal here → <see cref="CustomEvent"/>.</summary>
internal sealed class CustomEventMapping(PersonalData personal)
{
    private static readonly string[] _ofCustomers = ["phone", "createdAt", "created_at"];

    private readonly PlainProperties _reader = new(personal);

    public Mapped Tracked(Envelope envelope, string name) =>
        Map(envelope, PersonalValues.Masked(name, personal), _reader.Read(envelope.Properties));

    /// <summary>Who joined what: a company, a team.</summary>
    public Mapped Grouped(Envelope envelope)
    {
        var properties = _reader.Read(envelope.Root.Describing.Object("traits"));
        if (envelope.Root.Id("groupId") is { } group)
        {
            properties["group_id"] = group;
        }

        return Map(envelope, "group", properties);
    }

    /// <summary>What somebody without a customer id says of themselves, as in the form of a newsletter.</summary>
    public static Mapped Introduced(Envelope envelope, CustomerIdentified said)
    {
        foreach (var name in envelope.Traits.Names().Where(_ofCustomers.Contains))
        {
            envelope.Traits.Describing.Fail(Reasons.TraitNotKept, name, "kept only of a customer with a userId");
        }

        (string Name, string? Value)[] known =
        [
            ("email", said.EmailHash), ("email_domain", said.EmailDomain), ("country", said.Country),
            ("region", said.Region), ("city", said.City), ("gender", said.Gender),
            ("birth_year", said.BirthYear?.ToString(System.Globalization.CultureInfo.InvariantCulture)),
            .. said.Consents.Take(ConsentReader.MaxConsents)
                .Select(one => ($"consent_{one.Purpose}", (string?)(one.Granted ? "true" : "false"))),
            .. said.Traits.Select(trait => (trait.Key, (string?)trait.Value)),
        ];
        var properties = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var (name, value) in known.Where(one => one.Value is not null))
        {
            properties[name] = value!;
        }

        return Map(envelope, "identify", properties);
    }

    private static Mapped Map(Envelope envelope, string name, Dictionary<string, string> properties) =>
        new(nameof(CustomEvent), new CustomEvent
        {
            EventId = envelope.EventId,
            Name = name,
            CustomerId = envelope.CustomerId,
            AnonymousId = envelope.AnonymousId,
            ProductId = envelope.Properties.Describing.Id("product_id") ?? envelope.Properties.Describing.Id("sku"),
            Properties = properties,
            Source = envelope.Source,
            OccurredAt = envelope.OccurredAt,
            ReceivedAt = envelope.Receipt.ReceivedAt,
            Backfill = envelope.Backfill,
            PartitionKey = envelope.PartitionKey(),
            TraceParent = envelope.Receipt.TraceParent,
        });
}
