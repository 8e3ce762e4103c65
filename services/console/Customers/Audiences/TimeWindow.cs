using System.Globalization;
using System.Text.RegularExpressions;

namespace Ecom.Console.Customers.Audiences;

/// <summary>How the period of events is given.</summary>
public enum WindowKind
{
    Always,
    Last,
    Ago,
    Dates,
}

/// <summary>The period in which events count. Its start and end are dates, or numbers of units before now.</summary>
public sealed partial record TimeWindow(
    WindowKind Kind, string? Start = "", string StartUnit = "d", string? End = "", string EndUnit = "d")
{
    public static IReadOnlyList<(string Value, string Text)> Units { get; } =
        [("m", "minutes"), ("h", "hours"), ("d", "days")];

    /// <summary>Reads a window. One that the builder cannot show becomes unlimited.</summary>
    public static TimeWindow Read(string? text) => (Pattern().IsMatch(text ?? "") ? text!.Split("..") : []) switch
    {
        [var last] => new(WindowKind.Last, last[..^1], last[^1..]),
        [var start, var end] when start.Contains('-') => new(WindowKind.Dates, start, End: end),
        [var start, var end] => new(WindowKind.Ago, start[..^1], start[^1..], end[..^1], end[^1..]),
        _ => new(WindowKind.Always, text == "all" ? text : ""),
    };

    /// <summary>Returns the argument, which is empty if it can be omitted and null while it is incomplete.</summary>
    public string? Write()
    {
        var text = Kind switch
        {
            WindowKind.Last => $"{Start}{StartUnit}",
            WindowKind.Ago => $"{Start}{StartUnit}..{End}{EndUnit}",
            _ => $"{Start}..{End}",
        };
        return Kind == WindowKind.Always ? Start : Pattern().IsMatch(text) ? text : null;
    }

    public string Describe() => Kind switch
    {
        WindowKind.Last => $" in the last {Describe(Start, StartUnit)}",
        WindowKind.Ago => $" between {Describe(Start, StartUnit)} and {Describe(End, EndUnit)} ago",
        WindowKind.Dates => $" from {DescribeDay(Start)} to {DescribeDay(End)}",
        _ => "",
    };

    private static string Describe(string? amount, string unit) =>
        $"{amount} {Units.First(one => one.Value == unit).Text[..^(amount == "1" ? 1 : 0)]}";

    private static string? DescribeDay(string? text) =>
        DateOnly.TryParse(text, CultureInfo.InvariantCulture, out var day) ? Format.Day(day) : text;

    [GeneratedRegex(@"^(\d+[mhd](\.\.\d+[mhd])?|\d{4}-\d\d-\d\d\.\.\d{4}-\d\d-\d\d)\z")]
    private static partial Regex Pattern();
}
