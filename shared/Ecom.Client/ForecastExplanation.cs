namespace Ecom.Client;

/// <summary>Why a forecast differs from recent sales. The rate and the causes add up to the forecast.</summary>
/// <param name="Basis">"recent" if a planner has chosen recent sales without a season, or else "automatic".</param>
/// <param name="RecentRate">The units sold on an average day of the last eight weeks.</param>
/// <param name="Causes">What moves the forecast away from that rate.</param>
public sealed record ForecastExplanation(string Basis, double RecentRate, IReadOnlyList<ForecastCause> Causes);

/// <summary>What one cause adds to a forecast. Negative units lower it.</summary>
/// <param name="Kind">The cause, such as season, price or stock_out.</param>
/// <param name="Units">The units in the next 28 days.</param>
/// <param name="YearUnits">The units in the next 52 weeks.</param>
/// <param name="Trust">For a season, the share of it that counts in the next 28 days; otherwise null.</param>
public sealed record ForecastCause(string Kind, double Units, double YearUnits, double? Trust);
