using Ecom.Forecasting.Endpoints;
using Ecom.Forecasting.Storage;
using Ecom.ServiceDefaults;

namespace Ecom.Forecasting.PlanFiles;

/// <summary>Imports products' supply terms from a file. Terms without a column are unchanged.</summary>
internal sealed class SupplyFile(
    PlanFile file, SupplyStore supplies, SupplierStore suppliers, ForecastingOptions options, Shop shop)
{
    public static string[] Needed { get; } = ["productId"];

    public static string[] Others { get; } =
    [
        "supplier", "leadTimeDays", "leadTimeDeviation", "coverDays", "serviceLevel", "minimumQuantity", "packSize",
        "unitCost", "policy", "orderQuantity", "lastDay", "shortageCost", "holdingCost", "orderCost",
    ];

    /// <summary>Saves the valid lines and rejects the others.</summary>
    /// <param name="by">The client name of the API key.</param>
    /// <param name="at">The time of the change.</param>
    /// <param name="cancellation">Cancels the import between two lines.</param>
    public async Task SaveAsync(string by, DateTimeOffset at, CancellationToken cancellation)
    {
        var known = (await suppliers.ReadAsync(null, 0, int.MaxValue, cancellation))
            .ToDictionary(one => one.SupplierId);
        foreach (var (line, stated) in file.Read(line => Of(line, by, at)))
        {
            var sent = await supplies.FindOwnAsync(stated.ProductId, cancellation) is { } before
                ? Keep(before, line, stated) : stated;
            var supplier = sent.Supplier is null ? null : known.GetValueOrDefault(sent.Supplier);
            var problems = SupplyRules.ProblemsOf(sent, supplier?.LeadTimeDays, shop.DayOf(at), options);
            if (problems.Count == 0)
            {
                await supplies.SaveAsync(sent, cancellation);
            }
            else
            {
                var (field, why) = problems.First();
                file.Refuse(line, field, why[0]);
            }
        }
    }

    private static ProductSupply Keep(ProductSupply before, PlanLine line, ProductSupply stated)
    {
        return stated with
        {
            Supplier = Entered("supplier", stated.Supplier, before.Supplier),
            LeadTimeDays = Entered("leadTimeDays", stated.LeadTimeDays, before.LeadTimeDays),
            LeadTimeDeviation = Entered("leadTimeDeviation", stated.LeadTimeDeviation, before.LeadTimeDeviation),
            CoverDays = Entered("coverDays", stated.CoverDays, before.CoverDays),
            ServiceLevel = Entered("serviceLevel", stated.ServiceLevel, before.ServiceLevel),
            MinimumQuantity = Entered("minimumQuantity", stated.MinimumQuantity, before.MinimumQuantity),
            PackSize = Entered("packSize", stated.PackSize, before.PackSize),
            UnitCost = Entered("unitCost", stated.UnitCost, before.UnitCost),
            Policy = Entered("policy", stated.Policy, before.Policy),
            OrderQuantity = Entered("orderQuantity", stated.OrderQuantity, before.OrderQuantity),
            LastDay = Entered("lastDay", stated.LastDay, before.LastDay),
            ShortageCost = Entered("shortageCost", stated.ShortageCost, before.ShortageCost),
            HoldingCost = Entered("holdingCost", stated.HoldingCost, before.HoldingCost),
            OrderCost = Entered("orderCost", stated.OrderCost, before.OrderCost),
        };

        T Entered<T>(string column, T now, T then) => line.Has(column) ? now : then;
    }

    private ProductSupply Of(PlanLine line, string by, DateTimeOffset at) => new()
    {
        ProductId = line.NeededText("productId"),
        Supplier = line.Text("supplier"),
        LeadTimeDays = line.Whole("leadTimeDays"),
        LeadTimeDeviation = line.Share("leadTimeDeviation"),
        CoverDays = line.Whole("coverDays"),
        ServiceLevel = line.Share("serviceLevel"),
        MinimumQuantity = line.Whole("minimumQuantity"),
        PackSize = line.Whole("packSize"),
        UnitCost = line.Money("unitCost", shop.MinorDigits),
        Policy = line.Text("policy"),
        OrderQuantity = line.Whole("orderQuantity"),
        LastDay = line.Day("lastDay"),
        ShortageCost = line.Money("shortageCost", shop.MinorDigits),
        HoldingCost = line.Money("holdingCost", shop.MinorDigits),
        OrderCost = line.Money("orderCost", shop.MinorDigits),
        UpdatedAt = at,
        UpdatedBy = by,
    };
}
