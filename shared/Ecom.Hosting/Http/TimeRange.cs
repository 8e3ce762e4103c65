using System.ComponentModel;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc;

namespace Ecom.Hosting.Http;

/// <summary>The parameters that limit a report to a period.</summary>
public sealed class TimeRange
{
    /// <summary>The start of the period.</summary>
    [FromQuery(Name = "from")]
    [Description("The start of the period. By default, there is none.")]
    public DateTimeOffset? From { get; init; }

    /// <summary>The end of the period, exclusive.</summary>
    [FromQuery(Name = "to")]
    [Description("The end of the period, exclusive. By default, there is none.")]
    public DateTimeOffset? To { get; init; }

    /// <summary>Returns both ends in UTC. A missing end is the earliest or latest possible time.</summary>
    /// <exception cref="BadHttpRequestException">The period is reversed.</exception>
    public (DateTimeOffset From, DateTimeOffset To) GetBounds() => From > To
        ? throw new BadHttpRequestException("from must not be after to.")
        : (From?.ToUniversalTime() ?? DateTimeOffset.MinValue, To?.ToUniversalTime() ?? DateTimeOffset.MaxValue);
}
