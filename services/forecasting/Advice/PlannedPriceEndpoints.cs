using System.Security.Claims;
using System.Text.Json.Serialization;
using Ecom.Forecasting.Prices;
using Ecom.Forecasting.Runs;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Shops;
using Ecom.Storage.Audit;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Forecasting.Advice;

/// <summary>Endpoints to plan list prices.</summary>
internal static class PlannedPriceEndpoints
{
    private const int MaxPrices = 2_000;

    public static void MapPlannedPrices(this IEndpointRouteBuilder app)
    {
        app.MapPut("/v1/products/{productId}/prices/{firstDay}", PutPrice)
            .WithSummary("Plans a list price that applies from a given day.")
            .WithDescription("The request starts a forecast run, after which the forecast, plot and what-if analysis "
                + "use the price. After that day has passed, the catalogue price applies.")
            .RequireScope(Scopes.Ops, Scopes.Planning).Audited();
        app.MapDelete("/v1/products/{productId}/prices/{firstDay}", DeletePrice)
            .WithSummary("Deletes a planned price, or a past price from a sheet.")
            .RequireScope(Scopes.Ops, Scopes.Planning).Audited();
        app.MapPost("/v1/planned-prices", PlanPrices)
            .WithBodyLimit(2 * BodyLimits.MiB)
            .WithSummary("Plans the list prices of many products, for example to accept price advice.")
            .WithDescription($"A request has up to {MaxPrices} prices. If one is invalid, none is saved. Each replaces "
                + "the planned price of the same product and day, so the request can be repeated.")
            .RequireScope(Scopes.Ops, Scopes.Planning).Audited();
    }

    private static async Task<Results<Ok<PlannedPrice>, ValidationProblem>> PutPrice(
        string productId,
        DateOnly firstDay,
        PriceRequest sent,
        PriceStore prices,
        RunStore runs,
        Shop shop,
        ClaimsPrincipal user,
        TimeProvider clock,
        CancellationToken cancellation)
    {
        var (known, now) = (await prices.ReadAsync([productId], cancellation), clock.GetUtcNow());
        if (sent.Validate(known.GetValueOrDefault(productId), firstDay, shop.GetDay(now)) is { } errors)
        {
            return ApiErrors.Invalid(errors);
        }

        var planned = sent.ToPlannedPrice(productId, firstDay, user.Identity?.Name ?? "unknown", now);
        await prices.PlanAsync([planned], cancellation);
        await runs.RequestFreshRunAsync(cancellation);
        return TypedResults.Ok(planned);
    }

    private static async Task<Results<NoContent, NotFound>> DeletePrice(
        string productId,
        DateOnly firstDay,
        PriceStore prices,
        RunStore runs,
        CancellationToken cancellation)
    {
        if (!await prices.DeletePastAsync(productId, firstDay, cancellation)
            && !await prices.DeletePlannedAsync(productId, firstDay, cancellation))
        {
            return TypedResults.NotFound();
        }

        await runs.RequestFreshRunAsync(cancellation);
        return TypedResults.NoContent();
    }

    private static async Task<Results<Ok<PlannedPrice[]>, ValidationProblem>> PlanPrices(
        PricesRequest sent,
        PriceStore prices,
        RunStore runs,
        Shop shop,
        ClaimsPrincipal user,
        TimeProvider clock,
        CancellationToken cancellation)
    {
        if (sent.Prices is not { Count: > 0 and <= MaxPrices })
        {
            return ApiErrors.Invalid("prices", $"Plan from 1 to {MaxPrices} prices at a time. Each variant counts as one.");
        }

        var (known, now) = (await prices.ReadAsync([.. sent.Prices.Keys], cancellation), clock.GetUtcNow());
        var planned = new List<PlannedPrice>();
        foreach (var (id, price) in sent.Prices)
        {
            var one = new PriceRequest { Price = price };
            if (one.Validate(known.GetValueOrDefault(id), sent.FirstDay, shop.GetDay(now)) is var (field, problem))
            {
                return field == "firstDay" ? ApiErrors.Invalid(field, problem) : ApiErrors.Invalid($"prices.{id}", problem);
            }

            planned.Add(one.ToPlannedPrice(id, sent.FirstDay, user.Identity?.Name ?? "unknown", now));
        }

        await prices.PlanAsync(planned, cancellation);
        await runs.RequestFreshRunAsync(cancellation);
        return TypedResults.Ok(planned.ToArray());
    }
}

/// <summary>A request to plan the list prices of many products.</summary>
/// <example>{"firstDay": "2030-01-01", "prices": {"mug": 1399}}</example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record PricesRequest
{
    /// <summary>The day from which the prices apply, today or later.</summary>
    public required DateOnly FirstDay { get; init; }

    /// <summary>The list prices by product id, in minor units of the base currency.</summary>
    public required IReadOnlyDictionary<string, long> Prices { get; init; }
}

/// <summary>A request to plan a list price.</summary>
/// <example>{"price": 1399}</example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record PriceRequest
{
    /// <summary>The list price, in minor units of the base currency.</summary>
    public required long Price { get; init; }

    /// <returns>The invalid field and the reason, or null if the request is valid.</returns>
    public FieldErrors? Validate(ProductPrices? known, DateOnly firstDay, DateOnly today) =>
        ValidatePrice(known, 2, "At most twice and at least half of today's.")
        ?? (firstDay < today ? ("firstDay", "This day is over. Send past prices in a sheet, to /v1/prices.") : null);

    /// <returns>The invalid field and the reason, or null if this can be the price of a past day.</returns>
    public FieldErrors? ValidatePast(ProductPrices? known, DateOnly firstDay, DateOnly today) =>
        ValidatePrice(known, 10, "At most ten times and at least a tenth of today's.")
        ?? (firstDay < today.AddYears(-10) ? ("firstDay", "At most ten years ago.") : null);

    public PlannedPrice ToPlannedPrice(string productId, DateOnly firstDay, string by, DateTimeOffset at) => new()
    {
        ProductId = productId,
        FirstDay = firstDay,
        Price = Price,
        UpdatedAt = at,
        UpdatedBy = by,
    };

    private FieldErrors? ValidatePrice(ProductPrices? known, double maxFactor, string range) =>
        known is null ? ("productId", "No such product is in the catalogue.")
        : known.Price is not > 0 ? ("price", "Today's list price is unknown: send it to ingestion first.")
        : Price < 1 ? ("price", "Must be above 0.")
        : Price > known.Price * maxFactor || Price < known.Price / maxFactor ? ("price", range)
        : null;
}
