using System.ComponentModel;
using Ecom.Shops;
using Microsoft.AspNetCore.Mvc;

namespace Ecom.Analytics.Stats;

/// <summary>The period of a report. A handler takes it with <c>[AsParameters]</c>.</summary>
internal sealed class PeriodParameters
{
    /// <summary>Describes the parameter <c>compare</c>.</summary>
    public const string CompareDescription = "The period to compare with: previous (the days or whole months just "
        + "before), days (as many days just before), week (the same weekdays before) or year (the same dates a year "
        + "before).";

    [FromServices]
    public required Shop Shop { get; init; }

    [FromServices]
    public required TimeProvider Clock { get; init; }

    [FromQuery(Name = "from")]
    [Description("The first day (YYYY-MM-DD), in the shop's time zone. By default, the period has 30 days.")]
    public string? From { get; init; }

    [FromQuery(Name = "to")]
    [Description("The last day (YYYY-MM-DD), inclusive. The default is today.")]
    public string? To { get; init; }

    /// <inheritdoc cref="Period.Parse"/>
    public Period Parse() =>
        Period.Parse(Period.ParseDay(From, "from"), Period.ParseDay(To, "to"), Shop.GetDay(Clock.GetUtcNow()));

    /// <inheritdoc cref="Period.Compare"/>
    public Comparison Compare(string compare) =>
        Parse().Compare(compare == "previous" && From is null ? "days" : compare, Shop, Clock.GetUtcNow());
}

/// <summary>The filters of a report. A handler takes them with <c>[AsParameters]</c>.</summary>
internal sealed class FilterParameters
{
    [FromQuery(Name = "filter")]
    [Description("A filter in the form dimension:value. You can repeat it up to 50 times. A row must match one value "
        + "of each filtered dimension.")]
    public string[]? Filter { get; init; }

    /// <inheritdoc cref="Filters.Parse"/>
    public Filters Parse(IReadOnlyList<Dimension>? choices = null) => Filters.Parse(Filter, choices);
}
