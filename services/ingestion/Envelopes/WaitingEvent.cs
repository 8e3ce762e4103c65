using System.Text.Json;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Catalogue;
using Ecom.Contracts.Orders;
using Ecom.Contracts.Payments;

namespace Ecom.Ingestion.Envelopes;

/// <summary>A valid event that is rejected only until its order or its exchange rate exists.</summary>
/// <param name="WaitsFor">A prefix followed by the order id or the currency.</param>
/// <param name="Parsed">
/// The event as it was read. Unlike the redacted payload, it holds everything that an accepted event would keep.
/// </param>
internal sealed record WaitingEvent(string WaitsFor, string Parsed)
{
    public const string OrderPrefix = "order:";
    public const string RatePrefix = "rate:";

    /// <summary>Replaces <see cref="WaitsFor"/> when the order arrives.</summary>
    public const string Ready = "ready";

    public static WaitingEvent ForOrder(string orderId, ReadEvent read) => new(OrderPrefix + orderId, Serialize(read));

    public static WaitingEvent ForRate(string currency, ReadEvent read) => new(RatePrefix + currency, Serialize(read));

    public static ReadEvent Deserialize(string parsed)
    {
        var read = JsonSerializer.Deserialize<ReadEvent>(parsed)!;
        var type = read.Kind switch
        {
            nameof(OrderPlaced) => typeof(OrderPlaced),
            nameof(OrderRefunded) => typeof(OrderRefunded),
            nameof(OrderCancelled) => typeof(OrderCancelled),
            nameof(CustomEvent) => typeof(CustomEvent),
            nameof(ProductChanged) => typeof(ProductChanged),
            _ => typeof(PaymentAttempted),
        };
        return read with { Message = ((JsonElement)read.Message!).Deserialize(type) };
    }

    // The payload and the rejected lines are stored with the rejection.
    public static string Serialize(ReadEvent read) => JsonSerializer.Serialize(read with
    {
        Payload = null,
        Replay = null,
        LineCount = read.LineCount - read.RejectedLines.Count,
        RejectedLines = [],
    });
}
