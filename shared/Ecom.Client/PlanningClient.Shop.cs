using System.Text.Json;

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

/// <summary>The shop's yearly growth. A value of 0.2 means 20% more.</summary>
/// <param name="Rate">
/// The growth from the last 52 weeks to the next: the planned one, or else that of the shop's forecast.
/// </param>
/// <param name="Measured">
/// The shop's growth in the last half year over a year before, or null if the history is too short.
/// </param>
/// <param name="Products">The number of products and groups in the shop's forecast.</param>
/// <param name="Planned">The growth that a planner has entered, or null.</param>
public sealed record ShopGrowth(double Rate, double? Measured, int Products, PlannedGrowth? Planned);

/// <summary>The shop's service level: the share of deliveries that arrive before the stock runs out.</summary>
/// <param name="Requested">The level for products without one of their own.</param>
/// <param name="Achieved">The level of the deliveries received in the last 26 weeks, or null without any.</param>
/// <param name="Deliveries">The number of those deliveries. Each product of an order counts once.</param>
/// <param name="Replay">
/// The replay of those weeks at the default terms, which calibrates the safety stock. It is null if it had fewer than
/// 100 deliveries.
/// </param>
public sealed record ServiceLevelReport(
    double Requested, double? Achieved, int Deliveries, ServiceCalibration? Replay);

/// <summary>The result of replaying a shop's past. A level is the share of deliveries without a stock-out.</summary>
/// <param name="Deliveries">The number of deliveries in the replay.</param>
/// <param name="Uncalibrated">The level with a safety factor of 1.</param>
/// <param name="Calibrated">The level with the chosen factor.</param>
/// <param name="SafetyFactor">The factor, from 1 to 2, on the normal quantile of each product's service level.</param>
/// <param name="NextPointStock">
/// The share of further stock that one more percentage point takes, or null if the replay did not reach it.
/// </param>
public sealed record ServiceCalibration(
    int Deliveries, double Uncalibrated, double Calibrated, double SafetyFactor, double? NextPointStock);

/// <summary>The growth that a planner has entered, with when and by whom.</summary>
public sealed record PlannedGrowth(double Rate, DateTimeOffset UpdatedAt, string UpdatedBy);
