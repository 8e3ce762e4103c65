using Ecom.Contracts.Orders;
using Ecom.Shops.Cleaning;

namespace Ecom.Ingestion.Envelopes;

/// <summary>The details that relate an event to the other events of its order. They are not published.</summary>
internal sealed record OrderReport
{
    private const int MaxPaymentIds = 20;

    public static OrderReport None { get; } = new();

    /// <summary>When the shop last changed the order or refund, or null if not provided.</summary>
    public DateTimeOffset? UpdatedAt { get; init; }

    public IReadOnlyList<string> PaymentIds { get; init; } = [];

    /// <summary>The system that reports a refund, or null if not provided.</summary>
    public string? ReportedBy { get; init; }

    /// <summary>Whether a refund failed or was withdrawn.</summary>
    public bool IsFailed { get; init; }

    /// <summary>All refunds that the sender has for this version of an order, or null if not provided.</summary>
    public RefundList? ListedRefunds { get; init; }

    /// <summary>The entries that this version of an order states, or null if it states none.</summary>
    public StatedLedger? Ledger { get; init; }

    /// <summary>Whether a refund includes the earlier refunds of its order or payment.</summary>
    public bool IsCumulative { get; init; }

    /// <summary>
    /// Whether a refund counts only once an order lists its payment, or a cancellation only for an older version.
    /// </summary>
    public bool RequiresOrder { get; init; }

    /// <summary>The units of a partial cancellation by product, or null for other events.</summary>
    public IReadOnlyList<OrderLine>? CancelledUnits { get; init; }

    /// <summary>The lines and amounts of an Order Updated event, or null for other events.</summary>
    public OrderEdit? Edit { get; init; }

    /// <summary>How a complete version was sent, or null for other events.</summary>
    public SentVersion? Version { get; init; }

    /// <summary>When the order was placed according to the record that an import or connector has copied.</summary>
    public DateTimeOffset? PlacedAt { get; init; }

    /// <summary>The <see cref="Fingerprint"/> of the event.</summary>
    public long? Content { get; init; }

    /// <summary>Recognises an import's "refund" or "return" by its id, if it names no reporter.</summary>
    public bool IsImported(OrderRefunded refund, string suffix) =>
        refund.Backfill && ReportedBy is null && refund.RefundId == $"{refund.OrderId}-{suffix}";

    public static DateTimeOffset? ReadPlacedAt(Envelope envelope) =>
        envelope.Context.IsObject("import") ? envelope.Context.Object("import").Time("placed_at") : null;

    /// <summary>Reads <c>updated_at</c>. A future time is ignored, because no version could replace it.</summary>
    public static DateTimeOffset? ReadUpdatedAt(Envelope envelope)
    {
        var properties = envelope.Properties.Lenient;
        if (properties.Time("updated_at") is not { } time)
        {
            return null;
        }

        // A local time without an offset can be up to a day ahead, and still orders its sender's versions.
        if (time > envelope.Receipt.ReceivedAt.AddDays(1))
        {
            properties.Fail(Reasons.TimestampInFuture, "updated_at");
            return null;
        }

        return EventClock.ToMicrosecond(time);
    }

    /// <summary>Reads <c>payment_id</c> and <c>payment_ids</c>.</summary>
    public static IReadOnlyList<string> ReadPaymentIds(Fields properties)
    {
        var lenient = properties.Lenient;
        string?[] listed = lenient.Array("payment_ids") is { } array
            ? [.. array.EnumerateArray().Select(id => CleanText.Clean(Fields.ToText(id)))]
            : [];
        string[] valid = [.. listed.OfType<string>().Where(IsId).Take(MaxPaymentIds)];
        if (valid.Length < listed.Length)
        {
            lenient.Fail(
                Reasons.OutOfRange, "payment_ids", $"up to {MaxPaymentIds} ids of {CleanText.MaxIdLength} characters");
        }

        return lenient.Id("payment_id") is { } first ? [.. valid.Prepend(first).Distinct()] : valid;

        static bool IsId(string id) => id.Length <= CleanText.MaxIdLength && !Placeholders.Contains(id);
    }
}

/// <summary>An order's ledger as its shop keeps it. All amounts are in the order's currency.</summary>
/// <param name="Entries">The entries, oldest first.</param>
/// <param name="PaidBack">The money that the buyer got back; null if that is the value of the returns.</param>
internal sealed record StatedLedger(IReadOnlyList<LedgerEntry> Entries, long? PaidBack)
{
    /// <summary>The time of the version that stated it.</summary>
    public DateTimeOffset? AsOf { get; init; }

    /// <summary>The total of that version.</summary>
    public long Total { get; init; }

    /// <summary>Whether that version was history.</summary>
    public bool Backfill { get; init; }
}

/// <summary>The refunds that one system has for an order. It has removed its other refunds.</summary>
internal sealed record RefundList(string? ReportedBy, string[] Ids)
{
    public DateTimeOffset? AsOf { get; init; }

    public static RefundList? Read(Fields properties) => properties.Array("refund_ids") is { } ids
        ? new(
            properties.Id("reported_by")?.ToLowerInvariant(),
            [.. ids.EnumerateArray().Select(id => CleanText.Clean(Fields.ToText(id))).OfType<string>()])
        : null;
}
