using System.Text.Json;
using Ecom.Contracts.Customers;
using Ecom.Ingestion.Cleaning;
using Ecom.Ingestion.Envelopes;
using Ecom.ServiceDefaults.Cleaning;

namespace Ecom.Ingestion.Vocabulary;

/// <summary>
/// What a customer allows, by purpose. It decides whom the shop may write to, so an entry of <c>consents</c> without a
/// readable true or false counts as withdrawn. The verdict names everything that could not be read; no event is lost
/// by it.
/// </summary>
internal static class ConsentReader
{
    private const int Most = 50;

    public static IReadOnlyList<Consent> Read(Envelope envelope)
    {
        if (!envelope.Context.Lacks("consent"))
        {
            envelope.Context.Fail(Reasons.TraitNotKept, "consent", "only the trait consents is kept");
        }

        var consents = OfTraits(envelope);
        return envelope.Root.Lacks("consent") ? consents : [.. consents, .. OfGoogle(envelope)];
    }

    // Google has a third value, CONSENT_UNSPECIFIED: what is not DENIED withdraws nothing.
    private static List<Consent> OfGoogle(Envelope envelope)
    {
        var stated = envelope.Root.Describing.Object("consent");
        var purposes = stated.Names().ToArray();
        if (purposes.Length > Most)
        {
            envelope.Root.Describing.Fail(Reasons.OutOfRange, "consent", $"{purposes.Length} consents, at most {Most}");
            return [];
        }

        var consents = new List<Consent>();
        foreach (var name in purposes)
        {
            var said = Fields.TextIn(stated.Value(name))?.ToUpperInvariant();
            if (CleanText.Clean(name) is not { Length: > 0 and <= CleanText.LongestId } purpose)
            {
                envelope.Root.Describing.Fail(
                    Reasons.PurposeMissing, "consent", $"a purpose has 1 to {CleanText.LongestId} characters");
            }
            else if (said is "GRANTED" or "DENIED")
            {
                consents.Add(new Consent
                {
                    Purpose = purpose.ToLowerInvariant(),
                    Granted = said == "GRANTED",
                    At = envelope.OccurredAt,
                });
            }
            else
            {
                stated.Fail(Reasons.ValueUnknown, name, "GRANTED or DENIED; the consent stays as it was");
            }
        }

        return consents;
    }

    private static IReadOnlyList<Consent> OfTraits(Envelope envelope)
    {
        var traits = envelope.Traits.Describing;
        if (traits.Array("consents") is not { } stated)
        {
            return [];
        }

        if (stated.GetArrayLength() > Most)
        {
            traits.Fail(Reasons.OutOfRange, "consents", $"{stated.GetArrayLength()} consents, at most {Most}");
            return [];
        }

        return [.. stated.EnumerateArray()
            .Select((item, i) => Read(item, $"{traits.Path}.consents[{i}]", envelope)).OfType<Consent>()];
    }

    private static Consent? Read(JsonElement item, string path, Envelope envelope)
    {
        var fault = envelope.Traits.Fault;
        if (item.ValueKind != JsonValueKind.Object)
        {
            fault.LeaveOut(new Rejection(Reasons.NotAnObject, path, """as {"purpose":"marketing","granted":true}"""));
            return null;
        }

        var fields = new Fields(item, path, fault, describes: true);
        var purpose = fields.ShortText("purpose");
        if (purpose is null)
        {
            fields.Fail(Reasons.PurposeMissing, "purpose");
            return null;
        }

        var granted = fields.Flag("granted");
        if (granted is null)
        {
            fields.Fail(Reasons.GrantedMissing, "granted", "true, or false if it was withdrawn");
        }

        return new Consent
        {
            Purpose = purpose.ToLowerInvariant(),
            Granted = granted ?? false,
            At = ReadTime(fields, envelope),
        };
    }

    // A time ahead of now would win over what the customer says next.
    private static DateTimeOffset ReadTime(Fields fields, Envelope envelope)
    {
        if (fields.Time("at") is not { } stated)
        {
            return envelope.OccurredAt;
        }

        var receivedAt = envelope.Receipt.ReceivedAt;
        var (at, reason) = EventClock.Resolve(stated, envelope.SentAt, receivedAt, envelope.Backfill);
        if (reason is not null)
        {
            fields.Fail(reason, "at");
        }

        return at < receivedAt ? at : EventClock.ToMicrosecond(receivedAt);
    }
}
