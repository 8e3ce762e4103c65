using System.Globalization;
using Ecom.Console.Api;
using Ecom.Console.Components;
using Microsoft.AspNetCore.Components;

namespace Ecom.Console.Customers;

/// <summary>The filters in the address of the customer list. They have the same names in the API.</summary>
internal sealed class CustomerSelection(IReadOnlyDictionary<string, string?> filters)
{
    private static readonly string[] _attributes = ["segment", "gender", "country", "region", "city"];

    private static readonly (string Name, string Title)[] _ranges =
        [("Age", "Age"), ("Orders", "Orders"), ("Days", "Days since the last order")];

    private static readonly string[] _names =
    [
        .. _attributes, "cohort", "orderedIn", "period",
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
        .Append((Title: "First order", Value: DescribePeriod(filters["cohort"])))
        .Append((Title: "Ordered", Value: DescribePeriod(filters["orderedIn"])))
        .Where(filter => filter.Value is not null)
        .Select(filter => $"{filter.Title}: {filter.Value}");

    private string? DescribeRange(string name) => (filters[$"min{name}"], filters[$"max{name}"]) switch
    {
        var (min, max) when min == max => min,
        (var min, null) => $"{min} or more",
        var (min, max) => $"{min ?? "0"} to {max}",
    };

    private string? DescribePeriod(string? text) =>
        !DateOnly.TryParse(text, CultureInfo.InvariantCulture, out var day) ? text
        : filters["period"] == "week" ? $"week of {Format.Day(day)}"
        : day.ToString("MMMM yyyy", CultureInfo.InvariantCulture);
}
