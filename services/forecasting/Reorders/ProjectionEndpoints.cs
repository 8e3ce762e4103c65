using System.Globalization;
using Ecom.Algorithms.Inventory;
using Ecom.Forecasting.Api;
using Ecom.Forecasting.Returns;
using Ecom.Forecasting.Sales;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Forecasting.Reorders;

/// <summary>The endpoint for a product's expected stock.</summary>
internal static class ProjectionEndpoints
{
    public static void MapProjections(this IEndpointRouteBuilder app) =>
        app.MapGet("/v1/products/{productId}/stock-projection", GetStockProjection)
            .WithName(nameof(GetStockProjection))
            .WithParameter("days", "The number of days to return, from 1 to 365.")
            .ProducesErrors(404)
            .WithSummary("Projects a product's stock day by day.")
            .WithDescription("The projection starts today. It shows the stock with the open orders alone, and with "
                + "the orders that Ecom expects to propose. `format=csv` returns the days as a CSV file.")
            .RequireScope(Scopes.Read, Scopes.View);

    private static async Task<Results<Ok<ProjectedStock>, FileContentHttpResult, ValidationProblem, ProblemHttpResult>>
        GetStockProjection(
        string productId,
        ProductStockReader products,
        StockStore stock,
        CancellationToken cancellation,
        int days = ProductStock.YearDays,
        string format = CsvFile.Json)
    {
        if (days is < 1 or > ProductStock.YearDays)
        {
            return Invalid.Field("days", $"Use 1 to {ProductStock.YearDays} days.");
        }

        if (format is not (CsvFile.Json or CsvFile.Csv))
        {
            return Invalid.Field("format", $"Use {CsvFile.Json} or {CsvFile.Csv}.");
        }

        var product = await products.FindAsync(productId, cancellation);
        if (product is not { Stock: not null, IsStocked: true })
        {
            return TypedResults.Problem(
                title: "No stock projection",
                detail: product is { IsStocked: false }
                    ? "The product is a bundle or is no longer sold."
                    : "The product or its stock is unknown. Send it to ingestion first (PUT /v1/products).",
                statusCode: StatusCodes.Status404NotFound);
        }

        var first = product.Today.AddDays(-ProductStock.SameWeekdayLastYear);
        var lastYear = await stock.ReadDaysAsync(productId, first, first.AddDays(days - 1), cancellation);
        var projected = Describe(product, lastYear);
        return format == CsvFile.Json ? TypedResults.Ok(projected) : CsvFile.Create(
            "stock-projection",
            projected.Days,
            ("day", row => row.Day.ToString("O", CultureInfo.InvariantCulture)),
            ("demand", row => row.Demand),
            ("arriving", row => row.Arriving),
            ("stock", row => row.Stock),
            ("unitsLost", row => row.UnitsLost),
            ("plannedStock", row => row.PlannedStock),
            ("lastYearStock", row => row.LastYearStock),
            ("returning", row => row.Returning));
    }

    internal static ProjectedStock Describe(ProductStock product, IReadOnlyList<StockDay> lastYear)
    {
        var (review, projection) = (new StockReview(product), product.Projection);
        var plan = projection.Plan(lastYear.Count);
        var arriving = projection.Deliveries.ToLookup(delivery => delivery.Day, delivery => delivery.Units);
        var demand = projection.Outlook.Sum(0, Math.Min(lastYear.Count, projection.EndDay));
        return new ProjectedStock(
            product.ProductId,
            review.State!,
            product.Stock!.Value,
            product.BackOrders,
            projection.Policy.LeadTime,
            review.RunsOutOn,
            review.OrderBy,
            Round(review.Path.UnavoidableLoss),
            product.Deliveries,
            [.. plan.Orders.Select(ToOrder)],
            [
                .. lastYear.Select((before, day) => new ProjectedDay(
                    product.Today.AddDays(day),
                    Round(day < projection.EndDay ? projection.Outlook.Units[day] : 0),
                    (long)arriving[day].Sum(),
                    Round(review.Path.Stock[day]),
                    Round(review.Path.Lost[day]),
                    Round(plan.Stock[day]),
                    before.Stock)
                {
                    Returning = Round(Math.Max(0, review.Path.Returned[day])),
                }),
            ])
        {
            CanOrder = projection.CanReplenish,
            ReorderPoint = review.Order.Levels.ReorderPoint,
            OrderUpTo = review.Order.Levels.OrderUpTo,
            GrossDemand = Round(demand),
            NetDemand = Round(demand * (1 - projection.Returns.Share)),
            Returns = product.Returns is { } returns ? ProductReturns.From(returns) : null,
        };

        ProjectedOrder ToOrder(PlannedOrder order) =>
            new(product.Today.AddDays(order.Day), product.Today.AddDays(order.ArrivalDay), order.Quantity);
    }

