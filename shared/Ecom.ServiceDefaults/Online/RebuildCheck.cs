using System.Globalization;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Ecom.ServiceDefaults.Online;

/// <summary>Shows how far a full rebuild is and how long it will take, from what is known without a query.</summary>
internal sealed class RebuildCheck(Generations generations) : IHealthCheck
{
    public Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context, CancellationToken cancellationToken = default) =>
        Task.FromResult(generations.Building is { } building ? ResultOf(building) : HealthCheckResult.Healthy());

    internal static HealthCheckResult ResultOf(Generation building)
    {
        var data = new Dictionary<string, object> { ["generation"] = building.Number, ["done"] = building.Done };
        if (building.Expected is { } expected)
        {
            data["expected"] = expected;
        }

        if (building.SecondsLeft is { } left)
        {
            data["secondsLeft"] = left;
        }

        var total = building.Expected >= building.Done ? Text($" of {building.Expected:N0}") : "";
        var time = building.SecondsLeft switch
        {
            null => "time left unknown",
            < 120 => Text($"about {building.SecondsLeft:0} s left"),
            _ => Text($"about {building.SecondsLeft / 60:0} min left"),
        };
        return HealthCheckResult.Degraded(
            Text($"Building generation {building.Number}: {building.Done:N0}{total} records, {time}."), data: data);
    }

    private static string Text(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}
