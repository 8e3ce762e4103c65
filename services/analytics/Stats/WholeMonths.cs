namespace Ecom.Analytics.Stats;

/// <summary>Splits a period into whole months, which have sums, and the days before and after them.</summary>
internal static class WholeMonths
{
    /// <summary>Plans the statement that follows for its own period, and lets it group in memory.</summary>
    public const string Settings = """
        do $$ begin
            set local plan_cache_mode = force_custom_plan; set local jit = off; set local work_mem = '32MB';
        end $$
        """;

    public const string Within = "month >= @monthsFrom::date and month < @monthsUntil::date";

    public const string Outside =
        "(day >= @from::date and day < @monthsFrom::date or day >= @monthsUntil::date and day <= @to::date)";

    /// <summary>Returns the arguments of the two conditions. Without sums, every day is outside.</summary>
    public static Dictionary<string, object?> ToArguments(Period period, bool hasSums = true)
    {
        var (from, until) = (GetMonth(period.From.AddDays(-1)).AddMonths(1), GetMonth(period.To.AddDays(1)));
        if (!hasSums || from >= until)
        {
            from = until = period.From;
        }

        return new()
        {
            ["from"] = $"{period.From:O}",
            ["to"] = $"{period.To:O}",
            ["monthsFrom"] = $"{from:O}",
            ["monthsUntil"] = $"{until:O}",
        };
    }

    private static DateOnly GetMonth(DateOnly day) => day.AddDays(1 - day.Day);
}
