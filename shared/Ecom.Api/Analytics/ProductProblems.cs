namespace Ecom.Api.Analytics;

/// <summary>A variant group that is often viewed and rarely bought.</summary>
/// <param name="GroupId">The variant group, or the product's id if it has none.</param>
/// <param name="Name">The name, or the id if the catalogue does not have it.</param>
/// <param name="Views">The number of product views.</param>
/// <param name="Carts">The number of additions to a cart.</param>
/// <param name="Purchases">The number of orders that contain it.</param>
/// <param name="Rate">Purchases per view.</param>
/// <param name="MaxRate">The upper end of the rate's 95 % confidence interval, which ranks the list.</param>
public sealed record RarelyBoughtProduct(
    string GroupId, string Name, long Views, long Carts, long Purchases, double Rate, double MaxRate);

/// <summary>A variant group that is often returned.</summary>
/// <param name="GroupId">The variant group, or the product's id if it has none.</param>
/// <param name="Name">The name, or the id if the catalogue does not have it.</param>
/// <param name="Sold">The units ordered in the period.</param>
/// <param name="Returned">The units refunded in the period, without cancellations.</param>
/// <param name="Refunds">The value of its refunds and cancellations, in minor units.</param>
/// <param name="Rate">Returned units per unit sold.</param>
/// <param name="MinRate">The lower end of the rate's 95 % confidence interval, which ranks the list.</param>
public sealed record OftenReturnedProduct(
    string GroupId, string Name, long Sold, long Returned, long Refunds, double Rate, double MinRate);
