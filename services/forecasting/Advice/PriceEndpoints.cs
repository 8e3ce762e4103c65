using Ecom.Forecasting.Forecasts;
using Ecom.Forecasting.Prices;
using Ecom.Forecasting.Reorders;
using Ecom.Forecasting.Sales;
using Ecom.Forecasting.Suppliers;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Shops;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.Extensions.Options;

namespace Ecom.Forecasting.Advice;

/// <summary>Endpoints for prices, price elasticity and what-if analysis.</summary>
internal static class PriceEndpoints
{
    private const int MaxDays = 3_650;

    public static void MapPrices(this IEndpointRouteBuilder app)
    {
        app.MapGet("/v1/products/{productId}/prices", GetPrices)
            .WithParameter("days", "The number of past days of sales to return, from 1 to 3,650.")
            .ProducesErrors(404)
            .WithSummary("Returns a product's list prices, daily paid prices and price elasticity.")
            .RequireScope(Scopes.Read, Scopes.View);
        app.MapPlannedPrices();
        app.MapPost("/v1/products/{productId}/what-if", PostWhatIf)
            .ProducesErrors(404, 422)
            .WithSummary("Simulates a different price, promotion, stock level or lead time.")
            .WithDescription("The result is compared with the current plan, and nothing is changed. `units` is the "
                + "demand. `unitsLost` is the demand during the lead time that stock and open orders do not cover; it "
                + "is excluded from revenue and margin. The result covers the next 28 days, or the days of a later "
                + "promotion. The cost comes from the catalogue or, if it is missing there, from `unitCost` in the "
                + "supply terms.")
            .RequireScope(Scopes.Read, Scopes.View);
    }

    private static async Task<Results<Ok<PricesResponse>, ValidationProblem, ProblemHttpResult>> GetPrices(
        string productId,
        PriceStore prices,
        ForecastStore forecasts,
        Shop shop,
        TimeProvider clock,
        CancellationToken cancellation,
        int days = 365)
    {
        if (days is < 1 or > MaxDays)
        {
            return ApiErrors.Invalid("days", $"1 to {MaxDays}.");
        }

        if ((await prices.ReadAsync([productId], cancellation)).GetValueOrDefault(productId) is not { } known)
        {
            return ApiErrors.NotFound("No such product", "Send it to ingestion first (PUT /v1/products).");
        }

        var paid = await prices.ReadPaidAsync(
            productId, shop.GetDay(clock.GetUtcNow()).AddDays(-days), cancellation);
        var forecast = await forecasts.FindAsync(productId, cancellation);
        return TypedResults.Ok(new PricesResponse(
            productId,
            known.Name,
            known.Price,
            known.Cost,
            forecast?.ExpectedPrice,
            PriceResponses.GetElasticity(forecast),
            [.. PriceResponses.GetListPrices(known, paid.Count > 0 ? paid[0].Day : null)],
            known.Planned,
            [.. paid.Select(day => new PaidDay(day.Day, day.Units, day.Price))],
            known.Price is { } price ? (long)Math.Round(price / known.TaxFactor) : null));
    }

    private static async Task<Results<Ok<WhatIfResponse>, ValidationProblem, ProblemHttpResult>> PostWhatIf(
        string productId,
        PriceChangeRequest change,
        PriceStore prices,
        ForecastStore forecasts,
        StockStore stock,
        SupplyStore supplies,
        ProductStockReader products,
        IOptions<ForecastingOptions> options,
        CancellationToken cancellation)
    {
        if (await forecasts.FindAsync(productId, cancellation) is not { } forecast)
        {
            return ApiErrors.NotFound(
                "No forecast", "Unknown, not sold recently or not forecast yet: see GET /v1/forecast-runs.");
        }

        var known = (await prices.ReadAsync([productId], cancellation)).GetValueOrDefault(productId)
            ?? new ProductPrices { ProductId = productId };
        if (change.Validate(forecast, known.Price) is { } errors)
        {
            return ApiErrors.Invalid(errors);
        }

        var movesPrice = change.Price is not null || change.Discount is not null;
        if (movesPrice && forecast.Elasticity is null)
        {
            return ApiErrors.Unprocessable(
                "Not known",
                "Prices of this product, and of similar ones, changed too rarely to say what another price "
                    + "would do.");
        }

        var (first, last) = change.GetPeriod(forecast);
        var terms = await ReadTermsAsync(productId, supplies, stock, options.Value, cancellation);
        var whatIf = new WhatIf(forecast, known, terms)
        {
            FirstDay = first.DayNumber - forecast.Origin.DayNumber - 1,
            Days = last.DayNumber - first.DayNumber + 1,
        };
        var product = await products.FindAsync(productId, cancellation);
        var changed = whatIf.With(
            change.GetRatios(forecast, known.Price),
            change.LeadTimeDays ?? forecast.LeadTimeDays,
            [.. change.GetDiscounts(forecast).Select(share => share > 0)]);
        return TypedResults.Ok(new WhatIfResponse(
            productId,
            first,
            last,
            GetOutcome(whatIf.Today, product),
            GetOutcome(changed, product is null ? null : product with { Stock = change.Stock ?? product.Stock }),
            PriceResponses.GetElasticity(forecast)));

        PlanOutcome GetOutcome(ProductForecast plan, ProductStock? held) => whatIf.GetOutcome(
            plan,
            held is { Stock: not null, Outlook: { } outlook }
                ? (held with { Outlook = outlook with { Demand = plan.Outlook! } })
                    .WithProjection(options.Value, plan.LeadTimeDays)
                : null);
    }

    private static async Task<OrderTerms> ReadTermsAsync(
        string productId,
        SupplyStore supplies,
        StockStore stock,
        ForecastingOptions options,
        CancellationToken cancellation) => new(
        options,
        await supplies.FindAsync(productId, cancellation),
        await stock.FindLastDayAsync(productId, cancellation));
}
