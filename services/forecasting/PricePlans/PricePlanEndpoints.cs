using Ecom.Forecasting.Api;
using Ecom.Forecasting.Runs;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Shops;
using Ecom.Storage.Audit;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Forecasting.PricePlans;

/// <summary>The endpoints that price tests and markdowns have in common.</summary>
/// <param name="kind">The kind of plan.</param>
/// <param name="toResponse">Describes a plan as it is on a day.</param>
internal sealed class PricePlanEndpoints<T>(string kind, Func<PricePlan, DateOnly, T> toResponse)
{
    private const int MaxPageSize = 500;

    public void Map(IEndpointRouteBuilder app, string path, string noun)
    {
        app.MapGet(path, ListAsync)
            .WithName($"Get{typeof(T).Name}s")
            .WithSummary($"Lists the {noun}s, the newest first.")
            .RequireScope(Scopes.Read, Scopes.View);
        app.MapGet(path + "/{id:guid}/prices", GetPricesAsync)
            .WithName($"Get{typeof(T).Name}Prices")
            .WithParameter("id", $"The id of the {noun}.")
            .WithSummary($"Lists the prices that the shop must charge for a {noun}.")
            .WithDescription("The CSV file has decimal amounts. After a cancellation, the list ends with the return "
                + "to the regular prices.")
            .RequireScope(Scopes.Read, Scopes.View);
        app.MapPost(path + "/{id:guid}/cancel", CancelAsync)
            .WithName($"Cancel{typeof(T).Name}")
            .WithParameter("id", $"The id of the {noun}.")
            .ProducesErrors(409)
            .WithSummary($"Cancels a {noun} and deletes its planned prices.")
            .RequireScope(Scopes.Ops, Scopes.Planning).Audited();
    }

    private async Task<Results<Ok<IReadOnlyList<T>>, ValidationProblem>> ListAsync(
        PricePlanStore plans,
        [AsParameters] OffsetPaging paging,
        CancellationToken cancellation,
        string? productId = null,
        int limit = 50)
    {
        if (ListQuery.ValidatePage(CsvFile.Json, limit, MaxPageSize) is { } invalid)
        {
            return ApiErrors.Invalid(invalid);
        }

        var page = await plans.ReadAsync(kind, productId, paging.Offset, limit, cancellation);
        return TypedResults.Ok(await paging.PageAsync(
            page.ConvertAll(plan => toResponse(plan, plans.Today)),
            limit,
            () => plans.CountAsync(kind, productId, cancellation)));
    }

    private async Task<Results<Ok<IReadOnlyList<ScheduledPrice>>, FileContentHttpResult, NotFound, ValidationProblem>>
        GetPricesAsync(
        Guid id,
        PricePlanStore plans,
        Shop shop,
        [AsParameters] OffsetPaging paging,
        CancellationToken cancellation,
        string format = CsvFile.Json,
        int? limit = null)
    {
        if (ListQuery.ValidatePage(format, limit, MaxPageSize) is { } invalid)
        {
            return ApiErrors.Invalid(invalid);
        }

        if (await plans.FindAsync(kind, id, cancellation) is not { } plan)
        {
            return TypedResults.NotFound();
        }

        var all = (await plans.ReadProductsAsync<AnySchedule>(id, 0, int.MaxValue, cancellation))
            .SelectMany(product => ListPrices(product, plan.CancelledOn)).OrderBy(price => price.FirstDay).ToArray();
        var (count, unit) = (ListQuery.MaxRows(format, limit), (decimal)Math.Pow(10, shop.MinorDigits));
        var page = all.Skip(paging.Offset).Take(count).ToArray();
        return format == CsvFile.Json
            ? TypedResults.Ok(await paging.PageAsync(page, count, () => Task.FromResult(all.LongLength)))
            : CsvFile.Create(
                $"{kind}-prices",
                page,
                ("productId", price => price.ProductId),
                ("firstDay", price => $"{price.FirstDay:O}"),
                ("price", price => price.Price / unit),
                ("regularPrice", price => price.RegularPrice / unit),
                ("currency", _ => shop.BaseCurrency));
    }

    private async Task<Results<Ok<T>, NotFound, ProblemHttpResult>> CancelAsync(
        Guid id, PricePlanStore plans, RunStore runs, CancellationToken cancellation)
    {
        if (await plans.FindAsync(kind, id, cancellation) is not { } plan)
        {
            return TypedResults.NotFound();
        }

        // A markdown stops reorders even after its last day, so it can always be cancelled.
        if (plan is { Kind: PricePlan.Test, CancelledOn: null } && plan.LastDay < plans.Today)
        {
            return ApiErrors.Create(StatusCodes.Status409Conflict, "The test has already ended.");
        }

        await plans.CancelAsync(id, cancellation);
        await runs.RequestFreshRunAsync(cancellation);
        return TypedResults.Ok(toResponse(plan with { CancelledOn = plans.Today }, plans.Today));
    }

    /// <summary>Returns the prices to charge. A cancellation returns to the regular price.</summary>
    private static IEnumerable<ScheduledPrice> ListPrices(PriceSchedule product, DateOnly? cancelledOn)
    {
        var steps = product.Steps.ToList();
        if (cancelledOn is { } day)
        {
            var hasBegun = steps.Exists(step => step.FirstDay <= day);
            steps.RemoveAll(step => step.FirstDay >= day);
            steps.AddRange(hasBegun ? [new PriceStep(day, product.Price)] : []);
        }

        return steps.Select(step => new ScheduledPrice(product.ProductId, step.FirstDay, step.Price, product.Price));
    }

    // The fields that tests and markdowns share.
    private sealed record AnySchedule : PriceSchedule;
}
