using Ecom.Contracts.Customers;

namespace Ecom.Messaging.Erasures;

/// <summary>Erases a person from a service's own data. A service that has one receives every erasure.</summary>
public interface IErasureStore
{
    /// <summary>Deletes the person's data and records their ids as erased. It must be idempotent.</summary>
    Task EraseAsync(CustomerErased message, CancellationToken cancellation);

    /// <summary>Returns the form in which the service records an erased customer's id.</summary>
    string ToStoredId(string customerId) => customerId;

    /// <summary>Returns the form in which the service records an erased browser's id.</summary>
    string ToStoredBrowser(string anonymousId) => anonymousId;
}
