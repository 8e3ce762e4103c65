namespace Ecom.Analytics.Visits;

/// <summary>A change to the visits of a browser or a customer, or to who owns them.</summary>
/// <param name="AnonymousId">The browser, if known.</param>
/// <param name="CustomerId">The customer, if known.</param>
/// <param name="Since">Orders before this time are not affected.</param>
/// <param name="SearchedVisitId">The changed visit, if it has searches.</param>
internal sealed record VisitorChange(
    string? AnonymousId, string? CustomerId, DateTime Since, long? SearchedVisitId = null);