    private static double Round(double units) => Math.Round(units, 2);
}

/// <summary>A product's expected stock from today.</summary>
/// <param name="ProductId">The product.</param>
/// <param name="State">The stock health: out_of_stock, low, overstock, unsold or healthy.</param>
/// <param name="Stock">The units on hand.</param>
/// <param name="BackOrders">The units owed to customers.</param>
/// <param name="LeadTimeDays">The number of days from an order to its arrival.</param>
/// <param name="RunsOutOn">The first day on which demand finds no stock, or null if it lasts for over a year.</param>
/// <param name="OrderBy">
/// The last day on which an order arrives before that. It can be past, and is null if no order is needed or possible.
/// </param>
/// <param name="UnitsLost">The units of demand that are lost before an order of today could arrive.</param>
/// <param name="Deliveries">The open orders that count, the earliest first.</param>
/// <param name="PlannedOrders">The orders that Ecom expects to propose on the requested days.</param>
/// <param name="Days">The requested days.</param>
internal sealed record ProjectedStock(
    string ProductId,
    string State,
    int Stock,
    int BackOrders,
    int LeadTimeDays,
    DateOnly? RunsOutOn,
    DateOnly? OrderBy,
    double UnitsLost,
    IReadOnlyList<OpenDelivery> Deliveries,
    IReadOnlyList<ProjectedOrder> PlannedOrders,
    IReadOnlyList<ProjectedDay> Days)
{
    /// <summary>False in a markdown, after a one-time purchase, or if the sale ends before an order arrives.</summary>
    public bool CanOrder { get; init; }

    /// <summary>The units at which an order is due today, allowing for returns and the supplier's calendar.</summary>
    public double ReorderPoint { get; init; }

    /// <summary>The stock level, in units, that such an order restores.</summary>
    public double OrderUpTo { get; init; }

    /// <summary>The demand of the requested days, in units.</summary>
    public double GrossDemand { get; init; }

    /// <summary>That demand less the units of it that come back and can be sold again.</summary>
    public double NetDemand { get; init; }

    /// <summary>The product's returns, or null if none are expected.</summary>
    public ProductReturns? Returns { get; init; }
}

/// <summary>An order that is due today or is expected to become due.</summary>
/// <param name="OrderOn">The day on which it is proposed.</param>
/// <param name="ArrivesOn">The day of its delivery.</param>
/// <param name="Quantity">The number of units.</param>
internal sealed record ProjectedOrder(DateOnly OrderOn, DateOnly ArrivesOn, int Quantity);

/// <summary>The expected stock on one day.</summary>
/// <param name="Day">The day.</param>
/// <param name="Demand">The expected demand, in units.</param>
/// <param name="Arriving">The units that open orders deliver.</param>
/// <param name="Stock">The units at the end of the day without new orders. Back-orders make it negative.</param>
/// <param name="UnitsLost">The units of demand that find no stock without new orders.</param>
/// <param name="PlannedStock">The units at the end of the day if all planned orders are placed.</param>
/// <param name="LastYearStock">The units 364 days earlier, or null if they are unknown.</param>
internal sealed record ProjectedDay(
    DateOnly Day,
    double Demand,
    long Arriving,
    double Stock,
    double UnitsLost,
    double PlannedStock,
    int? LastYearStock)
{
    /// <summary>The resaleable units that customers send back, without new orders.</summary>
    public double Returning { get; init; }
}
