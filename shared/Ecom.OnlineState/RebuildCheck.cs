using System.Globalization;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Ecom.OnlineState;

/// <summary>Reports the progress and remaining time of a full rebuild from cached state, without a query.</summary>
internal sealed class RebuildCheck(Generations generations) : IHealthCheck
{
    public Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context, CancellationToken cancellationToken = default) =>
        Task.FromResult(generations.Building is { } building ? CreateResult(building) : HealthCheckResult.Healthy());

    internal static HealthCheckResult CreateResult(Generation building)
    {
        var (progress, data) = Describe(building.Done, building.Expected, "records", building.SecondsLeft);
        data["generation"] = building.Number;
        return HealthCheckResult.Degraded(Text($"Building generation {building.Number}: {progress}."), data: data);
    }

    /// <summary>Formats progress as text, such as "5 of 9 records, about 4 s left", and as structured data.</summary>
    internal static (string Text, Dictionary<string, object> Data) Describe(
        long done, long? expected, string unit, double? secondsLeft)
    {
        var data = new Dictionary<string, object> { ["done"] = done };
        if (expected is not null)
        {
            data["expected"] = expected;
        }

        if (secondsLeft is not null)
        {
            data["secondsLeft"] = secondsLeft;
        }

        var total = expected >= done ? Text($" of {expected:N0}") : "";
        var time = secondsLeft switch
        {
            null => "time left unknown",
            < 120 => Text($"about {secondsLeft:0} s left"),
            _ => Text($"about {secondsLeft / 60:0} min left"),
        };
        return (Text($"{done:N0}{total} {unit}, {time}"), data);
    }

    private static string Text(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}
