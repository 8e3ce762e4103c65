namespace Ecom.Recommendation.Outcomes;

/// <summary>The sales that followed the recommendations of a period.</summary>
/// <param name="WindowDays">For how many days after a click an order of the product is credited.</param>
/// <param name="KeptFrom">The time before which metrics are deleted.</param>
/// <param name="Placements">The placements that served a response, highest revenue first.</param>
internal sealed record CreditedSales(
    double WindowDays, DateTimeOffset KeptFrom, IReadOnlyList<PlacementSales> Placements);

/// <summary>The sales that are credited to a placement.</summary>
/// <param name="Placement">The name of the placement.</param>
/// <param name="Clicks">The number of recommended products that were clicked.</param>
/// <param name="Orders">The number of credited order lines.</param>
/// <param name="Revenue">The value of those lines, in minor units of the base currency.</param>
/// <param name="NetSales">That value after order discounts and without tax, in minor units.</param>
internal sealed record PlacementSales(string Placement, long Clicks, long Orders, long Revenue, long NetSales);
