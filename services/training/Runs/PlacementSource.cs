using Ecom.Recommendation.Placements;

namespace Ecom.Training.Runs;

/// <summary>Reads the placements that a run replays from the recommendation service.</summary>
internal sealed class PlacementSource(IHttpClientFactory clients)
{
    public const string Service = "Recommendation";

    private static readonly TimeSpan _timeout = TimeSpan.FromSeconds(20);

    /// <returns>Null if they cannot be read, which the run's log then says.</returns>
    public async Task<IReadOnlyDictionary<string, PlacementSettings>?> ReadAsync(
        LogTail log, CancellationToken cancellation)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(_timeout);
        try
        {
            using var http = clients.CreateClient(Service);
            var placements = await http.GetFromJsonAsync<NamedPlacement[]>("v1/placements", limit.Token);
            return placements?.ToDictionary(one => one.Name, one => one.Settings);
        }
        catch (Exception error) when (!cancellation.IsCancellationRequested)
        {
            log.Add($"replaying the default placements, because the shop's own cannot be read: {error.Message}");
            return null;
        }
    }

    private sealed record NamedPlacement(string Name, PlacementSettings Settings);
}
