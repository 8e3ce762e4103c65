namespace Ecom.Forecasting.Suppliers;

/// <summary>Validates supply terms from a request or a file.</summary>
internal static class SupplyRules
{
    private const string UpTo = "order_up_to";
    private static readonly string[] _policies = [UpTo, "fixed_quantity", "base_stock", "once"];

    /// <param name="sent">The terms to validate.</param>
    /// <param name="supplierDays">The supplier's lead time, or null if it is unknown.</param>
    /// <param name="today">The current day in the shop's time zone.</param>
    /// <param name="options">The defaults for terms that are not set.</param>
    /// <returns>The validation errors by field.</returns>
    public static Dictionary<string, string[]> Validate(
        ProductSupply sent, int? supplierDays, DateOnly today, ForecastingOptions options)
    {
        var terms = new SupplyTerms(options);
        terms.CheckName("productId", sent.ProductId);
        terms.CheckName("supplier", sent.Supplier);
        terms.CheckQuantities(sent.MinimumQuantity, sent.PackSize);
        terms.CheckHorizon(
            sent.LeadTimeDays ?? supplierDays,
            sent.LeadTimeDeviation,
            sent.Policy is null or UpTo ? sent.CoverDays : 0);
        terms.Check(sent.UnitCost is not < 0, "unitCost", "At least 0.");
        CheckPolicy(terms, sent, today, options);
        CheckCosts(terms, sent);
        return terms.Problems;
    }

    /// <summary>Validates a supplier's terms, which must also be compatible with those of its products.</summary>
    public static async Task<Dictionary<string, string[]>> ValidateAsync(
        Supplier sent, SupplierStore suppliers, ForecastingOptions options, CancellationToken cancellation)
    {
        var terms = new SupplyTerms(options);
        terms.CheckName("supplierId", sent.SupplierId);
        terms.CheckName("name", sent.Name == sent.SupplierId ? null : sent.Name);
        terms.CheckQuantities(sent.MinimumQuantity, sent.PackSize);
        terms.CheckHorizon(sent.LeadTimeDays, sent.LeadTimeDeviation, coverDays: null);
        terms.Check(sent.OrderCost is not < 0, "orderCost", "At least 0.");
        var cover = options.HorizonDays - options.ReviewDays - (sent.LeadTimeDays ?? options.LeadTimeDays);
        if (terms.Problems.Count == 0
            && await suppliers.FindExcessCoverAsync(sent.SupplierId, cover, cancellation) is { } product)
        {
            terms.Check(false, "leadTimeDays", $"This plus the coverDays of {product} exceeds the horizon.");
        }

        return terms.Problems;
    }

    private static void CheckPolicy(SupplyTerms terms, ProductSupply sent, DateOnly today, ForecastingOptions options)
    {
        terms.Check(
            sent.Policy is null || _policies.Contains(sent.Policy), "policy", $"{string.Join(", ", _policies)}.");
        terms.Check(sent.CoverDays is null || sent.Policy is null or UpTo, "coverDays", "Only of order_up_to.");
        terms.Check(
            sent.Policy == "fixed_quantity"
                ? sent.OrderQuantity is >= 1 and <= SupplyTerms.MaxUnits
                : sent.OrderQuantity is null,
            "orderQuantity",
            $"1 to {SupplyTerms.MaxUnits} of fixed_quantity, none of any other policy.");
        var furthest = today.AddDays(options.HorizonDays - 1);
        terms.Check(
            sent.Policy == "once" ? sent.LastDay >= today && sent.LastDay <= furthest : sent.LastDay is null,
            "lastDay",
            $"Of once, none of any other policy; today to {furthest:yyyy-MM-dd}, which forecasts reach "
                + "(Forecasting:HorizonDays).");
    }

    private static void CheckCosts(SupplyTerms terms, ProductSupply sent)
    {
        terms.Check(sent.ServiceLevel is null or (>= 0.5 and <= 0.9999), "serviceLevel", "0.5 to 0.9999.");
        var hasCosts = sent.ShortageCost is not null || sent.HoldingCost is not null;
        terms.Check(!hasCosts || sent.ServiceLevel is null, "serviceLevel", "Either this or both costs.");
        var ratio = (double?)sent.ShortageCost / ((double?)sent.ShortageCost + sent.HoldingCost);
        terms.Check(
            !hasCosts || (sent is { ShortageCost: > 0, HoldingCost: > 0 } && ratio is >= 0.5 and <= 0.9999),
            "shortageCost",
            "With holdingCost, both above 0. The service level, shortageCost / (shortageCost + holdingCost), is 0.5 to "
                + "0.9999.");
        terms.Check(
            sent.OrderCost is null
                || (sent.OrderCost >= 0 && sent.CoverDays is null && sent.Policy is null or UpTo),
            "orderCost",
            "At least 0, and only for order_up_to without coverDays, which it determines.");
    }
}

/// <summary>Collects the validation errors of supply terms.</summary>
internal sealed class SupplyTerms(ForecastingOptions options)
{
    public const int MaxIdLength = 100;
    public const int MaxUnits = 1_000_000;

    /// <summary>The errors by field.</summary>
    public Dictionary<string, string[]> Problems { get; } = [];

    public void Check(bool isValid, string field, string problem)
    {
        if (!isValid)
        {
            Problems.TryAdd(field, [problem]);
        }
    }

    public void CheckName(string field, string? name) =>
        Check(name is not { Length: 0 or > MaxIdLength }, field, $"1 to {MaxIdLength} characters.");

    public void CheckQuantities(int? minimum, int? pack)
    {
        Check(minimum is not (< 1 or > MaxUnits), "minimumQuantity", $"1 to {MaxUnits}.");
        Check(pack is not (< 1 or > MaxUnits), "packSize", $"1 to {MaxUnits}.");
    }

    /// <summary>
    /// Checks that the terms fit within the forecast horizon. Null values use the options, and the default cover is
    /// shortened to fit.
    /// </summary>
    public void CheckHorizon(int? leadTimeDays, double? deviation, int? coverDays)
    {
        Check(leadTimeDays is not < 0, "leadTimeDays", "At least 0.");
        Check(coverDays is not < 0, "coverDays", "At least 0.");
        Check(
            deviation is null || (deviation >= 0 && deviation <= options.HorizonDays),
            "leadTimeDeviation",
            $"0 to {options.HorizonDays} days.");
        var reach = (long)(leadTimeDays ?? options.LeadTimeDays) + options.ReviewDays + (coverDays ?? 0);
        var parts = coverDays > 0
            ? $"Lead time, review ({options.ReviewDays}) and cover"
            : $"Lead time and review ({options.ReviewDays})";
        Check(
            reach <= options.HorizonDays,
            "leadTimeDays",
            $"{parts} are {reach} days, but forecasts reach {options.HorizonDays} (Forecasting:HorizonDays).");
    }
}
