using System.Globalization;
using System.Security.Claims;
using Ecom.Forecasting.Api;
using Ecom.Forecasting.Purchasing;
using Ecom.Forecasting.Suppliers;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Shops;
using Ecom.Storage.Audit;
using Ecom.Storage.Postgres;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.Extensions.Options;

namespace Ecom.Forecasting.Reorders;

/// <summary>Endpoints for single lines of purchase orders.</summary>
internal static class PurchaseOrderEndpoints
{
    public static void MapPurchaseOrders(this IEndpointRouteBuilder app)
    {
        app.MapGet("/v1/purchase-orders", GetPurchaseOrders)
            .WithParameter("open", "Whether to return only orders with units still to come, or only the others.")
            .WithParameter("search", TextSearch.ProductDescription)
            .WithParameter("sort", PurchaseOrderStore.SortFields.Description)
            .WithSummary("Lists the lines of all purchase orders, by default newest first.")
            .WithDescription("`state` is placed, partly_received, received or cancelled. `late=true` returns only "
                + "overdue orders. `format=csv` returns a CSV file; combine it with `supplier` to get a file for one "
                + "supplier.")
            .RequireScope(Scopes.Read, Scopes.View);
        app.MapGet("/v1/purchase-orders/{orderId:guid}", GetPurchaseOrder)
            .WithSummary("Returns a line of a purchase order.")
            .RequireScope(Scopes.Read, Scopes.View);
        app.MapPost("/v1/purchase-orders", PlacePurchaseOrder)
            .WithSummary("Places a purchase order with one line.")
            .WithDescription("The order counts towards the stock position until it arrives or is long overdue.")
            .RequireScope(Scopes.Ops, Scopes.Planning).Audited();
        app.MapPost("/v1/purchase-orders/{orderId:guid}/change", ChangePurchaseOrder)
            .ProducesErrors(409)
            .WithSummary("Changes the quantity or expected day of a purchase order line.")
            .RequireScope(Scopes.Ops, Scopes.Planning).Audited();
        app.MapPost("/v1/purchase-orders/{orderId:guid}/received", ReceivePurchaseOrder)
            .ProducesErrors(409)
            .WithSummary("Records the total number of units received for a purchase order line.")
            .WithDescription("The units count as stock, unless a stock report has already included them.")
            .RequireScope(Scopes.Ops, Scopes.Planning).Audited();
        app.MapPost("/v1/purchase-orders/{orderId:guid}/cancel", CancelPurchaseOrder)
            .ProducesErrors(409)
            .WithSummary("Cancels the undelivered part of a purchase order line.")
            .RequireScope(Scopes.Ops, Scopes.Planning).Audited();
    }

    private static async Task<Results<Ok<IReadOnlyList<PurchaseOrder>>, FileContentHttpResult, ValidationProblem>>
        GetPurchaseOrders(
        PurchaseOrderStore orders,
        SupplierStore suppliers,
        [AsParameters] OffsetPaging paging,
        CancellationToken cancellation,
        string? state = null,
        string? supplier = null,
        string? search = null,
        string? sort = null,
        string? productId = null,
        bool? late = null,
        bool? open = null,
        string format = CsvFile.Json,
        int? limit = null)
    {
        var problem = ListQuery.Validate(PurchaseOrderStore.States, state, format, limit)
            ?? await SupplierQuery.ValidateAsync(suppliers, supplier, cancellation);
        if (problem is not null)
        {
            return ApiErrors.Invalid(problem);
        }

        var count = ListQuery.MaxRows(format, limit);
        var filter = new StockFilter(state, supplier, search, sort) { Late = late, Open = open, ProductId = productId };
        var rows = await paging.PageAsync(
            await orders.ReadAsync(filter, paging.Offset, count, cancellation),
            count,
            () => orders.CountAsync(filter, cancellation));
        return format == CsvFile.Json ? TypedResults.Ok(rows) : CsvFile.Create(
            "purchase-orders",
            rows,
            ("supplier", row => row.Supplier),
            ("product", row => row.ProductId),
            ("name", row => row.Name),
            ("quantity", row => row.Quantity),
            ("unitCostMinorUnits", row => row.UnitCost),
            ("placedAt", row => Day(row.PlacedAt)),
            ("expectedAt", row => Day(row.ExpectedAt)),
            ("received", row => row.ReceivedQuantity),
            ("state", row => row.State),
            ("late", row => row.Late ? "yes" : "no"),
            ("order", row => row.OrderId.ToString()));
    }

