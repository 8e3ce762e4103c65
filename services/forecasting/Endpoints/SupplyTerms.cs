namespace Ecom.Forecasting.Endpoints;

/// <summary>Collects what cannot hold of the terms on which something is bought.</summary>
internal sealed class SupplyTerms(ForecastingOptions options)
{
    public const int LongestId = 100;
    public const int MostUnits = 1_000_000;

    /// <summary>By field.</summary>
    public Dictionary<string, string[]> Problems { get; } = [];

    public void Check(bool isRight, string field, string problem)
    {
        if (!isRight)
        {
            Problems.TryAdd(field, [problem]);
        }
    }

    public void CheckName(string field, string? name) =>
        Check(name is not { Length: 0 or > LongestId }, field, $"1 to {LongestId} characters.");

    public void CheckQuantities(int? minimum, int? pack)
    {
        Check(minimum is not (< 1 or > MostUnits), "minimumQuantity", $"1 to {MostUnits}.");
        Check(pack is not (< 1 or > MostUnits), "packSize", $"1 to {MostUnits}.");
    }

    /// <summary>Null is as the options say; their cover is shortened to what forecasts reach.</summary>
    public void CheckReach(int? leadTimeDays, double? deviation, int? coverDays)
    {
        Check(leadTimeDays is not < 0, "leadTimeDays", "At least 0.");
        Check(coverDays is not < 0, "coverDays", "At least 0.");
        Check(
            deviation is null || (deviation >= 0 && deviation <= options.HorizonDays),
            "leadTimeDeviation",
            $"0 to {options.HorizonDays} days.");
        var reach = (long)(leadTimeDays ?? options.LeadTimeDays) + options.ReviewDays + (coverDays ?? 0);
        var parts = coverDays > 0
            ? $"Lead time, review ({options.ReviewDays}) and cover"
            : $"Lead time and review ({options.ReviewDays})";
        Check(
            reach <= options.HorizonDays,
            "leadTimeDays",
            $"{parts} are {reach} days, but forecasts reach {options.HorizonDays} (Forecasting:HorizonDays).");
    }
}
