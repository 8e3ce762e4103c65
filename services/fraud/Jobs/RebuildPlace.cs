using System.Text.Json;
using Ecom.Fraud.Storage;

namespace Ecom.Fraud.Jobs;

/// <summary>How far a rebuild has come in its two sources.</summary>
internal sealed record RebuildPlace
{
    /// <summary>The last payment that was read; null when there are no more.</summary>
    public PaymentKey? Payment { get; init; } = PaymentKey.Start;

    /// <summary>Payments read.</summary>
    public long Payments { get; init; }

    /// <summary>The place in ingestion's log; null at its start.</summary>
    public string? Cursor { get; init; }

    /// <summary>Events of the log read.</summary>
    public long Events { get; init; }

    /// <summary>Reads a stored place. One of an earlier release means the start: nothing counts twice.</summary>
    public static RebuildPlace Parse(string? stored) =>
        stored is ['{', ..] ? JsonSerializer.Deserialize<RebuildPlace>(stored)! : new RebuildPlace();

    public string Encode() => JsonSerializer.Serialize(this);

    /// <summary>
    /// Whether a smaller share of the payments was read than of the log. A payment costs many times as much as an
    /// event, so the pace tells the time left only if both advance together.
    /// </summary>
    public bool PaymentsLag(long allPayments, long allEvents) =>
        (double)Payments * allEvents <= (double)Events * allPayments;
}
