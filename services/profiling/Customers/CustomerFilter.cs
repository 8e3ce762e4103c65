using Microsoft.AspNetCore.Mvc;

namespace Ecom.Profiling.Customers;

/// <summary>The query parameters that select and sort customers.</summary>
/// <param name="Search">The start of a customer's id, or a complete order number.</param>
/// <param name="Id">Customers to return besides those that search finds. Repeat the parameter for each id.</param>
/// <param name="Audience">The id of an audience. Its control group is left out.</param>
/// <param name="Segment">The name of a segment.</param>
/// <param name="Cluster">The number of a cluster.</param>
/// <param name="Gender">female, male or other.</param>
/// <param name="Country">An ISO 3166 country code.</param>
/// <param name="Region">A region, as provided.</param>
/// <param name="City">A city, as provided.</param>
/// <param name="MinAge">The minimum age at the end of this year.</param>
/// <param name="MaxAge">The maximum age at the end of this year.</param>
/// <param name="MinOrders">The minimum number of orders.</param>
/// <param name="MaxOrders">The maximum number of orders.</param>
/// <param name="MinDays">The minimum number of full days since the last order.</param>
/// <param name="MaxDays">The maximum number of full days since the last order.</param>
/// <param name="Cohort">A day of the period in which the customers first ordered.</param>
/// <param name="OrderedIn">A day of a period in which the customers ordered.</param>
/// <param name="Period">The period of cohort and orderedIn: month or week.</param>
/// <param name="Sort">The field to sort by.</param>
/// <param name="Unknown">The attributes that must be unknown, such as age,gender.</param>
internal sealed record CustomerFilter(
    [FromQuery(Name = "search")] string? Search = null,
    [FromQuery(Name = "id")] string[]? Id = null,
    [FromQuery(Name = "audience")] Guid? Audience = null,
    [FromQuery(Name = "segment")] string? Segment = null,
    [FromQuery(Name = "cluster")] int? Cluster = null,
    [FromQuery(Name = "gender")] string? Gender = null,
    [FromQuery(Name = "country")] string? Country = null,
    [FromQuery(Name = "region")] string? Region = null,
    [FromQuery(Name = "city")] string? City = null,
    [FromQuery(Name = "minAge")] int? MinAge = null,
    [FromQuery(Name = "maxAge")] int? MaxAge = null,
    [FromQuery(Name = "minOrders")] int? MinOrders = null,
    [FromQuery(Name = "maxOrders")] int? MaxOrders = null,
    [FromQuery(Name = "minDays")] int? MinDays = null,
    [FromQuery(Name = "maxDays")] int? MaxDays = null,
    [FromQuery(Name = "cohort")] DateOnly? Cohort = null,
    [FromQuery(Name = "orderedIn")] DateOnly? OrderedIn = null,
    [FromQuery(Name = "period")] string Period = "month",
    [FromQuery(Name = "sort")] string Sort = "-spent",
    [FromQuery(Name = "unknown")] string? Unknown = null)
{
    internal bool IsExport { get; init; }

    internal bool IsWinBack => Sort == "-atRisk";
}
