using Ecom.Forecasting.Bundles;
using Ecom.Forecasting.Events;
using Ecom.Forecasting.Forecasts;
using Ecom.Forecasting.Prices;
using Ecom.Forecasting.Reorders;
using Ecom.Forecasting.Runs;
using Ecom.Forecasting.Sales;
using Ecom.Forecasting.Sheets;
using Ecom.Forecasting.Suppliers;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Storage.Audit;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Forecasting.Uploads;

/// <summary>Endpoints to upload planning spreadsheets. Uploading the same file again is safe.</summary>
internal static class PlanFileEndpoints
{
    public static void MapPlanFiles(this IEndpointRouteBuilder app)
    {
        Map(
                "promotions",
                PutPromotions,
                nameof(PutPromotions),
                "Imports promotions from a CSV or Excel file.",
                "The columns are discount, firstDay, lastDay, id or name, and category or products. "
                    + "Each line replaces the promotion with the same ID.")
            .WithCsvBody("id,discount,firstDay,lastDay,products\nblack-friday,20%,2030-11-29,2030-12-02,mug");
        Map(
                "corrections",
                PutCorrections,
                nameof(PutCorrections),
                "Imports forecast corrections from a CSV or Excel file.",
                "The columns are productId, factor, firstDay, lastDay and reason. "
                    + "Each line replaces the correction for the same product and days.")
            .WithCsvBody("productId,factor,firstDay,lastDay,reason\nmug,1.5,2030-11-25,2030-11-30,On television");
        Map(
                "events",
                PutEvents,
                nameof(PutEvents),
                "Imports events from a CSV or Excel file.",
                "The columns are kind, firstDay, id or name, and optionally lastDay and category. "
                    + "Each line replaces the event with the same ID.")
            .WithCsvBody("id,kind,firstDay,lastDay\nchristmas,closed,2030-12-24,2030-12-26");
        Map(
                "prices",
                PutPrices,
                nameof(PutPrices),
                "Imports past and planned list prices from a CSV or Excel file.",
                "The columns are productId, firstDay and price (a decimal amount such as 12.99). "
                    + "Each line replaces the planned price for the same product and day.")
            .WithCsvBody("productId,firstDay,price\nmug,2030-01-01,13.99");
        Map(
                "supply",
                PutSupplies,
                nameof(PutSupplies),
                "Imports the supply terms of products from a CSV or Excel file.",
                $"The columns are productId and optionally {string.Join(", ", SupplyFile.Optional)}. "
                    + "Terms without a column are left unchanged.")
            .WithCsvBody("productId,leadTimeDays,packSize\nmug,7,12");
        Map(
                "restocking",
                PutRestocking,
                nameof(PutRestocking),
                "Imports from a CSV or Excel file whether products and groups are restocked.",
                "The columns are productId, which can also be the id of a group, and restocked, which is yes or no.")
            .WithCsvBody("productId,restocked\nmug,no");
        Map(
                "suppliers",
                PutSuppliers,
                nameof(PutSuppliers),
                "Imports suppliers from a CSV or Excel file.",
                $"The columns are supplier and optionally {string.Join(", ", SupplierFile.Optional)}. "
                    + "Terms without a column are left unchanged.")
            .WithCsvBody("supplier,name,leadTimeDays\nstoke,Stoke Pottery,7");

        RouteHandlerBuilder Map(string path, Delegate handler, string name, string summary, string description) => app
            .MapPut($"/v1/{path}", handler)
            .WithName(name)
            .WithSummary(summary)
            .WithDescription(description + " Valid lines are saved, and invalid lines are listed in the response.")
            .AcceptsSheet()
            .RequireScope(Scopes.Ops, Scopes.Planning).Audited();
    }

