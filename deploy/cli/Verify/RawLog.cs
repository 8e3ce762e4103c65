using System.Text.Json;
using Ecom.Cli.Demo;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Catalogue;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Orders;
using Ecom.Contracts.Payments;

namespace Ecom.Cli.Verify;

/// <summary>
/// Reads ingestion's log and its erased orders: the first call reads all of them, and later calls read the new entries.
/// </summary>
/// <param name="client">The system.</param>
/// <param name="truth">Receives every message.</param>
internal sealed class RawLog(SystemClient client, ShopTruth truth)
{
    private const int PageSize = 2_000;
    private const int EventsBetweenReports = 50_000;
    private const string ErasedPath = "/v1/consistency/erased-orders";
    private string? _cursor;
    private long _erasedPosition;

    /// <summary>Events that were read so far.</summary>
    public long Events { get; private set; }

    /// <exception cref="SetupException">Ingestion does not respond or rejects the request.</exception>
    public async Task CatchUpAsync(Action<string> report, CancellationToken cancellation)
    {
        var reported = Events;
        for (var isCaughtUp = false; !isCaughtUp;)
        {
            var after = _cursor is null ? string.Empty : $"&cursor={Uri.EscapeDataString(_cursor)}";
            var page = await client.GetAsync<Page>(
                "ingestion", $"/v1/log?limit={PageSize}&customEvents=true&orderChanges=true{after}", cancellation);
            foreach (var message in page.Messages)
            {
                Events += Apply(message);
            }

            (_cursor, isCaughtUp) = (page.Next, page.CaughtUp);
            if (Events - reported >= EventsBetweenReports)
            {
                reported = Events;
                report($"reading the raw log: {Events:N0} events");
            }
        }

        while (await client.GetAsync<ErasedOrder[]>("ingestion", $"{ErasedPath}?after={_erasedPosition}", cancellation)
            is [.., var last] erased)
        {
            Array.ForEach(erased, order => truth.AddErased(order.OrderId, order.State));
            _erasedPosition = last.Position;
        }
    }

    private int Apply(Message message)
    {
        switch (message.Type[(message.Type.LastIndexOf('.') + 1)..])
        {
            case nameof(InteractionsRecorded):
                var visits = As<InteractionsRecorded>(message);
                truth.Add(visits);
                return visits.Interactions.Count;
            case nameof(CustomEventsRecorded):
                return As<CustomEventsRecorded>(message).Events.Count;
            case nameof(OrderPlaced):
                truth.Add(As<OrderPlaced>(message));
                return 1;
            case nameof(OrderChanged):
                truth.Add(As<OrderChanged>(message));
                return 1;
            case nameof(OrderCancelled):
                truth.Add(As<OrderCancelled>(message));
                return 1;
            case nameof(OrderRefunded):
                truth.Add(As<OrderRefunded>(message));
                return 1;
            case nameof(CustomerIdentified):
                truth.Add(As<CustomerIdentified>(message));
                return 1;
            case nameof(ProductChanged):
                truth.Add(As<ProductChanged>(message));
                return 1;
            case nameof(PaymentAttempted):
                truth.Add(As<PaymentAttempted>(message));
                return 1;
            default:
                return 1;
        }
    }

    private static T As<T>(Message message) => message.Body.Deserialize<T>(JsonSerializerOptions.Web)!;

    private sealed record Page(IReadOnlyList<Message> Messages, string Next, bool CaughtUp);

    private sealed record ErasedOrder(long Position, string OrderId, OrderState State);

    private sealed record Message(string Type, JsonElement Body);
}
