using Ecom.Forecasting.Api;
using Ecom.Forecasting.Sales;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Shops;
using Ecom.Shops.Cleaning;
using Ecom.Storage.Postgres;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Forecasting.Advice;

/// <summary>Endpoints for the price advice of one product and of a whole range.</summary>
internal static class AdviceEndpoints
{
    private const int MaxPageSize = 100_000;

    private static readonly SortFields<Func<PriceAdvice, object?>> _sortFields = new(
        ("expectedGain", advice => advice.ExpectedGain),
        ("chanceOfGain", advice => advice.ChanceOfGain),
        ("revenue", advice => advice.Revenue),
        ("price", advice => advice.Price),
        ("name", advice => advice.Name));

    public static void MapPriceAdvice(this IEndpointRouteBuilder app)
    {
        app.MapGet("/v1/price-advice", ListPriceAdvice)
            .WithParameter("action", "Lists only this advice: raise, lower, keep or test.")
            .WithParameter("search", TextSearch.ProductDescription)
            .WithParameter("sort", _sortFields.Description)
            .WithSummary("Lists price advice, highest expected gain first.")
            .WithParameter("minGain", "Leaves out changes that gain less than this in 28 days, in minor units.")
            .WithDescription("Variants of a group that share a price are one row. `format=csv` returns a CSV file.")
            .RequireScope(Scopes.Read, Scopes.View);
        app.MapGet("/v1/products/{productId}/price-advice", GetPriceAdvice)
            .ProducesErrors(404)
            .WithSummary("Advises whether to raise, lower, keep or test a product's price.")
            .RequireScope(Scopes.Read, Scopes.View);
    }

    private static async Task<Results<Ok<PriceAdvice>, ProblemHttpResult>> GetPriceAdvice(
        string productId, OfferReader offers, CancellationToken cancellation) =>
        await offers.FindAsync(productId, cancellation) is { } offer
            ? TypedResults.Ok(new PriceAdvisor(offer).Advise() with { ProductId = productId })
            : ApiErrors.NotFound(
                "No advice", "Advice needs a product that is on sale, has a list price and is not a bundle.");

    private static async Task<Results<Ok<IReadOnlyList<PriceAdvice>>, FileContentHttpResult, ValidationProblem>>
        ListPriceAdvice(
        OfferReader offers,
        StockStore catalogue,
        SearchQuery products,
        Shop shop,
        [AsParameters] OffsetPaging paging,
        CancellationToken cancellation,
        string? category = null,
        string? action = null,
        string? search = null,
        long minGain = 0,
        string sort = "-expectedGain",
        string format = CsvFile.Json,
        int? limit = null)
    {
        category = CategoryPath.CleanFilter(category);
        var problem = action is not null && !PriceAdvice.Actions.Contains(action)
            ? ("action", $"Must be one of {string.Join(", ", PriceAdvice.Actions)}.")
            : minGain < 0 ? ("minGain", "Must be at least 0.")
            : ListQuery.ValidatePage(format, limit, MaxPageSize)
                ?? await CategoryQuery.ValidateAsync(catalogue, category, cancellation);
        if (problem is not null)
        {
            return ApiErrors.Invalid(problem);
        }

        var all = await offers.ReadAsync(category, cancellation);
        var matches = await products.FindAsync(
            search, all.SelectMany(offer => offer.Variants, (_, variant) => variant.ProductId), cancellation);
        var found = all.Where(offer => offer.Variants.Any(variant => matches.Contains(variant.ProductId)))
            .Select(offer => new PriceAdvisor(offer).Advise())
            .Where(advice => action is null || advice.Action == action)
            .Where(advice => advice.AdvisedPrice == advice.Price || advice.ExpectedGain >= minGain)
            .OrderByDescending(advice => advice.Revenue)
            .ToArray();
        var count = ListQuery.MaxRows(format, limit);
        var rows = await paging.PageAsync(
            [.. _sortFields.Apply(found, sort).Skip(paging.Offset).Take(count)],
            count,
            () => Task.FromResult(found.LongLength));
        return format == CsvFile.Json ? TypedResults.Ok(rows) : ToCsv(rows, (decimal)Math.Pow(10, shop.MinorDigits));
    }

    // With one line for each variant and decimal amounts, the file can be edited into a sheet of prices.
    private static FileContentHttpResult ToCsv(IReadOnlyList<PriceAdvice> rows, decimal unit) => CsvFile.Create(
        "price-advice",
        rows.SelectMany(row => row.ProductIds.Select(id => row with { ProductId = id })),
        ("productId", row => row.ProductId),
        ("name", row => row.Name),
        ("category", row => row.Category),
        ("action", row => row.Action),
        ("priceToday", row => row.Price / unit),
        ("advisedPrice", row => row.AdvisedPrice / unit),
        ("expectedGain", row => row.ProductId == row.ProductIds[0] ? row.ExpectedGain / unit : null),
        ("chanceOfGain", row => row.ChanceOfGain),
        ("minTried", row => row.MinTried / unit),
        ("maxTried", row => row.MaxTried / unit),
        ("marketPrice", row => row.MarketPrice / unit),
        ("testPrice", row => row.Test?.Price / unit),
        ("limit", row => row.Limit),
        ("reason", row => row.Reason));
}
