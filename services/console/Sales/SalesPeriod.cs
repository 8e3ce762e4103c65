using Ecom.Console.Api;

namespace Ecom.Console.Sales;

/// <summary>The days that a report covers, including both ends, and what it compares them with.</summary>
/// <param name="Compare">The API's name of the comparison, or null for none.</param>
public sealed record SalesPeriod(DateOnly From, DateOnly To, string? Compare = null)
{
    /// <summary>The name of the preset that selected the days, or null if they were given as dates.</summary>
    public string? Preset { get; init; }

    /// <summary>Why the period that was asked for has been replaced by this one, or null.</summary>
    public string? Problem { get; init; }

    /// <summary>The comparison to request. The last 28 days stay days, even when they are February.</summary>
    public string? Comparison => (Compare, Preset) is ("previous", [.., 'd']) ? "days" : Compare;

    public int Days => To.DayNumber - From.DayNumber + 1;

    /// <summary>Returns the presets. Those of the last days end yesterday, so they compare complete days.</summary>
    public static (string Name, string Title, DateOnly From, DateOnly To)[] GetPresets(DateOnly today)
    {
        var (yesterday, month) = (today.AddDays(-1), today.AddDays(1 - today.Day));
        return
        [
            ("today", "Today", today, today),
            ("yesterday", "Yesterday", yesterday, yesterday),
            ("7d", "Last 7 days", today.AddDays(-7), yesterday),
            ("28d", "Last 28 days", today.AddDays(-28), yesterday),
            ("91d", "Last 91 days", today.AddDays(-91), yesterday),
            ("30d", "30 days to date", today.AddDays(-29), today),
            ("month", "Month to date", month, today),
            ("last-month", "Last month", month.AddMonths(-1), month.AddDays(-1)),
            ("year", "Year to date", today.AddDays(1 - today.DayOfYear), today),
            ("12m", "Last 12 months", month.AddMonths(-12), month.AddDays(-1)),
        ];
    }

    public static SalesPeriod? FindPreset(string? name, DateOnly today) => GetPresets(today)
        .Where(preset => preset.Name == name)
        .Select(preset => new SalesPeriod(preset.From, preset.To) { Preset = name })
        .FirstOrDefault();

    /// <summary>Adds the days and the comparison to a request.</summary>
    public Resource AddTo(Resource resource) => resource.With("from", From).With("to", To).With("compare", Comparison);

    /// <summary>Formats the days, such as "3–9 Mar 2026" or "28 Feb – 6 Mar 2026".</summary>
    public override string ToString()
    {
        var last = Format.Day(To);
        var startsWithDay = last.StartsWith($"{To.Day} ", StringComparison.Ordinal);
        return From == To ? last
            : From.Year != To.Year ? $"{Format.Day(From)} – {last}"
            : From.Month == To.Month && startsWithDay ? $"{From.Day}–{last}"
            : $"{Format.DayAndMonth(From)} – {last}";
    }
}
