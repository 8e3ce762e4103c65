using System.Text.Json;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Orders;
using Ecom.Contracts.Payments;
using Ecom.Import.Customers;
using Ecom.Ingestion.Envelopes;
using Ecom.Ingestion.Vocabulary;
using Ecom.Shops;
using Ecom.Shops.Cleaning;
using Ecom.Shops.Privacy;

namespace Ecom.Ingestion.Events;

/// <summary>
/// Converts one event's JSON to a contract message or a rejection. It reads no clock and has no state.
/// </summary>
internal sealed class EventReader(
    EventVocabulary vocabulary, PersonalData personal, int maxEventBytes, int maxDepth, Shop? shop = null)
{
    private const string Unknown = "unknown";

    /// <param name="json">One well-formed JSON value.</param>
    /// <param name="receipt">The details of the request.</param>
    /// <param name="type">The event's type if the route determines it, or null to read it from the event.</param>
    public ReadEvent Read(ReadOnlyMemory<byte> json, Receipt receipt, string? type = null)
    {
        var eventId = Guid.CreateVersion7(receipt.ReceivedAt);
        if (json.Length > maxEventBytes)
        {
            return Unreadable(eventId, receipt, new Rejection(
                Reasons.EventTooLarge, "$", $"{json.Length} bytes, at most {maxEventBytes}"));
        }

        try
        {
            var options = new JsonDocumentOptions { MaxDepth = maxDepth };
            using var document = JsonDocument.Parse(receipt.Context?.MergeInto(json, options) ?? json, options);
            return document.RootElement.ValueKind == JsonValueKind.Object
                ? Read(document.RootElement, eventId, receipt, type)
                : Unreadable(eventId, receipt, new Rejection(Reasons.NotAnObject, "$"));
        }
        catch (JsonException)
        {
            // The caller has checked that the JSON is well-formed, so only the depth can be the cause.
            return Unreadable(eventId, receipt, new Rejection(
                Reasons.EventTooDeep, "$", $"at most {maxDepth} levels"));
        }
        catch (InvalidOperationException)
        {
            // A lone surrogate in a field name throws wherever names are compared.
            return Unreadable(eventId, receipt, new Rejection(Reasons.InvalidText, "$", "the name of a field"));
        }
    }

    private ReadEvent Read(JsonElement json, Guid eventId, Receipt receipt, string? type)
    {
        var errors = CreateErrors(receipt);
        var root = new Fields(json, "$", errors);
        var name = root.Text("event");
        type ??= root.Text("type") ?? (name is null ? null : "track");
        var entry = vocabulary.Find(root, type, name);
        var envelope = ReadEnvelope(root, eventId, receipt, type, isCustom: entry?.Kind == nameof(CustomEvent));
        if (entry is { NeedsUser: true } && envelope.CustomerId is null && envelope.AnonymousId is null)
        {
            errors.Reject(errors.FindIgnored("$.userId") ?? errors.FindIgnored("$.anonymousId")
                ?? new Rejection(Reasons.MissingUser, "$", "neither userId nor anonymousId"));
        }

        var defaultCurrency = MoneyReader.FindDefault(shop, envelope.Properties);
        var mapped = errors.Rejection is null ? entry?.Map(envelope) : null;
        if (receipt.IsPublic && mapped?.Message is not (null or Interaction or CustomEvent))
        {
            errors.Reject(new Rejection(Reasons.PublicKey, "$", "a public key can only send visitor events"));
        }

        var read = new ReadEvent
        {
            EventId = eventId,
            MessageId = envelope.MessageId.Length > CleanText.MaxIdLength ? eventId.ToString() : envelope.MessageId,
            Client = receipt.Client,
            ImportId = receipt.ImportId,
            Kind = mapped?.Kind ?? Name(type, name),
            CustomerId = Storable(envelope.CustomerId),
            Digest = envelope.Digest,
            AnonymousId = Storable(envelope.AnonymousId),
            Consents = envelope.CustomerId is { Length: <= CleanText.MaxIdLength } ? envelope.Consents : [],
            IsAlias = type == "alias",
            OccurredAt = envelope.OccurredAt,
            ReceivedAt = receipt.ReceivedAt,
            SentAt = receipt.SentAt,
            TraceParent = receipt.TraceParent,
            Backfill = envelope.Backfill,
            LineCount = mapped is { LineCount: > 0 } ? mapped.LineCount : CountLines(json, entry),
            RejectedLines = mapped?.RejectedLines ?? [],
        };

        var valid = errors is { Rejection: null } or { MissingRate: not null } && mapped?.Message is { } message
            ? WithBuyer(read, envelope, message) with
            {
                Message = message,
                FromOrder = mapped.FromOrder,
                Order = mapped.Order,
                Redact = read.IsAlias || mapped.Order.Content is not null ? RedactLater(json.Clone()) : null,
                DefaultCurrency = message is OrderPlaced or OrderRefunded ? defaultCurrency : null,
                BusinessId = mapped.BusinessId,
                PhoneHash = mapped.PhoneHash,
                Keys = mapped.Keys,
                IsOwnAccount = mapped.IsOwnAccount,
                IsUndated = mapped.IsUndated,
                Ignored = receipt.Ignored.Count == 0 ? errors.Ignored : [.. errors.Ignored, .. receipt.Ignored],
            }
            : null;
        return errors.Rejection is null && valid is not null ? valid : read with
        {
            Rejection = errors.Rejection,
            Payload = RedactLater(json)(),
            Waiting = valid is null ? null : WaitingEvent.ForRate(errors.MissingRate!, valid),
        };

        Func<string> RedactLater(JsonElement sent) => () =>
        {
            // The envelope's own document may have been disposed by now.
            var properties = new Fields(sent, "$", new EventErrors()).Object("properties");
            var payload = new Redaction(personal, (field, text) => entry?.Seal?.Invoke(properties, field, text))
                .Redact(sent, ("type", type), ("messageId", read.MessageId));
            return envelope.Digest is null ? payload : payload.Replace(envelope.Digest, envelope.CustomerId);
        };
    }

    private ReadEvent WithBuyer(ReadEvent read, Envelope envelope, object message)
    {
        var email = BuyerEmail.ReadKey(envelope, message, personal);
        var isCheckout = message is OrderPlaced or OrderCancelled or OrderRefunded or PaymentAttempted
            or CustomEvent { Name: "Order Updated" };
        var isMarked =
            envelope.Context.IsObject("checkout") && envelope.Context.Object("checkout").Flag("guest") is true;
        var isGuest = read.CustomerId is { } id && (isMarked || (isCheckout && DerivedIds.IsTyped(id)));
        var isGuestIdentify = BuyerEmail.IsGuestIdentify(message);
        if (isGuestIdentify && email is null && !envelope.Traits.IsMissing("consents"))
        {
            envelope.Traits.Lenient.Fail(
                Reasons.TraitNotKept, "consents", "count for audiences only with a server's userId or email");
        }

        return read with
        {
            Consents = isGuestIdentify && email is not null ? envelope.Consents : read.Consents,
            BuyerEmailHash = email?.ValueHash,
            BuyerIdHash = email?.IdHash,
            IsGuest = isGuest,
            Contact = shop?.Description.StoreContacts is true
                ? ContactFields.Read(envelope, message, personal)
                : null,
            Link = isGuest || message is CustomerIdentified ? null : read.CreateLink(envelope.Source),
        };
    }

    private static EventErrors CreateErrors(Receipt receipt)
    {
        var errors = new EventErrors();
        if (receipt.Context?.Error is { } unusable)
        {
            errors.Ignore(unusable);
        }

        return errors;
    }

    private Envelope ReadEnvelope(Fields root, Guid eventId, Receipt receipt, string? type, bool isCustom)
    {
        var envelope = Envelope.Read(root, eventId, receipt, personal, isCustom);
        if (ConsentReader.Read(envelope, personal, isIdentify: type is "identify" or "alias") is [_, ..] consents)
        {
            envelope = envelope with { Consents = consents };
        }

        if (type != "alias")
        {
            return envelope;
        }

        // The previous id now belongs to the customer, like a browser id.
        root.RequiredId("userId", Reasons.UserIdMissing);
        var before = root.RequiredId("previousId", Reasons.PreviousIdMissing);
        return envelope with { AnonymousId = before == envelope.CustomerId ? null : before };
    }

    private static ReadEvent Unreadable(Guid eventId, Receipt receipt, Rejection rejection) =>
        ReadEvent.Create(eventId, receipt.Client, Unknown, receipt.ReceivedAt) with { Rejection = rejection };

    private static int CountLines(JsonElement json, VocabularyEntry? entry) =>
        entry is { HasLines: true }
        && json.TryGetProperty("properties", out var properties) && properties.ValueKind == JsonValueKind.Object
        && properties.TryGetProperty("products", out var products) && products.ValueKind == JsonValueKind.Array
            ? products.GetArrayLength()
            : 0;

    private static string Name(string? type, string? name) =>
        CleanText.Truncate((type == "track" ? name : type) ?? Unknown, CleanText.MaxIdLength);

    private static string? Storable(string? id) => id is null ? null : CleanText.Truncate(id, CleanText.MaxIdLength);
}
