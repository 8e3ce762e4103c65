using System.Security.Claims;
using Ecom.Forecasting.Api;
using Ecom.Forecasting.Sheets;
using Ecom.Forecasting.Suppliers;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Shops;
using Ecom.Storage.Audit;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Forecasting.Purchasing;

/// <summary>Endpoints for whole purchase orders.</summary>
internal static class PurchaseEndpoints
{
    private const string Orders = "/v1/purchasing/orders";
    private const string Html = "html";
    private const string Key = "The number or ID of the order, or the ID of one of its lines.";
    private const int MaxPageSize = 500;

    private static readonly string[] _states = ["placed", "partly_received", "received", "cancelled"];

    public static void MapPurchases(this IEndpointRouteBuilder app)
    {
        app.MapGet(Orders, GetPurchases)
            .WithParameter("open", "Whether to return only orders with units still to come, or only the others.")
            .WithParameter("search", "Words in the number, in an article number, or that find one of its products.")
            .WithParameter("sort", PurchaseReader.SortFields.Description)
            .WithSummary("Lists the purchase orders with their lines, by default newest first.")
            .WithDescription("`state` is placed, partly_received, received or cancelled. `late=true` returns only "
                + "overdue orders. `format=csv` returns a CSV file with one row for each order.")
            .RequireScope(Scopes.Read, Scopes.View);
        app.MapGet(Orders + "/{number}", GetPurchase)
            .WithParameter("number", Key)
            .AlsoProduces<string>("text/html")
            .WithSummary("Returns a purchase order, or its document for the supplier.")
            .WithDescription("`format=html` returns a printable document, and `format=csv` a CSV file. A header such "
                + "as `X-Locale: de` chooses the formats of the document's numbers and dates.")
            .RequireScope(Scopes.Read, Scopes.View);
        app.MapPost("/v1/purchasing/preview", PreviewPurchase)
            .WithSummary("Returns a purchase order with its prices and shortfall, without placing it.")
            .WithBodyLimit(BodyLimits.MiB).WithPurchaseErrors()
            .RequireScope(Scopes.Read, Scopes.View);
        MapChange("", PlacePurchase, nameof(PlacePurchase), "Places a purchase order.")
            .WithBodyLimit(BodyLimits.MiB)
            .WithDescription("With `orderId` or `number`, a repeated request returns the same order with status 200. "
                + "An order below the supplier's minimum value is accepted, and has a `shortfall`.");
        MapChange("/{number}/change", ChangePurchase, nameof(ChangePurchase), "Changes a purchase order.")
            .WithParameter("number", Key).WithBodyLimit(BodyLimits.MiB)
            .WithDescription("Lines are changed, added or cancelled together. Lines that are not sent stay unchanged.");
        MapChange("/{number}/received", ReceivePurchase, nameof(ReceivePurchase), "Records a delivery.")
            .WithParameter("number", Key).WithBodyLimit(BodyLimits.MiB)
            .WithDescription("Send the total that each line has received so far. If any line is invalid, none is "
                + "saved. New units count as stock until a stock report includes them.");
        MapChange("/{number}/cancel", CancelPurchase, nameof(CancelPurchase), "Cancels what has not been delivered.")
            .WithParameter("number", Key);
        app.MapPut("/v1/purchase-orders", PutPurchaseOrders)
            .WithSummary("Imports purchase orders from a sheet with one row for each line.")
            .WithDescription($"The columns are {string.Join(", ", PurchaseFile.Required)} and optionally "
                + $"{string.Join(", ", PurchaseFile.Optional)}. A row updates the line with the same number and "
                + "product. Received units are not added to the stock. Invalid rows are listed in the response.")
            .AcceptsSheet()
            .WithCsvBody("number,productId,quantity,receivedQuantity,expectedOn\n4711,mug,120,48,2030-03-01")
            .RequireScope(Scopes.Ops, Scopes.Planning).Audited();

        RouteHandlerBuilder MapChange(string path, Delegate handler, string name, string summary) => app
            .MapPost(Orders + path, handler)
            .WithName(name)
            .WithSummary(summary)
            .ProducesErrors(409).WithPurchaseErrors()
            .RequireScope(Scopes.Ops, Scopes.Planning).Audited();
    }

    /// <summary>Responds to a <see cref="PurchaseException"/> with status 400 or 409.</summary>
    public static RouteHandlerBuilder WithPurchaseErrors(this RouteHandlerBuilder endpoint) =>
        endpoint.AddEndpointFilter(async (context, next) =>
        {
            try
            {
                return await next(context);
            }
            catch (PurchaseException error)
            {
                var reason = ErrorText.Shorten(error.Message);
                return error.Field is { } field
                    ? ApiErrors.Invalid(field, reason)
                    : ApiErrors.Create(StatusCodes.Status409Conflict, reason);
            }
        });

