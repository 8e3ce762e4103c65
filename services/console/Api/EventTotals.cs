using Ecom.Api.Ingestion;
using Ecom.Contracts.Orders;

namespace Ecom.Console.Api;

/// <summary>The numbers of events that ingestion has accepted.</summary>
internal static class EventTotals
{
    extension(Summary summary)
    {
        public long Orders => summary.AcceptedByKind.GetValueOrDefault(nameof(OrderPlaced));
    }
}
