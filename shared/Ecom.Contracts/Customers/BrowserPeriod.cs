namespace Ecom.Contracts.Customers;

/// <summary>A period in which the anonymous events of a browser belong to one customer.</summary>
public sealed record BrowserPeriod
{
    /// <summary>The browser id.</summary>
    public required string AnonymousId { get; init; }

    /// <summary>Start in event time, inclusive, UTC.</summary>
    public required DateTimeOffset From { get; init; }

    /// <summary>End in event time, exclusive, UTC.</summary>
    public required DateTimeOffset Until { get; init; }
}
