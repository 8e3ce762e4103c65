using System.Text.Json;
using Ecom.Api.Forecasting;

namespace Ecom.Client;

// Groups of variants, and launches.
public sealed partial class PlanningClient
{
    /// <summary>Returns the demand and stock of a group and its variants.</summary>
    public Task<GroupResponse> GetGroupAsync(string group, CancellationToken cancellation = default) =>
        _requests.SendAsync<GroupResponse>(HttpMethod.Get, $"v1/groups/{Text(group)}", null, cancellation);

    /// <summary>Plans the launch of a product or group. Its forecast follows shortly afterwards.</summary>
    public Task<Launch> PlanLaunchAsync(
        string id, LaunchRequest launch, CancellationToken cancellation = default) =>
        _requests.SendAsync<Launch>(HttpMethod.Put, $"v1/launches/{Text(id)}", launch, cancellation);

    /// <summary>Lists the launches, latest first.</summary>
    public IAsyncEnumerable<Launch> GetLaunchesAsync(CancellationToken cancellation = default) =>
        ReadPagesAsync<Launch>("v1/launches", [], cancellation);

    /// <summary>Deletes the launch of a product or group.</summary>
    public Task DeleteLaunchAsync(string id, CancellationToken cancellation = default) =>
        _requests.SendAsync<JsonElement>(HttpMethod.Delete, $"v1/launches/{Text(id)}", null, cancellation);
}
