using System.Globalization;
using Ecom.Console.Api;
using Ecom.Console.Components;
using Ecom.Console.Customers.Audiences;
using Microsoft.AspNetCore.Components;

namespace Ecom.Console.Customers;

/// <summary>The filters in the address of the customer list. They have the same names in the API.</summary>
internal sealed class CustomerSelection(IReadOnlyDictionary<string, string?> filters)
{
    private static readonly DateOnly _firstDay = new(1970, 1, 1);
    private static readonly string[] _attributes = ["segment", "gender", "country", "region", "city"];

    private static readonly (string Name, string Title)[] _ranges =
        [("Age", "Age"), ("Orders", "Orders"), ("Days", "Days since the last order")];

    private static readonly string[] _names =
    [
        .. _attributes, "cluster", "cohort", "orderedIn", "period", "unknown",
        .. _ranges.SelectMany(range => new[] { $"min{range.Name}", $"max{range.Name}" }),
    ];

    public static CustomerSelection Read(NavigationManager navigation) =>
        new(_names.ToDictionary(name => name, navigation.GetQuery));

    /// <summary>Returns the query for a report's band, such as "2", "3 to 4" or "10 or more".</summary>
    public static string GetRangeQuery(string name, string band) => band.Split(' ') switch
    {
        [var min, "or", "more"] => $"min{name}={min}",
        var words => $"min{name}={words[0]}&max{name}={words[^1]}",
    };

    public Resource Apply(Resource list) => filters.Aggregate(list, (all, one) => all.With(one.Key, one.Value));

    public IEnumerable<string> Describe() => _attributes
        .Select(name => (Title: Format.Words(name), Value: filters[name]))
        .Concat(_ranges.Select(range => (range.Title, Value: DescribeRange(range.Name))))
        .Append((Title: "Cluster", Value: filters["cluster"]))
        .Append((Title: "First order", Value: DescribePeriod(filters["cohort"])))
        .Append((Title: "Ordered", Value: DescribePeriod(filters["orderedIn"])))
        .Append((Title: "Unknown", Value: filters["unknown"]))
        .Where(filter => filter.Value is not null)
        .Select(filter => $"{filter.Title}: {filter.Value}");

    /// <summary>Returns the audience with the same customers, or null if there is no filter.</summary>
    public AudienceStart? ToAudience(DateOnly today)
    {
        (string Comparison, int? Value)[] limits =
        [
            ("cluster ==", GetNumber("cluster")),
            ("birth_year <=", today.Year - GetNumber("minAge")), ("birth_year >=", today.Year - GetNumber("maxAge")),
            ("orders >=", GetNumber("minOrders")), ("orders <=", GetNumber("maxOrders")),
            ("days_since_order >=", GetNumber("minDays")), ("days_since_order <=", GetNumber("maxDays")),
        ];
        List<string> parts =
        [
            .. from name in _attributes where filters[name] != null select $"{name} == {Clause.Quote(filters[name]!)}",
            .. from name in filters["unknown"]?.Split(',') ?? []
               select $"is_missing({(name == "age" ? "birth_year" : name)})",
            .. from limit in limits where limit.Value is not null select $"{limit.Comparison} {limit.Value}",
        ];
        if (GetPeriod("cohort") is var (first, last))
        {
            parts.Add($"{AudienceStart.CountEvents(EventSelection.Order, first, last)} >= 1");
            parts.Add($"{AudienceStart.CountEvents(EventSelection.Order, _firstDay, first.AddDays(-1))} == 0");
        }

        if (GetPeriod("orderedIn") is var (start, end))
        {
            parts.Add($"{AudienceStart.CountEvents(EventSelection.Order, start, end)} >= 1");
        }

        return parts.Count == 0 ? null : new AudienceStart(string.Join(", ", Describe()), string.Join(" and ", parts));
    }

    private int? GetNumber(string name) =>
        int.TryParse(filters[name], CultureInfo.InvariantCulture, out var number) ? number : null;

    private (DateOnly First, DateOnly Last)? GetPeriod(string name)
    {
        if (!DateOnly.TryParse(filters[name], CultureInfo.InvariantCulture, out var day) || day.Year is 1 or 9999)
        {
            return null;
        }

        var (monday, month) = (day.AddDays(-(((int)day.DayOfWeek + 6) % 7)), day.AddDays(1 - day.Day));
        return filters["period"] == "week" ? (monday, monday.AddDays(6)) : (month, month.AddMonths(1).AddDays(-1));
    }

    private string? DescribeRange(string name) => (filters[$"min{name}"], filters[$"max{name}"]) switch
    {
        var (min, max) when min == max => min,
        (var min, null) => $"{min} or more",
        var (min, max) => $"{min ?? "0"} to {max}",
    };

    private string? DescribePeriod(string? text) =>
        !DateOnly.TryParse(text, CultureInfo.InvariantCulture, out var day) ? text
        : filters["period"] == "week" ? $"week of {Format.Day(day)}"
        : Format.Month(day);
}
