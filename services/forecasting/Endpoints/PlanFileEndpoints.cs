using System.Security.Claims;
using Ecom.Forecasting.PlanFiles;
using Ecom.Forecasting.Storage;
using Ecom.ServiceDefaults;
using Ecom.ServiceDefaults.Http;
using Ecom.ServiceDefaults.Keys;
using Ecom.ServiceDefaults.OpenApi;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.Extensions.Options;

namespace Ecom.Forecasting.Endpoints;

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
            + $"{string.Join(", ", SupplyFile.Others)}. Terms without a column stay as they are.")
            .WithCsvBody("productId,leadTimeDays,packSize\nmug,7,12");
        Map("suppliers", PutSuppliers, nameof(PutSuppliers), "Suppliers as CSV: supplier, and optionally "
            + $"{string.Join(", ", SupplierFile.Others)}. Terms without a column stay as they are.")
            .WithCsvBody("supplier,name,leadTimeDays\nstoke,Stoke Pottery,7");

        RouteHandlerBuilder Map(string what, Delegate handler, string name, string summary) => app
            .MapPut($"/v1/{what}", handler)
            .WithBodyLimit(BodyLimits.Bulk)
            .WithName(name)
            .WithSummary(summary + " Valid lines are saved, invalid ones listed.")
            .Accepts<string>("text/csv", "text/tab-separated-values")
            .RequireScope(Scopes.Ops);
    }

    private static async Task<Ok<FileAnswer>> PutPromotions(
        HttpRequest request,
        PromotionStore promotions,
        ForecastStore forecasts,
        ClaimsPrincipal user,
        TimeProvider clock,
        CancellationToken cancellation)
    {
        var file = await PlanFile.ReadAsync(request, PromotionFile.Needed, PromotionFile.Others, cancellation);
        await new PromotionFile(file, promotions).SaveAsync(
            user.Identity?.Name ?? "unknown", clock.GetUtcNow(), cancellation);
        return await AnswerAsync(file, forecasts, cancellation);
    }

    private static async Task<Ok<FileAnswer>> PutCorrections(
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
        return await AnswerAsync(file, forecasts, cancellation);
    }

    private static async Task<Ok<FileAnswer>> PutEvents(
        HttpRequest request,
        EventStore events,
        ForecastStore forecasts,
        ClaimsPrincipal user,
        TimeProvider clock,
        CancellationToken cancellation)
    {
        var file = await PlanFile.ReadAsync(
            request, ["kind", "firstDay"], ["id", "name", "lastDay", "category"], cancellation);
        foreach (var (line, (id, sent)) in file.Read(EventOf))
        {
            if (!await events.SaveAsync(sent.As(id, user.Identity?.Name ?? "unknown", clock.GetUtcNow()), cancellation))
            {
                file.Refuse(line, "category", EventRequest.NoProduct);
            }
        }

        return await AnswerAsync(file, forecasts, cancellation);
    }

    private static (string Id, EventRequest Event) EventOf(PlanLine line)
    {
        var sent = new EventRequest
        {
            Name = line.Text("name"),
            Kind = line.NeededText("kind").ToLowerInvariant(),
            FirstDay = line.NeededDay("firstDay"),
            LastDay = line.Day("lastDay"),
            Category = line.Text("category"),
        };
        var id = line.IdFor(sent.FirstDay);
        return sent.ProblemOf(id) is var (field, problem) ? throw new WrongFieldException(field, problem) : (id, sent);
    }

    private static async Task<Ok<FileAnswer>> PutPrices(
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
        return await AnswerAsync(file, forecasts, cancellation);
    }

    private static async Task<Ok<FileAnswer>> PutSupplies(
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
        var file = await PlanFile.ReadAsync(request, SupplyFile.Needed, SupplyFile.Others, cancellation);
        await new SupplyFile(file, supplies, suppliers, options.Value, shop).SaveAsync(
            user.Identity?.Name ?? "unknown", now, cancellation);
        return await AnswerAsync(file, forecasts, cancellation);
    }

    private static async Task<Ok<FileAnswer>> PutSuppliers(
        HttpRequest request,
        SupplierStore suppliers,
        ForecastStore forecasts,
        IOptions<ForecastingOptions> options,
        Shop shop,
        ClaimsPrincipal user,
        TimeProvider clock,
        CancellationToken cancellation)
    {
        var file = await PlanFile.ReadAsync(request, SupplierFile.Needed, SupplierFile.Others, cancellation);
        await new SupplierFile(file, suppliers, options.Value, shop).SaveAsync(
            user.Identity?.Name ?? "unknown", clock.GetUtcNow(), cancellation);
        return await AnswerAsync(file, forecasts, cancellation);
    }

    private static async Task<Ok<FileAnswer>> AnswerAsync(
        PlanFile file, ForecastStore forecasts, CancellationToken cancellation)
    {
        var answer = file.Answer();
        if (answer.Taken > 0)
        {
            await forecasts.RequestFreshRunAsync(cancellation);
        }

        return TypedResults.Ok(answer);
    }
}
