using System.Text.Json.Serialization;
using Ecom.Api.Forecasting;

namespace Ecom.Console.Stock;

/// <summary>The terms that a supplier sets and a product can override. A null value is inherited.</summary>
public abstract record DeliveryTerms
{
    public int? LeadTimeDays { get; set; }

    public double? LeadTimeDeviation { get; set; }

    public int? MinimumQuantity { get; set; }

    public int? PackSize { get; set; }

    public long? OrderCost { get; set; }
}

/// <summary>The form for a supplier's terms.</summary>
public sealed record SupplierTerms : DeliveryTerms
{
    public string? Name { get; set; }

    public string? Address { get; set; }

    public string? Currency { get; set; }

    public long? MinimumOrderValue { get; set; }

    public string[] OrderDays { get; set; } = [];

    public List<PeriodInput> ClosedPeriods { get; init; } = [];

    public bool HasOrderDay(DayOfWeek day) => OrderDays.Contains($"{day}", StringComparer.OrdinalIgnoreCase);
}

/// <summary>The days of a supplier's holiday.</summary>
public sealed record PeriodInput
{
    public DateOnly? FirstDay { get; set; }

    public DateOnly? LastDay { get; set; }
}

/// <summary>The form for a product's own terms.</summary>
public sealed record SupplyTerms : DeliveryTerms
{
    public const string DefaultPolicy = "order_up_to";

    public static IReadOnlyList<(string Value, string Text)> Policies { get; } =
    [
        (DefaultPolicy, "Top up to a target"),
        ("fixed_quantity", "Order a fixed quantity"),
        ("base_stock", "Replace what was sold"),
        ("once", "Order once"),
    ];

    public string? Supplier { get; set; }

    public long? UnitCost { get; set; }

    public string? ArticleNumber { get; set; }

    public long? SupplierPrice { get; set; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWriting)]
    public string? SupplierCurrency { get; init; }

    public string? Policy { get; set; }

    public int? CoverDays { get; set; }

    public int? OrderQuantity { get; set; }

    public DateOnly? LastDay { get; set; }

    public double? ServiceLevel { get; set; }

    public long? ShortageCost { get; set; }

    public long? HoldingCost { get; set; }

    public static string Describe(string? policy) => Policies.First(one => one.Value == (policy ?? DefaultPolicy)).Text;
}

/// <summary>All suppliers of the shop.</summary>
public sealed record SupplierDirectory(IReadOnlyList<Supplier> All)
{
    public Supplier? Find(string? id) => All.FirstOrDefault(supplier => supplier.SupplierId == id);

    public string GetName(string? id) => Find(id)?.Name ?? id ?? "No supplier";

    public IEnumerable<(string, string)> GetOptions(string none) =>
        [("", none), .. All.Select(supplier => (supplier.SupplierId, supplier.Name))];
}