    private static async Task<Results<Ok<IReadOnlyList<Purchase>>, FileContentHttpResult, ValidationProblem>>
        GetPurchases(
        PurchaseReader orders,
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
        var problem = ListQuery.ValidatePage(format, limit, MaxPageSize)
            ?? ListQuery.Validate(_states, state, format, limit)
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
            ("number", row => row.Number),
            ("supplier", row => row.Supplier),
            ("state", row => row.State),
            ("late", row => row.Late ? "yes" : "no"),
            ("placedAt", row => row.PlacedAt),
            ("expectedOn", row => $"{row.ExpectedOn:O}"),
            ("lines", row => row.Lines.Count),
            ("currency", row => row.Currency),
            ("valueMinorUnits", row => row.Value),
            ("baseValueMinorUnits", row => row.BaseValue),
            ("linesWithoutPrice", row => row.LinesWithoutPrice));
    }

    private static async Task<Results<Ok<Purchase>, FileContentHttpResult, NotFound, ValidationProblem>> GetPurchase(
        string number,
        PurchaseReader orders,
        Shop shop,
        CancellationToken cancellation,
        string format = CsvFile.Json) =>
        (await orders.FindAsync(number, cancellation), format) switch
        {
            (null, _) => TypedResults.NotFound(),
            ({ } order, CsvFile.Json) => TypedResults.Ok(order),
            ({ } order, CsvFile.Csv) => new PurchaseDocument(order, shop).ToCsv(),
            ({ } order, Html) => new PurchaseDocument(order, shop).ToHtml(),
            _ => ApiErrors.Invalid("format", "Use json, csv or html. To get a PDF, print the HTML document."),
        };

    private static async Task<Ok<Purchase>> PreviewPurchase(
        PurchaseRequest sent, PurchaseEditor editor, ClaimsPrincipal user, CancellationToken cancellation) =>
        TypedResults.Ok(await editor.DraftAsync(sent, GetName(user), cancellation));

    private static async Task<Results<Created<Purchase>, Ok<Purchase>>> PlacePurchase(
        PurchaseRequest sent, PurchaseEditor editor, ClaimsPrincipal user, CancellationToken cancellation)
    {
        var (order, isNew) = await editor.PlaceAsync(sent, GetName(user), cancellation);
        return isNew ? TypedResults.Created($"{Orders}/{order.OrderId}", order) : TypedResults.Ok(order);
    }

    private static async Task<Results<Ok<Purchase>, NotFound>> ChangePurchase(
        string number,
        PurchaseRequest sent,
        PurchaseEditor editor,
        ClaimsPrincipal user,
        CancellationToken cancellation) =>
        Respond(await editor.ChangeAsync(number, sent, GetName(user), cancellation));

    private static async Task<Results<Ok<Purchase>, NotFound>> ReceivePurchase(
        string number, ReceiptRequest sent, PurchaseStore store, ClaimsPrincipal user, CancellationToken cancellation)
    {
        var (_, after) = await store.ChangeAsync(
            number, order => order?.Receive(sent.Lines), GetName(user), cancellation, isDelivery: true);
        return Respond(after);
    }

    private static async Task<Results<Ok<Purchase>, NotFound>> CancelPurchase(
        string number, PurchaseStore store, ClaimsPrincipal user, CancellationToken cancellation) =>
        Respond((await store.ChangeAsync(number, order => order?.Cancel(), GetName(user), cancellation)).After);

    private static async Task<Ok<FileResponse>> PutPurchaseOrders(
        [AsParameters] SheetRequest request,
        PurchaseStore store,
        PurchaseReader reader,
        SupplierStore suppliers,
        CancellationToken cancellation)
    {
        var file = await PlanFile.ReadAsync(request, PurchaseFile.Required, PurchaseFile.Optional, cancellation);
        await new PurchaseFile(file, store, reader, suppliers, request.Shop, request.Clock.GetUtcNow())
            .SaveAsync(request.GetSender(), cancellation);
        return TypedResults.Ok(file.ToResponse());
    }

    private static Results<Ok<Purchase>, NotFound> Respond(Purchase? order) =>
        order is null ? TypedResults.NotFound() : TypedResults.Ok(order);

    private static string GetName(ClaimsPrincipal user) => user.Identity?.Name ?? "unknown";
}
