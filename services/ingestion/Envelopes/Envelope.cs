using Ecom.Contracts;
using Ecom.Ingestion.Cleaning;
using Ecom.ServiceDefaults.Privacy;

namespace Ecom.Ingestion.Envelopes;

/// <summary>What every event states about itself, read and cleaned; the vocabulary maps the rest.</summary>
internal sealed record Envelope
{
    public required Guid EventId { get; init; }

    public required string MessageId { get; init; }

    public required Receipt Receipt { get; init; }

    /// <summary>Event time, UTC; the time of receipt while the stated one is faulty.</summary>
    public required DateTimeOffset OccurredAt { get; init; }

    /// <summary>When the sender says that it sent it; null if not stated.</summary>
    public DateTimeOffset? SentAt { get; init; }

    public string? CustomerId { get; init; }

    public string? AnonymousId { get; init; }

    public bool Backfill { get; init; }

    public required Source Source { get; init; }

    /// <summary>The event as a whole.</summary>
    public required Fields Root { get; init; }

    public required Fields Properties { get; init; }

    public required Fields Traits { get; init; }

    public required Fields Context { get; init; }

    public IReadOnlyList<ConsentStatement> Consents { get; init; } = [];

    /// <summary>Customer id, else anonymous id, else what the contract names.</summary>
    public string PartitionKey(string? otherwise = null) => CustomerId ?? AnonymousId ?? otherwise ?? MessageId;

    public static Envelope Read(Fields root, Guid eventId, Receipt receipt, PersonalData personal, bool isCustom)
    {
        var context = root.Object("context");
        var properties = root.Object("properties");
        var backfill = context.Flag("backfill") ?? false;
        var anonymousId = root.Person("anonymousId");
        return new Envelope
        {
            EventId = eventId,
            MessageId = root.Id("messageId") ?? eventId.ToString(),
            Receipt = receipt,
            OccurredAt = ReadTime(root, receipt, backfill),
            SentAt = root.Time("sentAt") ?? receipt.SentAt,
            CustomerId = receipt.IsPublic
                ? Unproven(root)
                : root.Person("userId", isNamedTwice: anonymousId is not null),
            AnonymousId = anonymousId ?? (root.Lacks("userId") ? receipt.AnonymousId : null),
            Backfill = backfill,
            Source = ReadSource(context.Describing, properties.Describing, personal, isCustom),
            Root = root,
            Properties = properties,
            Traits = root.Lacks("traits") ? context.Object("traits") : root.Object("traits"),
            Context = context.Describing,
        };
    }

    // Whoever reads the key in a page could claim to be any customer, and would see and spoil what is kept of them.
    private static string? Unproven(Fields root)
    {
        if (!root.Lacks("userId"))
        {
            root.Describing.Fail(Reasons.PublicKey, "userId", "a public key cannot name a customer");
        }

        return null;
    }

    // The one place that knows which of an event's times is meant: see "Time" in docs/reference/events.md.
    private static DateTimeOffset ReadTime(Fields root, Receipt receipt, bool backfill)
    {
        var original = root.Time("originalTimestamp");
        var timestamp = root.Time("timestamp");

        // An earlier receiver has already corrected `timestamp`, by the clock that `sentAt` was meant for.
        var isCorrected = timestamp is not null
            && (!root.Lacks("receivedAt") || (original is not null && original != timestamp));
        var sentAt = isCorrected ? null : root.Time("sentAt") ?? receipt.SentAt;
        var (at, fault) = EventClock.Resolve(
            isCorrected ? timestamp : original ?? timestamp, sentAt, receipt.ReceivedAt, backfill);
        if (fault is null)
        {
            return at;
        }

        root.Fail(fault, isCorrected || original is null ? "timestamp" : "originalTimestamp");
        return receipt.ReceivedAt;
    }

    private static Source ReadSource(Fields context, Fields properties, PersonalData personal, bool isCustom)
    {
        // In a custom event, "url" may be a link that was shared and "referrer" a friend.
        var (campaign, referrerHost) = Attribution.Read(context, isCustom ? null : properties, personal);
        var ip = context.Known("ip", personal.Ip(context.Text("ip")), Reasons.IpInvalid);
        var device = context.Object("device");
        return new Source
        {
            SessionId = context.Id("sessionId") ?? properties.Id("session_id"),
            DeviceId = device.Id("id"),
            IpHash = ip?.Hash,
            IpNetworkHash = ip?.Derived,
            IpCountry = context.Country("country"),
            DeviceKind = device.Known("category", Devices.Named(device.Text("category")), Reasons.ValueUnknown)
                ?? Devices.KindOf(context.Text("userAgent")),
            Campaign = campaign,
            ReferrerHost = referrerHost,
            IsBot = Robots.IsRobot(context.Text("userAgent")),
        };
    }
}
