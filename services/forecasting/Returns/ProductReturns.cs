namespace Ecom.Forecasting.Returns;

/// <summary>What is known about a product's returns.</summary>
/// <param name="Rate">The share of sold units that is expected to come back, from 0 to 1.</param>
/// <param name="DelayDays">The mean number of days from a sale to its return.</param>
/// <param name="ResaleShare">The share of returned units that can be sold again, from 0 to 1.</param>
/// <param name="SoldUnits">The units sold in the last year. With few, the figures follow similar products.</param>
/// <param name="ReturnedUnits">The number of those units that have come back so far.</param>
/// <param name="AssumedUnits">The returned units that count as resaleable because their refund does not say.</param>
/// <param name="Warning">Explains refunds of more units than were sold; otherwise null.</param>
internal sealed record ProductReturns(
    double Rate,
    double DelayDays,
    double ResaleShare,
    long SoldUnits,
    long ReturnedUnits,
    long AssumedUnits,
    string? Warning)
{
    public static ProductReturns From(ReturnEstimate estimate) => new(
        Math.Round(estimate.Rate, 3),
        Math.Round(estimate.DelayDays, 1),
        Math.Round(estimate.ResaleShare, 3),
        estimate.Sold,
        estimate.Returned,
        estimate.Assumed,
        estimate.Excess > 0 ? Explain(estimate) : null);

    private static string Explain(ReturnEstimate estimate) =>
        $"Refunds name {estimate.Excess} more {(estimate.Excess == 1 ? "unit" : "units")} than were sold, so "
            + (estimate.Rate > 0 ? "only the sold ones count. " : "the plan counts on no returns. ")
            + "Look for missing orders, and for refunds that were sent twice.";
}
