using Ecom.Forecasting.Api;
using Ecom.Forecasting.Sales;
using Ecom.Forecasting.Suppliers;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Shops;
using Ecom.Storage.Postgres;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Forecasting.BuyingPlans;

/// <summary>Endpoints for the purchases of the next twelve months.</summary>
internal static class BuyingPlanEndpoints
{
    private const int MaxPageSize = 100_000;
    private const string Order = "order";
    private const string Delivery = "delivery";
    private const string By = "Whether a purchase counts in the month of its `order` or of its `delivery`.";

    private static readonly SortFields<Func<ProductBuyingPlan, object?>> _sortFields = new(
        ("lastDayToOrder", row => row.LastDayToOrder),
        ("orderOn", row => row.OrderOn),
        ("name", row => (row.Name ?? row.ProductId).ToUpperInvariant()),
        ("units", row => row.Total.Units),
        ("value", row => row.Total.Value));

    public static void MapBuyingPlan(this IEndpointRouteBuilder app)
    {
        app.MapGet("/v1/buying-plan", GetBuyingPlan)
            .WithParameter("by", By)
            .WithSummary("Returns twelve months of purchases by month and supplier, beside last year.")
            .WithDescription("The plan contains the purchase orders, and the orders that will be proposed if sales "
                + "follow the forecast. It counts on returns, and leaves out products whose stock is unknown. "
                + "`format=csv` returns one row for each supplier and month.")
            .RequireScope(Scopes.Read, Scopes.View);
        app.MapGet("/v1/buying-plan/products", GetBuyingPlanProducts)
            .WithParameter("by", By)
            .WithParameter("month", "A month of the plan, such as 2030-03. The default is all twelve.")
            .WithParameter("missing", "Selects the products without a known `cost`, `stock` or `supplier`.")
            .WithParameter("search", TextSearch.ProductDescription)
            .WithParameter("sort", _sortFields.Description)
            .WithSummary("Lists the products that the buying plan buys, by default the most urgent first.")
            .RequireScope(Scopes.Read, Scopes.View);
    }

    private static async Task<Results<Ok<BuyingPlan>, FileContentHttpResult, ValidationProblem>> GetBuyingPlan(
        BuyingPlanner planner,
        SupplierStore suppliers,
        Shop shop,
        TimeProvider clock,
        CancellationToken cancellation,
        string? supplier = null,
        string by = Order,
        string format = CsvFile.Json)
    {
        var problem = ListQuery.ValidatePage(format, null, MaxPageSize) ?? Validate("by", by, Order, Delivery)
            ?? await SupplierQuery.ValidateAsync(suppliers, supplier, cancellation);
        if (problem is not null)
        {
            return ApiErrors.Invalid(problem);
        }

        var year = new PlanYear(shop.GetDay(clock.GetUtcNow()));
        var rows = await planner.PlanAsync(year, supplier, by == Delivery, cancellation);
        var names = new SupplierNames(await suppliers.ReadAsync(supplier, 0, int.MaxValue, cancellation));
        SupplierBuyingPlan[] parts =
        [
            .. from products in rows.GroupBy(row => row.Product.Supplier)
               let months = SumMonths(products)
               let total = BuyingFigures.Sum(months)
               orderby total.Value descending, total.Units descending, products.Key
               select new SupplierBuyingPlan(products.Key, names.Find(products.Key)?.Name, total, months),
        ];
        if (format == CsvFile.Csv)
        {
            return ToCsv(
                "buying-plan",
                parts.SelectMany(part => part.Months, (part, month) => (Part: part, Month: month)),
                row => row.Month,
                ("supplier", row => row.Part.Supplier),
                ("name", row => row.Part.Name));
        }

        var all = SumMonths(rows);
        return TypedResults.Ok(new BuyingPlan(
            shop.BaseCurrency,
            BuyingFigures.Sum(all),
            all,
            parts,
            rows.Where(row => row.LacksCost).DistinctBy(row => row.Product.ProductId).Count(),
            rows.Count(row => row.LacksStock)));

        BuyingFigures[] SumMonths(IEnumerable<ProductPurchases> some) =>
            [.. year.Names.Select((name, month) => BuyingFigures.Sum(some.Select(row => row.GetCounted(month)), name))];
    }

