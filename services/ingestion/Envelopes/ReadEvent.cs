using System.Text.Json.Serialization;
using Ecom.Contracts;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Orders;
using Ecom.Storage.Audit;

namespace Ecom.Ingestion.Envelopes;

/// <summary>The result of reading an event: either a contract message or a rejection.</summary>
/// <remarks>A <see cref="WaitingEvent"/> stores it as JSON, so its properties keep their names.</remarks>
internal sealed record ReadEvent
{
    /// <summary>Starts the <see cref="Client"/> of a connector's events.</summary>
    public const string ConnectorPrefix = "connector-";

    /// <summary>The id assigned by ingestion.</summary>
    public required Guid EventId { get; init; }

    /// <summary>
    /// The sender's message id, or the event id if none was sent. Together with the client, it is the deduplication
    /// key.
    /// </summary>
    public required string MessageId { get; init; }

    /// <summary>
    /// The message id to deduplicate by. The versions of an order or refund may share a message id, and an order's
    /// history decides what other content under its id means.
    /// </summary>
    /// <remarks>A customer who was imported before birthdays were stored can be imported once more.</remarks>
    public string MessageKey => Message is OrderPlaced ? $"{MessageId}\n{Order.UpdatedAt?.UtcTicks}\n{Order.Content}"
        : Order.UpdatedAt is { } at ? $"{MessageId}\n{at.UtcTicks}"
        : Message is OrderRefunded refund && (Order.IsCumulative || Order.IsImported(refund, "refund"))
            ? $"{MessageId}\n{refund.Total.Amount}"
        : Message is CustomerIdentified { Backfill: true, Birthday: not null } ? $"{MessageId}\nbirthday"
        : MessageId;

    /// <summary>The key's client.</summary>
    public required string Client { get; init; }

    /// <summary>
    /// The interaction kind or the contract's name. For a rejected event, it is the event name as sent.
    /// </summary>
    public required string Kind { get; init; }

    /// <summary>
    /// The contract message (an <c>Interaction</c> for behaviour), or null if the event was rejected.
    /// </summary>
    public object? Message { get; init; }

    /// <summary>Why the event was rejected, or null if it was not.</summary>
    public Rejection? Rejection { get; init; }

    public string? CustomerId { get; init; }

    /// <summary>The digest by which the sender named the customer, or null. It must never be stored.</summary>
    [JsonIgnore]
    public string? Digest { get; init; }

    /// <summary>The message id to store and show.</summary>
    [JsonIgnore]
    public string ShownMessageId => Digest is null ? MessageId : MessageId.Replace(Digest, Redaction.Mask);

    public string? AnonymousId { get; init; }

    /// <summary>Whether the event assigns the earlier activity of <see cref="AnonymousId"/> to the customer.</summary>
    public bool IsAlias { get; init; }

    public required DateTimeOffset OccurredAt { get; init; }

    public required DateTimeOffset ReceivedAt { get; init; }

    /// <summary>The batch's time of sending, which a replay needs to repeat the original clock correction.</summary>
    public DateTimeOffset? SentAt { get; init; }

    /// <summary>W3C trace context of the request; null if it is not sampled.</summary>
    public string? TraceParent { get; init; }

    /// <summary>The import that the event comes from, or null.</summary>
    public Guid? ImportId { get; init; }

    /// <summary>Part of a history import.</summary>
    public bool Backfill { get; init; }

    /// <summary>Whether this is one of many products that were sent together.</summary>
    [JsonIgnore]
    public bool IsInFeed { get; init; }

    /// <summary>Whether live events may overtake it on the way to the services.</summary>
    [JsonIgnore]
    public bool IsBulk => Backfill || IsInFeed;

    /// <summary>
    /// The shop's id for a unique occurrence, such as an order or refund. Each kind and id is accepted once, regardless
    /// of message ids. Null for repeatable events.
    /// </summary>
    public string? BusinessId { get; init; }

    /// <summary>
    /// The message to publish if this event is the first to link its browser and its customer; otherwise null.
    /// </summary>
    public CustomerIdentified? Link { get; init; }

    /// <summary>The customer's grants and withdrawals. Withdrawals count even if the event is rejected.</summary>
    public IReadOnlyList<ConsentStatement> Consents { get; init; } = [];

    /// <summary>Keyed hash of the phone number among the traits.</summary>
    public string? PhoneHash { get; init; }

    /// <summary>Keyed hash of the address on an order, payment or identify, unless it is a placeholder.</summary>
    public string? BuyerEmailHash { get; init; }

    /// <summary>Keyed hash of the id that imports derive from that address.</summary>
    public string? BuyerIdHash { get; init; }

    /// <summary>Whether the customer of an order or payment is known only by what was typed at the checkout.</summary>
    public bool IsGuest { get; init; }

