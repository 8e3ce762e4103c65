using System.Security.Claims;
using Ecom.Forecasting.Events;
using Ecom.Forecasting.Forecasts;
using Ecom.Forecasting.Prices;
using Ecom.Forecasting.Sales;
using Ecom.Forecasting.Suppliers;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Shops;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.Extensions.Options;

namespace Ecom.Forecasting.PlanFiles;

/// <summary>Endpoints to upload planning spreadsheets as CSV. Uploading the same file again is safe.</summary>
internal static class PlanFileEndpoints
{
    public static void MapPlanFiles(this IEndpointRouteBuilder app)
    {
        Map("promotions", PutPromotions, nameof(PutPromotions), "Promotions as CSV: discount, firstDay, lastDay, an id "
            + "or name, and a category or products. A line replaces the promotion of its id.")
            .WithCsvBody("id,discount,firstDay,lastDay,products\nblack-friday,20%,2030-11-29,2030-12-02,mug");
        Map("corrections", PutCorrections, nameof(PutCorrections), "Corrections as CSV: productId, factor, firstDay, "
            + "lastDay, reason. A line replaces the correction of the same product and days.")
            .WithCsvBody("productId,factor,firstDay,lastDay,reason\nmug,1.5,2030-11-25,2030-11-30,On television");
        Map("events", PutEvents, nameof(PutEvents), "Events as CSV: kind, firstDay, an id or name, and optionally "
            + "lastDay and category. A line replaces the event of its id.")
            .WithCsvBody("id,kind,firstDay,lastDay\nchristmas,closed,2030-12-24,2030-12-26");
        Map("prices", PutPrices, nameof(PutPrices), "Planned list prices as CSV: productId, firstDay, price, as people "
            + "write it (12.99). A line replaces the price of the same product and day.")
            .WithCsvBody("productId,firstDay,price\nmug,2030-01-01,13.99");
        Map("supply", PutSupplies, nameof(PutSupplies), "How products are bought, as CSV: productId, and optionally "
            + $"{string.Join(", ", SupplyFile.Optional)}. Terms without a column stay as they are.")
            .WithCsvBody("productId,leadTimeDays,packSize\nmug,7,12");
        Map("suppliers", PutSuppliers, nameof(PutSuppliers), "Suppliers as CSV: supplier, and optionally "
            + $"{string.Join(", ", SupplierFile.Optional)}. Terms without a column stay as they are.")
            .WithCsvBody("supplier,name,leadTimeDays\nstoke,Stoke Pottery,7");

        RouteHandlerBuilder Map(string what, Delegate handler, string name, string summary) => app
            .MapPut($"/v1/{what}", handler)
            .WithBodyLimit(BodyLimits.Bulk)
            .WithName(name)
            .WithSummary(summary + " Valid lines are saved, invalid ones listed.")
            .Accepts<string>("text/csv", "text/tab-separated-values")
            .RequireScope(Scopes.Ops);
    }

    private static async Task<Ok<FileResponse>> PutPromotions(
        HttpRequest request,
        PromotionStore promotions,
        ForecastStore forecasts,
        ClaimsPrincipal user,
        TimeProvider clock,
        CancellationToken cancellation)
    {
        var file = await PlanFile.ReadAsync(request, PromotionFile.Required, PromotionFile.Optional, cancellation);
        await new PromotionFile(file, promotions).SaveAsync(
            user.Identity?.Name ?? "unknown", clock.GetUtcNow(), cancellation);
        return await RespondAsync(file, forecasts, cancellation);
    }

    private static async Task<Ok<FileResponse>> PutCorrections(
        HttpRequest request,
        CorrectionStore corrections,
        SalesStore sales,
        ForecastStore forecasts,
        Shop shop,
        ClaimsPrincipal user,
        TimeProvider clock,
        CancellationToken cancellation)
    {
        var file = await PlanFile.ReadAsync(
            request, ["productId", "factor", "firstDay", "lastDay", "reason"], [], cancellation);
        await new CorrectionFile(file, corrections, sales, shop, clock).SaveAsync(
            user.Identity?.Name ?? "unknown", cancellation);
        return await RespondAsync(file, forecasts, cancellation);
    }