    private static async Task<Ok<FileResponse>> PutPromotions(
        [AsParameters] SheetRequest request,
        PromotionStore promotions,
        BundleStore bundles,
        RunStore runs,
        CancellationToken cancellation)
    {
        var file = await PlanFile.ReadAsync(request, PromotionFile.Required, PromotionFile.Optional, cancellation);
        await new PromotionFile(file, promotions, bundles).SaveAsync(
            request.GetSender(), request.Clock.GetUtcNow(), cancellation);
        return await RespondAsync(file, runs, cancellation);
    }

    private static async Task<Ok<FileResponse>> PutCorrections(
        [AsParameters] SheetRequest request,
        CorrectionStore corrections,
        BundleStore bundles,
        SalesStore sales,
        RunStore runs,
        CancellationToken cancellation)
    {
        var file = await PlanFile.ReadAsync(
            request, ["productId", "factor", "firstDay", "lastDay", "reason"], [], cancellation);
        await new CorrectionFile(file, corrections, sales, bundles, request.Shop, request.Clock).SaveAsync(
            request.GetSender(), cancellation);
        return await RespondAsync(file, runs, cancellation);
    }

    private static async Task<Ok<FileResponse>> PutEvents(
        [AsParameters] SheetRequest request,
        EventStore events,
        RunStore runs,
        CancellationToken cancellation)
    {
        var file = await PlanFile.ReadAsync(
            request, ["kind", "firstDay"], ["id", "name", "lastDay", "category"], cancellation);
        await new EventFile(file, events).SaveAsync(request.GetSender(), request.Clock.GetUtcNow(), cancellation);
        return await RespondAsync(file, runs, cancellation);
    }

    private static async Task<Ok<FileResponse>> PutPrices(
        [AsParameters] SheetRequest request,
        PriceStore prices,
        RunStore runs,
        CancellationToken cancellation)
    {
        var file = await PlanFile.ReadAsync(request, ["productId", "firstDay", "price"], [], cancellation);
        await new PriceFile(file, prices, request.Shop, request.Clock).SaveAsync(request.GetSender(), cancellation);
        return await RespondAsync(file, runs, cancellation);
    }

    private static async Task<Ok<FileResponse>> PutSupplies(
        [AsParameters] SheetRequest request,
        SupplyStore supplies,
        SalesStore sales,
        SupplierStore suppliers,
        RunStore runs,
        CancellationToken cancellation)
    {
        var now = request.Clock.GetUtcNow();
        var file = await PlanFile.ReadAsync(request, SupplyFile.Required, SupplyFile.Optional, cancellation);
        await new SupplyFile(file, supplies, suppliers, sales, request.Shop).SaveAsync(
            request.GetSender(), now, cancellation);
        return await RespondAsync(file, runs, cancellation);
    }

    private static async Task<Ok<FileResponse>> PutRestocking(
        [AsParameters] SheetRequest request,
        RestockingStore restocking,
        ReorderStore reorders,
        CancellationToken cancellation)
    {
        var file = await PlanFile.ReadAsync(request, ["productId", "restocked"], [], cancellation);
        await new RestockingFile(file, restocking).SaveAsync(request.GetSender(), cancellation);
        await reorders.ReviseAsync(request.Clock.GetUtcNow(), cancellation);
        return TypedResults.Ok(file.ToResponse());
    }

    private static async Task<Ok<FileResponse>> PutSuppliers(
        [AsParameters] SheetRequest request,
        SupplierStore suppliers,
        RunStore runs,
        CancellationToken cancellation)
    {
        var file = await PlanFile.ReadAsync(request, SupplierFile.Required, SupplierFile.Optional, cancellation);
        await new SupplierFile(file, suppliers, request.Shop).SaveAsync(
            request.GetSender(), request.Clock.GetUtcNow(), cancellation);
        return await RespondAsync(file, runs, cancellation);
    }

    private static async Task<Ok<FileResponse>> RespondAsync(
        PlanFile file, RunStore runs, CancellationToken cancellation)
    {
        var response = file.ToResponse();
        if (response.Taken > 0)
        {
            await runs.RequestFreshRunAsync(cancellation);
        }

        return TypedResults.Ok(response);
    }
}