    /// <summary>The contact details to store. They must never be serialized with the event.</summary>
    [JsonIgnore]
    public ContactDetails? Contact { get; init; }

    /// <summary>The keys among the traits of a server's identify event.</summary>
    public IReadOnlyList<CustomerKey> Keys { get; init; } = [];

    /// <summary>Whether an identify event is about an account whose id has the form of a derived one.</summary>
    public bool IsOwnAccount { get; init; }

    /// <summary>Whether an identify event comes from an imported row without a date.</summary>
    public bool IsUndated { get; init; }

    /// <summary>The number of order or refund lines that were sent.</summary>
    public int LineCount { get; init; }

    /// <summary>The lines that were rejected.</summary>
    public IReadOnlyList<RejectedLine> RejectedLines { get; init; } = [];

    /// <summary>Known values that were ignored because they could not be read.</summary>
    public IReadOnlyList<Rejection> Ignored { get; init; } = [];

    /// <summary>
    /// The JSON to store if the event is rejected, with personal values sealed. Null if nothing can be stored.
    /// </summary>
    public string? Payload
    {
        get => Redact?.Invoke();
        init => Redact = value is null ? null : () => value;
    }

    /// <summary>Makes <see cref="Payload"/>, which a valid event needs only if its order rejects it.</summary>
    [JsonIgnore]
    public Func<string>? Redact { private get; init; }

    /// <summary>Null unless the event has amounts and the shop has not chosen its currency.</summary>
    public DefaultCurrency? DefaultCurrency { get; init; }

    /// <summary>The details that a refund needs from its order, or null if it is complete.</summary>
    public FromOrder? FromOrder { get; init; }

    /// <summary>How a product is combined with the stored one. Null for other events.</summary>
    public ProductUpdate? ProductUpdate { get; init; }

    public OrderReport Order { get; init; } = OrderReport.None;

    /// <summary>The event to replay when its exchange rate exists, or null if it does not wait for one.</summary>
    public WaitingEvent? Waiting { get; init; }

    /// <summary>The replay that this event comes from, or null if it has just been sent.</summary>
    public RejectionReplay? Replay { get; init; }

    /// <summary>The time in the log, by which a restore finds the messages that were published recently.</summary>
    public DateTimeOffset LoggedAt => Replay?.At ?? ReceivedAt;

    /// <summary>Creates an event for which no sender has stated an id or a time.</summary>
    public static ReadEvent Create(Guid eventId, string client, string kind, DateTimeOffset at) => new()
    {
        EventId = eventId,
        MessageId = eventId.ToString(),
        Client = client,
        Kind = kind,
        OccurredAt = at,
        ReceivedAt = at,
    };

    /// <summary>Returns the link between the event's customer and browser, or null if it lacks one of them.</summary>
    public CustomerIdentified? CreateLink(Source source) => CustomerId is null || AnonymousId is null ? null : new()
    {
        EventId = Guid.CreateVersion7(ReceivedAt),
        CustomerId = CustomerId,
        AnonymousId = AnonymousId,
        IsGuest = IsGuest,
        Source = source,
        IdentifiedAt = OccurredAt,
        ReceivedAt = ReceivedAt,
        Backfill = Backfill,
        PartitionKey = CustomerId,
        TraceParent = TraceParent,
    };
}

/// <summary>A request to process a rejected event again. An automatic replay has no audit context.</summary>
internal sealed record RejectionReplay(
    Guid RejectionId, bool WasDiscarded, bool IsCorrected, DateTimeOffset At, AuditContext? Audit);

/// <summary>Describes which details of a refund must be taken from its order.</summary>
/// <param name="IsFullRefund">Whether the entire order is refunded, with all its lines and its total.</param>
/// <param name="HasTotal">Whether the refund provides its total.</param>
/// <param name="HasCurrency">Whether the refund provides its currency.</param>
/// <param name="Products">The products whose price the refund does not provide.</param>
internal sealed record FromOrder(
    bool IsFullRefund, bool HasTotal, bool HasCurrency, IReadOnlyCollection<string> Products)
{
    /// <summary>Whether the refund cannot be completed without its order.</summary>
    public bool NeedsOrder => IsFullRefund || Products.Count > 0;

    /// <summary>The amounts of a refund without a currency, with more decimals than the base currency keeps.</summary>
    public RefundAmounts? Unrounded { get; init; }
}

/// <summary>The parts of a refund that depend on its currency.</summary>
internal sealed record RefundAmounts(IReadOnlyList<OrderLine> Lines, Money Total, Money? Tax, Money? Shipping);

/// <summary>A line that was rejected individually.</summary>
/// <param name="Reason">One of <see cref="Reasons"/>.</param>
/// <param name="Path">JSON path of the line inside the event.</param>
/// <param name="Payload">The line as sent.</param>
internal sealed record RejectedLine(string Reason, string Path, string Payload);
