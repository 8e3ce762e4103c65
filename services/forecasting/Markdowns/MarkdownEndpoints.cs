using System.Security.Claims;
using Ecom.Forecasting.Api;
using Ecom.Forecasting.PricePlans;
using Ecom.Forecasting.Runs;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Shops.Cleaning;
using Ecom.Storage.Audit;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Forecasting.Markdowns;

/// <summary>Endpoints to propose and apply markdowns.</summary>
internal static class MarkdownEndpoints
{
    private const int MaxProducts = 10_000;

    public static void MapMarkdowns(this IEndpointRouteBuilder app)
    {
        new PricePlanEndpoints<Markdown>(PricePlan.Markdown, ToMarkdown).Map(app, "/v1/markdowns", "markdown");
        app.MapPost("/v1/markdowns/preview", PreviewMarkdown)
            .WithSummary("Proposes the prices that clear stock by a date at the highest revenue.")
            .WithDescription($"Nothing is saved. A markdown can have {MaxProducts} products.")
            .RequireScope(Scopes.Read, Scopes.View);
        app.MapPost("/v1/markdowns", ApplyMarkdown)
            .ProducesErrors(409)
            .WithSummary("Applies a markdown.")
            .WithDescription("The prices are planned, and the shop must charge them. The products get no reorder "
                + "proposals until the markdown ends or is cancelled.")
            .RequireScope(Scopes.Ops, Scopes.Planning).Audited();
        app.MapGet("/v1/markdowns/{id:guid}", GetMarkdown)
            .WithParameter("id", "The id of the markdown.")
            .WithSummary("Returns a markdown's totals.")
            .RequireScope(Scopes.Read, Scopes.View);
        app.MapGet("/v1/markdowns/{id:guid}/products", GetMarkdownProducts)
            .WithParameter("id", "The id of the markdown.")
            .WithSummary("Lists a markdown's products with their steps and their current stock.")
            .RequireScope(Scopes.Read, Scopes.View);
    }

    private static async Task<Results<Ok<MarkdownPreview>, ValidationProblem>> PreviewMarkdown(
        MarkdownRequest sent,
        PricedProductReader products,
        MarkdownPlanner planner,
        PricePlanStore plans,
        CancellationToken cancellation)
    {
        var today = plans.Today;
        if (sent.Validate(today) is { } errors)
        {
            return ApiErrors.Invalid(errors);
        }

        var scope = sent.Group is not null ? "group" : sent.Category is not null ? "category" : "productId";
        var found = await products.ReadAsync(
            sent.ProductId, sent.Group, CategoryPath.CleanFilter(sent.Category), today, cancellation);
        if (found.Count is 0 or > MaxProducts)
        {
            return ApiErrors.Invalid(scope, found is []
                ? $"No product in the catalogue matches \"{sent.ProductId ?? sent.Group ?? sent.Category}\"."
                : $"A markdown can have at most {MaxProducts} products. Choose a subcategory.");
        }

        var preview = await planner.PlanAsync(sent, found, today, cancellation);
        return preview is { Products: [], Plan.Skipped: [var first, ..] }
            ? ApiErrors.Invalid(scope, $"\"{first.ProductId}\" cannot be marked down. {first.Reason}")
            : TypedResults.Ok(preview);
    }

    private static async Task<Results<Created<Markdown>, ValidationProblem, ProblemHttpResult>> ApplyMarkdown(
        MarkdownRequest sent,
        PricedProductReader products,
        MarkdownPlanner planner,
        PricePlanStore plans,
        RunStore runs,
        ClaimsPrincipal user,
        TimeProvider clock,
        CancellationToken cancellation)
    {
        var preview = (await PreviewMarkdown(sent, products, planner, plans, cancellation)).Result;
        if (preview is not Ok<MarkdownPreview> { Value: { } markdown })
        {
            return (ValidationProblem)preview;
        }

        var plan = new PricePlan
        {
            Kind = PricePlan.Markdown,
            FirstDay = markdown.Plan.FirstDay,
            LastDay = sent.ClearBy,
            Details = PricePlan.ToJson(markdown.Plan),
            CreatedAt = clock.GetUtcNow(),
            CreatedBy = user.Identity?.Name ?? "unknown",
        };
        if (await plans.AddAsync(plan, markdown.Products, cancellation) is { } conflict)
        {
            return ApiErrors.Create(StatusCodes.Status409Conflict, conflict);
        }

        await runs.RequestFreshRunAsync(cancellation);
        return TypedResults.Created($"/v1/markdowns/{plan.PlanId}", ToMarkdown(plan, plans.Today));
    }

    private static async Task<Results<Ok<Markdown>, NotFound>> GetMarkdown(
        Guid id, PricePlanStore plans, CancellationToken cancellation) =>
        await plans.FindAsync(PricePlan.Markdown, id, cancellation) is { } plan
            ? TypedResults.Ok(ToMarkdown(plan, plans.Today))
            : TypedResults.NotFound();

    private static async Task<Results<Ok<IReadOnlyList<MarkdownProduct>>, NotFound, ValidationProblem>>
        GetMarkdownProducts(
        Guid id,
        PricePlanStore plans,
        [AsParameters] OffsetPaging paging,
        CancellationToken cancellation,
        int limit = 50) =>
        ListQuery.ValidatePage(CsvFile.Json, limit, MaxProducts) is { } invalid ? ApiErrors.Invalid(invalid)
        : await plans.FindAsync(PricePlan.Markdown, id, cancellation) is not { } plan ? TypedResults.NotFound()
        : TypedResults.Ok(await paging.PageAsync(
            await plans.ReadProductsAsync<MarkdownProduct>(id, paging.Offset, limit, cancellation),
            limit,
            () => Task.FromResult<long>(ToMarkdown(plan, plans.Today).Plan.Products)));

    private static Markdown ToMarkdown(PricePlan plan, DateOnly today) =>
        new(plan.PlanId, plan.GetState(today), PricePlan.FromJson<MarkdownPlan>(plan.Details), plan.CreatedBy);
}