    private static async Task<Ok<FileResponse>> PutEvents(
        HttpRequest request,
        EventStore events,
        ForecastStore forecasts,
        ClaimsPrincipal user,
        TimeProvider clock,
        CancellationToken cancellation)
    {
        var file = await PlanFile.ReadAsync(
            request, ["kind", "firstDay"], ["id", "name", "lastDay", "category"], cancellation);
        foreach (var (line, (id, sent)) in file.Read(ParseEvent))
        {
            if (!await events.SaveAsync(sent.ToEvent(id, user.Identity?.Name ?? "unknown", clock.GetUtcNow()), cancellation))
            {
                file.Reject(line, "category", EventRequest.NoProduct);
            }
        }

        return await RespondAsync(file, forecasts, cancellation);
    }

    private static (string Id, EventRequest Event) ParseEvent(PlanLine line)
    {
        var sent = new EventRequest
        {
            Name = line.Text("name"),
            Kind = line.RequiredText("kind").ToLowerInvariant(),
            FirstDay = line.RequiredDay("firstDay"),
            LastDay = line.Day("lastDay"),
            Category = line.Text("category"),
        };
        var id = line.GetId(sent.FirstDay);
        return sent.Validate(id) is var (field, problem) ? throw new InvalidFieldException(field, problem) : (id, sent);
    }

    private static async Task<Ok<FileResponse>> PutPrices(
        HttpRequest request,
        PriceStore prices,
        ForecastStore forecasts,
        Shop shop,
        ClaimsPrincipal user,
        TimeProvider clock,
        CancellationToken cancellation)
    {
        var file = await PlanFile.ReadAsync(request, ["productId", "firstDay", "price"], [], cancellation);
        await new PriceFile(file, prices, shop, clock).SaveAsync(user.Identity?.Name ?? "unknown", cancellation);
        return await RespondAsync(file, forecasts, cancellation);
    }

    private static async Task<Ok<FileResponse>> PutSupplies(
        HttpRequest request,
        SupplyStore supplies,
        SupplierStore suppliers,
        ForecastStore forecasts,
        IOptions<ForecastingOptions> options,
        Shop shop,
        ClaimsPrincipal user,
        TimeProvider clock,
        CancellationToken cancellation)
    {
        var now = clock.GetUtcNow();
        var file = await PlanFile.ReadAsync(request, SupplyFile.Required, SupplyFile.Optional, cancellation);
        await new SupplyFile(file, supplies, suppliers, options.Value, shop).SaveAsync(
            user.Identity?.Name ?? "unknown", now, cancellation);
        return await RespondAsync(file, forecasts, cancellation);
    }

    private static async Task<Ok<FileResponse>> PutSuppliers(
        HttpRequest request,
        SupplierStore suppliers,
        ForecastStore forecasts,
        IOptions<ForecastingOptions> options,
        Shop shop,
        ClaimsPrincipal user,
        TimeProvider clock,
        CancellationToken cancellation)
    {
        var file = await PlanFile.ReadAsync(request, SupplierFile.Required, SupplierFile.Optional, cancellation);
        await new SupplierFile(file, suppliers, options.Value, shop).SaveAsync(
            user.Identity?.Name ?? "unknown", clock.GetUtcNow(), cancellation);
        return await RespondAsync(file, forecasts, cancellation);
    }

    private static async Task<Ok<FileResponse>> RespondAsync(
        PlanFile file, ForecastStore forecasts, CancellationToken cancellation)
    {
        var response = file.ToResponse();
        if (response.Taken > 0)
        {
            await forecasts.RequestFreshRunAsync(cancellation);
        }

        return TypedResults.Ok(response);
    }
}
