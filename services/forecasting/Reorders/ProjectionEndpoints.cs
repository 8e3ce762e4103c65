using System.Globalization;
using Ecom.Forecasting.Algorithms.Inventory;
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
            return ApiErrors.Invalid("days", $"Use 1 to {ProductStock.YearDays} days.");
        }

        if (format is not (CsvFile.Json or CsvFile.Csv))
        {
            return ApiErrors.Invalid("format", $"Use {CsvFile.Json} or {CsvFile.Csv}.");
        }

        var product = await products.FindAsync(productId, cancellation);
        if (product is not { Stock: not null, IsStocked: true })
        {
            return ApiErrors.NotFound(
                "No stock projection",
                product is { IsStocked: false }
                    ? "The product is a bundle or an add-on, or is no longer sold."
                    : "The product or its stock is unknown. Send it to ingestion first (PUT /v1/products).");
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
            Returns = product.Returns is { } returns ? Summarize(returns) : null,
        };

        ProjectedOrder ToOrder(PlannedOrder order) =>
            new(product.Today.AddDays(order.Day), product.Today.AddDays(order.ArrivalDay), order.Quantity);
    }

    private static double Round(double units) => Math.Round(units, 2);

    private static ProductReturns Summarize(ReturnEstimate estimate) => new(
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
