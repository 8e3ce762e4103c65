using Ecom.Contracts.Customers;

namespace Ecom.Analytics.Tables;

/// <summary>The SQL arguments of an erasure: a customer, their own browsers and their periods on shared ones.</summary>
internal sealed record ErasedPerson(
    string CustomerId, string[] Own, string[] Shared, DateTime[] Starts, DateTime[] Ends)
{
    public static ErasedPerson From(CustomerErased message) => new(
        message.CustomerId,
        [.. message.AnonymousIds],
        [.. message.SharedBrowsers.Select(period => period.AnonymousId)],
        [.. message.SharedBrowsers.Select(period => period.From.UtcDateTime)],
        [.. message.SharedBrowsers.Select(period => period.Until.UtcDateTime)]);
}
