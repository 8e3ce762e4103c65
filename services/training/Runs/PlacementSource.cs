using Ecom.Api.Recommendation;
using Ecom.Recommendation.Placements;
using Ecom.Recommendation.Replay;

namespace Ecom.Training.Runs;

/// <summary>Reads the placements that a run replays from the recommendation service.</summary>
internal sealed class PlacementSource(IHttpClientFactory clients)
{
    public const string Service = "Recommendation";

    // Each placement adds thousands of requests for every model of a run.
    private const int MaxPlacements = 12;

    private static readonly TimeSpan _timeout = TimeSpan.FromSeconds(20);

    /// <returns>Null if they cannot be read or none can be replayed, which the run's log then says.</returns>
    public async Task<IReadOnlyDictionary<string, PlacementSettings>?> ReadAsync(
        LogTail log, CancellationToken cancellation)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(_timeout);
        try
        {
            using var http = clients.CreateClient(Service);
            var placements = await http.GetFromJsonAsync<NamedPlacement[]>("v1/placements", limit.Token);
            return Select(placements ?? [], log);
        }
        catch (Exception error) when (!cancellation.IsCancellationRequested)
        {
            log.Add($"replaying the default placements, because the shop's own cannot be read: {error.Message}");
            return null;
        }
    }

    private static Dictionary<string, PlacementSettings>? Select(NamedPlacement[] placements, LogTail log)
    {
        var chosen = placements.Where(one => PlacementReplay.IsPrediction(one.Settings.ToPlacement(one.Name, 1)))
            .OrderByDescending(one => DefaultPlacements.All.ContainsKey(one.Name))
            .Take(MaxPlacements)
            .ToDictionary(one => one.Name, one => one.Settings);
        log.Add(chosen.Count > 0
            ? $"replaying the placements {string.Join(", ", chosen.Keys)}"
            : "replaying the default placements, because none of the shop's own predicts a visitor's next product");
        return chosen.Count > 0 ? chosen : null;
    }

    private sealed record NamedPlacement(string Name, PlacementSettings Settings);
}
