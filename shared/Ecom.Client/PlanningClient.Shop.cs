using System.Text.Json;
using Ecom.Api.Forecasting;

namespace Ecom.Client;

// The growth and the service level of the whole shop.
public sealed partial class PlanningClient
{
    /// <summary>Returns the yearly growth that forecasts apply.</summary>
    public Task<ShopGrowth> GetGrowthAsync(CancellationToken cancellation = default) =>
        _requests.SendAsync<ShopGrowth>(HttpMethod.Get, "v1/growth", null, cancellation);

    /// <summary>Replaces the measured growth with a rate from -0.9 to 4. A forecast run follows.</summary>
    public Task<PlannedGrowth> PlanGrowthAsync(double rate, CancellationToken cancellation = default) =>
        _requests.SendAsync<PlannedGrowth>(HttpMethod.Put, "v1/growth", new { rate }, cancellation);

    /// <summary>Removes the planned growth, so that forecasts apply the measured one again.</summary>
    public Task DeletePlannedGrowthAsync(CancellationToken cancellation = default) =>
        _requests.SendAsync<JsonElement>(HttpMethod.Delete, "v1/growth", null, cancellation);

    /// <summary>Returns the achieved service level, and what the next point would cost in stock.</summary>
    public Task<ServiceLevelReport> GetServiceLevelAsync(CancellationToken cancellation = default) =>
        _requests.SendAsync<ServiceLevelReport>(HttpMethod.Get, "v1/service-level", null, cancellation);
}
