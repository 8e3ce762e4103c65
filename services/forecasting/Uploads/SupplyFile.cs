using Ecom.Forecasting.Sales;
using Ecom.Forecasting.Sheets;
using Ecom.Forecasting.Suppliers;
using Ecom.Shops;

namespace Ecom.Forecasting.Uploads;

/// <summary>Imports products' supply terms from a file. Terms without a column are unchanged.</summary>
internal sealed class SupplyFile(
    PlanFile file,
    SupplyStore supplies,
    SupplierStore suppliers,
    SalesStore sales,
    Shop shop)
{
    private const int MaxExamples = 5;

    public static string[] Required { get; } = ["productId"];

    public static string[] Optional { get; } =
    [
        "supplier", "leadTimeDays", "leadTimeDeviation", "coverDays", "serviceLevel", "minimumQuantity", "packSize",
        "unitCost", "policy", "orderQuantity", "lastDay", "shortageCost", "holdingCost", "orderCost",
        "supplierSku", "supplierPrice",
    ];

    /// <summary>Saves the valid lines and rejects the others.</summary>
    /// <param name="by">The person or API key.</param>
    /// <param name="at">The time of the change.</param>
    /// <param name="cancellation">Cancels the import between two lines.</param>
    public async Task SaveAsync(string by, DateTimeOffset at, CancellationToken cancellation)
    {
        var names = new SupplierNames(await suppliers.ReadAsync(null, 0, int.MaxValue, cancellation));
        var stored = (await supplies.ReadOwnAsync(null, null, 0, int.MaxValue, cancellation))
            .ToDictionary(one => one.ProductId);
        var lines = file.ReadUnique(
            line => AddSupplier(ParseLine(line, by, at), line, names, stored), one => one.ProductId);
        var saved = new List<string>();
        foreach (var (line, parsed) in lines)
        {
            var before = await supplies.FindOwnAsync(parsed.ProductId, cancellation);
            var merged = before is null ? parsed : Merge(before, line, parsed);
            var (sent, problems) = PurchasingTerms.Complete(
                merged, before, names.Find(merged.Supplier)?.Currency, shop);
            if (problems.Count == 0)
            {
                await supplies.SaveAsync(sent, cancellation);
                file.Saved(line, sent.ProductId, before, sent);
                saved.Add(sent.ProductId);
            }
            else
            {
                var (field, why) = problems.First();
                file.Reject(line, field, why[0]);
            }
        }

        if (await sales.FindUnknownAsync([.. saved], cancellation) is { Count: > 0 } unknown)
        {
            file.Warn($"The catalogue lacks {unknown.Count} of these products, such as "
                + $"{string.Join(", ", unknown.Take(MaxExamples))}. Their terms apply once they are added.");
        }
    }

    private static ProductSupply Merge(ProductSupply before, PlanLine line, ProductSupply parsed)
    {
        return parsed with
        {
            Supplier = Entered("supplier", parsed.Supplier, before.Supplier),
            LeadTimeDays = Entered("leadTimeDays", parsed.LeadTimeDays, before.LeadTimeDays),
            LeadTimeDeviation = Entered("leadTimeDeviation", parsed.LeadTimeDeviation, before.LeadTimeDeviation),
            CoverDays = Entered("coverDays", parsed.CoverDays, before.CoverDays),
            ServiceLevel = Entered("serviceLevel", parsed.ServiceLevel, before.ServiceLevel),
            MinimumQuantity = Entered("minimumQuantity", parsed.MinimumQuantity, before.MinimumQuantity),
            PackSize = Entered("packSize", parsed.PackSize, before.PackSize),
            UnitCost = Entered("unitCost", parsed.UnitCost, parsed.SupplierPrice > 0 ? null : before.UnitCost),
            Policy = Entered("policy", parsed.Policy, before.Policy),
            OrderQuantity = Entered("orderQuantity", parsed.OrderQuantity, before.OrderQuantity),
            LastDay = Entered("lastDay", parsed.LastDay, before.LastDay),
            ShortageCost = Entered("shortageCost", parsed.ShortageCost, before.ShortageCost),
            HoldingCost = Entered("holdingCost", parsed.HoldingCost, before.HoldingCost),
            OrderCost = Entered("orderCost", parsed.OrderCost, before.OrderCost),
        };

        T Entered<T>(string column, T now, T then) => line.Has(column) ? now : then;
    }

    private ProductSupply AddSupplier(
        ProductSupply terms, PlanLine line, SupplierNames names, Dictionary<string, ProductSupply> stored)
    {
        var id = line.Has("supplier")
            ? names.GetId(line.Value("supplier"))
            : stored.GetValueOrDefault(terms.ProductId)?.Supplier;
        var currency = names.Find(id)?.Currency ?? shop.BaseCurrency;
        return terms with
        {
            Supplier = id,
            ArticleNumber = line.Has("supplierSku") ? line.Value("supplierSku") ?? "" : null,
            SupplierPrice = line.Has("supplierPrice")
                ? line.Money("supplierPrice", ExchangeRate.GetDigits(currency), currency) ?? 0
                : null,
        };
    }

    private ProductSupply ParseLine(PlanLine line, string by, DateTimeOffset at) => new()
    {
        ProductId = line.RequiredText("productId"),
        LeadTimeDays = line.Integer("leadTimeDays"),
        LeadTimeDeviation = line.Share("leadTimeDeviation"),
        CoverDays = line.Integer("coverDays"),
        ServiceLevel = line.Share("serviceLevel"),
        MinimumQuantity = line.Integer("minimumQuantity"),
        PackSize = line.Integer("packSize"),
        UnitCost = line.Money("unitCost", shop.MinorDigits),
        Policy = line.Text("policy"),
        OrderQuantity = line.Integer("orderQuantity"),
        LastDay = line.Day("lastDay"),
        ShortageCost = line.Money("shortageCost", shop.MinorDigits),
        HoldingCost = line.Money("holdingCost", shop.MinorDigits),
        OrderCost = line.Money("orderCost", shop.MinorDigits),
        UpdatedAt = at,
        UpdatedBy = by,
    };
}
