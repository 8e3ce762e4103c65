using Ecom.Contracts.Fraud;
using Ecom.Messaging;

namespace Ecom.Fraud.Payments;

/// <summary>Makes ingestion ask which orders to hold. Publish it with each change that can alter the answer.</summary>
internal static class HoldSignal
{
    public static OutboxMessage Create()
    {
        var id = Guid.NewGuid();
        return new(id, new HeldOrdersChanged { EventId = id });
    }
}
