using Ecom.Forecasting.Storage;

namespace Ecom.Forecasting.Endpoints;

/// <summary>What is refused of the way in which a product is bought, by request or in a sheet.</summary>
internal static class SupplyRules
{
    private const string UpTo = "order_up_to";
    private static readonly string[] _policies = [UpTo, "fixed_quantity", "base_stock", "once"];

    /// <param name="told">What was told.</param>
    /// <param name="supplierDays">Lead time of its supplier; null if nothing is known of it.</param>
    /// <param name="today">The shop's day.</param>
    /// <param name="options">What holds where nothing is told.</param>
    /// <returns>By field; empty if all can be.</returns>
    public static Dictionary<string, string[]> ProblemsOf(
        ProductSupply told, int? supplierDays, DateOnly today, ForecastingOptions options)
    {
        var terms = new SupplyTerms(options);
        terms.CheckName("productId", told.ProductId);
        terms.CheckName("supplier", told.Supplier);
        terms.CheckQuantities(told.MinimumQuantity, told.PackSize);
        terms.CheckReach(
            told.LeadTimeDays ?? supplierDays,
            told.LeadTimeDeviation,
            told.Policy is null or UpTo ? told.CoverDays : 0);
        terms.Check(told.UnitCost is not < 0, "unitCost", "At least 0.");
        CheckPolicy(terms, told, today, options);
        CheckCosts(terms, told);
        return terms.Problems;
    }

    /// <summary>The same of a supplier's terms, which must also suit those of its products.</summary>
    public static async Task<Dictionary<string, string[]>> ProblemsOfAsync(
        Supplier told, SupplierStore suppliers, ForecastingOptions options, CancellationToken cancellation)
    {
        var terms = new SupplyTerms(options);
        terms.CheckName("supplierId", told.SupplierId);
        terms.CheckName("name", told.Name == told.SupplierId ? null : told.Name);
        terms.CheckQuantities(told.MinimumQuantity, told.PackSize);
        terms.CheckReach(told.LeadTimeDays, told.LeadTimeDeviation, coverDays: null);
        terms.Check(told.OrderCost is not < 0, "orderCost", "At least 0.");
        var cover = options.HorizonDays - options.ReviewDays - (told.LeadTimeDays ?? options.LeadTimeDays);
        if (terms.Problems.Count == 0
            && await suppliers.FindTooFarAsync(told.SupplierId, cover, cancellation) is { } product)
        {
            terms.Check(false, "leadTimeDays", $"Forecasts do not reach over this and the coverDays of {product}.");
        }

        return terms.Problems;
    }

    private static void CheckPolicy(SupplyTerms terms, ProductSupply told, DateOnly today, ForecastingOptions options)
    {
        terms.Check(
            told.Policy is null || _policies.Contains(told.Policy), "policy", $"{string.Join(", ", _policies)}.");
        terms.Check(told.CoverDays is null || told.Policy is null or UpTo, "coverDays", "Only of order_up_to.");
        terms.Check(
            told.Policy == "fixed_quantity"
                ? told.OrderQuantity is >= 1 and <= SupplyTerms.MostUnits
                : told.OrderQuantity is null,
            "orderQuantity",
            $"1 to {SupplyTerms.MostUnits} of fixed_quantity, none of any other policy.");
        var furthest = today.AddDays(options.HorizonDays - 1);
        terms.Check(
            told.Policy == "once" ? told.LastDay >= today && told.LastDay <= furthest : told.LastDay is null,
            "lastDay",
            $"Of once, none of any other policy; today to {furthest:yyyy-MM-dd}, which forecasts reach "
                + "(Forecasting:HorizonDays).");
    }

    private static void CheckCosts(SupplyTerms terms, ProductSupply told)
    {
        terms.Check(told.ServiceLevel is null or (>= 0.5 and <= 0.9999), "serviceLevel", "0.5 to 0.9999.");
        var hasCosts = told.ShortageCost is not null || told.HoldingCost is not null;
        terms.Check(!hasCosts || told.ServiceLevel is null, "serviceLevel", "Either this or both costs.");
        var ratio = (double?)told.ShortageCost / ((double?)told.ShortageCost + told.HoldingCost);
        terms.Check(
            !hasCosts || (told is { ShortageCost: > 0, HoldingCost: > 0 } && ratio is >= 0.5 and <= 0.9999),
            "shortageCost",
            "With holdingCost, both above 0. The service level, shortageCost / (shortageCost + holdingCost), is 0.5 to "
                + "0.9999.");
        terms.Check(
            told.OrderCost is null
                || (told.OrderCost >= 0 && told.CoverDays is null && told.Policy is null or UpTo),
            "orderCost",
            "At least 0, of order_up_to without coverDays: these follow from it.");
    }
}