    private static async Task<Results<Ok<PurchaseOrder>, NotFound>> GetPurchaseOrder(
        Guid orderId, PurchaseOrderStore orders, CancellationToken cancellation) =>
        await orders.FindAsync(orderId, cancellation) is { } order ? TypedResults.Ok(order) : TypedResults.NotFound();

    private static async Task<Results<Created<PurchaseOrder>, ValidationProblem>> PlacePurchaseOrder(
        ManualOrderRequest order,
        PurchaseOrderStore orders,
        SupplierStore suppliers,
        SupplyStore supplies,
        Shop shop,
        IOptions<ForecastingOptions> options,
        ClaimsPrincipal user,
        TimeProvider clock,
        CancellationToken cancellation)
    {
        var problem = OrderRules.Validate(order.Quantity, order.ExpectedAt, clock)
            ?? (order.UnitCost < 0
                ? ("unitCost", "At least 0.")
                : await SupplierQuery.ValidateAsync(suppliers, order.Supplier, cancellation));
        if (problem is not null)
        {
            return ApiErrors.Invalid(problem);
        }

        var terms = await supplies.FindAsync(order.ProductId, cancellation);
        var days = terms?.LeadTimeDays ?? options.Value.LeadTimeDays;
        if ((order.Supplier ?? terms?.Supplier) is { } id && await suppliers.FindAsync(id, cancellation) is { } source)
        {
            days = source.GetCalendar(shop.GetDay(clock.GetUtcNow())).GetArrival(0, days);
        }

        var placed = await orders.PlaceAsync(order, user.Identity?.Name ?? "unknown", days, cancellation);
        return placed is null
            ? ApiErrors.Invalid("productId", $"Neither catalogue nor sales know the product \"{order.ProductId}\".")
            : TypedResults.Created($"/v1/purchase-orders/{placed.OrderId}", placed);
    }

    private static async Task<Results<Ok<PurchaseOrder>, NotFound, ValidationProblem, ProblemHttpResult>>
        ChangePurchaseOrder(
        Guid orderId, PlacedOrder change, PurchaseOrderStore orders, TimeProvider clock, CancellationToken cancellation)
    {
        if (OrderRules.Validate(change.Quantity, change.ExpectedAt, clock) is { } problem)
        {
            return ApiErrors.Invalid(problem);
        }

        return await orders.ChangeAsync(orderId, change, cancellation) switch
        {
            null => TypedResults.NotFound(),
            { State: "cancelled" } => OrderRules.Cancelled(),
            { ReceivedQuantity: var arrived } when arrived > change.Quantity => OrderRules.TooFew(arrived),
            { } order => TypedResults.Ok(order),
        };
    }

    private static async Task<Results<Ok<PurchaseOrder>, NotFound, ValidationProblem, ProblemHttpResult>>
        ReceivePurchaseOrder(
        Guid orderId, ReceivedUnits received, PurchaseOrderStore orders, CancellationToken cancellation)
    {
        if (received.Quantity < 0)
        {
            return OrderRules.TooMany(null);
        }

        return await orders.ReceiveAsync(orderId, received.Quantity, cancellation) switch
        {
            null => TypedResults.NotFound(),
            { State: "cancelled" } => OrderRules.Cancelled(),
            { } order when order.Quantity < received.Quantity => OrderRules.TooMany(order),
            { } order => TypedResults.Ok(order),
        };
    }

    private static async Task<Results<Ok<PurchaseOrder>, NotFound, ProblemHttpResult>> CancelPurchaseOrder(
        Guid orderId, PurchaseOrderStore orders, ClaimsPrincipal user, CancellationToken cancellation) =>
        await orders.CancelAsync(orderId, user.Identity?.Name ?? "unknown", cancellation) switch
        {
            null => TypedResults.NotFound(),
            { State: "received" } => ApiErrors.Conflict(
                "Already received", "The order was received; there is nothing left to cancel."),
            { } order => TypedResults.Ok(order),
        };

    private static string Day(DateTimeOffset time) => time.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
}
