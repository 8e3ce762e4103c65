using System.Globalization;
using Microsoft.AspNetCore.Components;

namespace Ecom.Console.Sales;

/// <summary>A page whose address has a preset in <c>period</c>, or the days <c>from</c> and <c>to</c>.</summary>
public abstract class PeriodPage : ComponentBase
{
    public const string NoComparison = "none";

    protected SalesPeriod Period =>
        ReadDays() with { Compare = CompareText == NoComparison ? null : CompareText ?? "previous" };

    protected virtual string DefaultPreset => "28d";

    [SupplyParameterFromQuery(Name = "period")]
    private string? PresetText { get; set; }

    [SupplyParameterFromQuery(Name = "from")]
    private string? FromText { get; set; }

    [SupplyParameterFromQuery(Name = "to")]
    private string? ToText { get; set; }

    [SupplyParameterFromQuery(Name = "compare")]
    private string? CompareText { get; set; }

    [Inject]
    private Format Calendar { get; set; } = null!;

    private static DateOnly? ParseDay(string? text) =>
        DateOnly.TryParseExact(text, "O", CultureInfo.InvariantCulture, DateTimeStyles.None, out var day)
        && day.Year is > 1900 and < 3000
            ? day
            : null;

    private SalesPeriod ReadDays()
    {
        var today = Calendar.Today;
        var usual = SalesPeriod.FindPreset(DefaultPreset, today)!;
        if (FromText is null && ToText is null)
        {
            return SalesPeriod.FindPreset(PresetText ?? DefaultPreset, today)
                ?? usual with { Problem = "The address has an unknown period." };
        }

        return ParseDay(FromText) is { } from && (ToText is null ? today : ParseDay(ToText)) is { } to && from <= to
            ? new SalesPeriod(from, to)
            : usual with { Problem = "The address needs a valid first and last day, in that order." };
    }
}