    private static async Task<Results<Ok<IReadOnlyList<ProductBuyingPlan>>, FileContentHttpResult, ValidationProblem>>
        GetBuyingPlanProducts(
        BuyingPlanner planner,
        SearchQuery products,
        SupplierStore suppliers,
        Shop shop,
        TimeProvider clock,
        [AsParameters] OffsetPaging paging,
        CancellationToken cancellation,
        string? supplier = null,
        string? month = null,
        string? missing = null,
        string? search = null,
        string sort = "lastDayToOrder",
        string by = Order,
        string format = CsvFile.Json,
        int? limit = null)
    {
        var year = new PlanYear(shop.GetDay(clock.GetUtcNow()));
        var problem = ListQuery.ValidatePage(format, limit, MaxPageSize)
            ?? Validate("by", by, Order, Delivery) ?? Validate("month", month, year.Names)
            ?? Validate("missing", missing, "cost", "stock", "supplier")
            ?? await SupplierQuery.ValidateAsync(suppliers, supplier, cancellation);
        if (problem is not null)
        {
            return ApiErrors.Invalid(problem);
        }

        var all = await planner.PlanAsync(year, supplier, by == Delivery, cancellation);
        var matches = await products.FindAsync(search, all.Select(row => row.Product.ProductId), cancellation);
        var found = all
            .Where(row => missing switch
            {
                "cost" => row.LacksCost,
                "stock" => row.LacksStock,
                "supplier" => row.Product.Supplier is null,
                _ => true,
            })
            .Select(row => row.ToPlan(month))
            .Where(row => (row.Total.Units > 0 || missing == "stock") && matches.Contains(row.ProductId))
            .OrderBy(row => (row.ProductId, row.Supplier))
            .ToArray();
        var count = ListQuery.MaxRows(format, limit);
        paging.SetTotal(found.Length);
        var rows = paging.Page([.. _sortFields.Apply(found, sort).Skip(paging.Offset).Take(count)], count);
        return format == CsvFile.Json ? TypedResults.Ok(rows) : ToCsv(
            "buying-plan-products",
            rows,
            row => row.Total,
            ("supplier", row => row.Supplier),
            ("product", row => row.ProductId),
            ("name", row => row.Name),
            ("stock", row => row.Stock),
            ("unitCostMinorUnits", row => row.UnitCost),
            ("orderOn", row => $"{row.OrderOn:O}"),
            ("lastDayToOrder", row => $"{row.LastDayToOrder:O}"));
    }

    private static FieldErrors? Validate(string name, string? value, params string[] allowed) =>
        value is null || allowed.Contains(value)
            ? null
            : (name, $"Use one of {string.Join(", ", allowed)}.");

    private static FileContentHttpResult ToCsv<T>(
        string name, IEnumerable<T> rows, Func<T, BuyingFigures> figures, params (string, Func<T, object?>)[] first) =>
        CsvFile.Create(
            name,
            rows,
            [
                .. first,
                ("month", row => figures(row).Month),
                ("units", row => figures(row).Units),
                ("valueMinorUnits", row => figures(row).Value),
                ("plannedUnits", row => figures(row).PlannedUnits),
                ("plannedValueMinorUnits", row => figures(row).PlannedValue),
                ("orderedUnits", row => figures(row).OrderedUnits),
                ("orderedValueMinorUnits", row => figures(row).OrderedValue),
                ("unitsWithoutCost", row => figures(row).UnitsWithoutCost),
                ("forecastUnits", row => figures(row).ForecastUnits),
                ("lastYearOrderedUnits", row => figures(row).LastYearOrderedUnits),
                ("lastYearOrderedValueMinorUnits", row => figures(row).LastYearOrderedValue),
                ("lastYearSoldUnits", row => figures(row).LastYearSoldUnits),
                ("lastYearSoldCostMinorUnits", row => figures(row).LastYearSoldCost),
                ("netForecastUnits", row => figures(row).NetForecastUnits),
            ]);
}
