using System.Text.Json.Serialization;
using Ecom.Contracts.Forecasts;
using Ecom.Forecasting.Sheets;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Shops;
using Ecom.Shops.Tables;
using Ecom.Storage.Audit;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Forecasting.Prices;

/// <summary>Endpoints for competitors' prices and price forecasts.</summary>
internal static class MarketEndpoints
{
    public const int PastWeeks = 156;

    private const int Week = 7;
    private const int MaxWeeks = 13;
    private const int MaxPrices = 1_000;
    private const int MaxLength = 100;

    public static void MapMarket(this IEndpointRouteBuilder app)
    {
        app.MapPost("/v1/market-prices", PostMarketPrices)
            .WithBodyLimit(2 * BodyLimits.MiB)
            .WithCsvBody("productId,competitor,day,price\nmug,Other Shop,2026-03-01,11.99")
            .AlsoProduces<FileResponse>()
            .WithSummary("Records competitors' prices.")
            .WithDescription($"A JSON request contains up to {MaxPrices} prices. The last price of each day is used. A "
                + "CSV file has the columns productId, competitor, day and price (a decimal amount such as 12.99), and "
                + "optionally currency and source. The parameters separator, dates, decimal and ids state its format.")
            .Accepts<MarketPriceRequest[]>("application/json")
            .RequireScope(Scopes.Ops, Scopes.Planning).Audited();

        // A request without a content type matches both routes, so they need an order.
        app.MapPost("/v1/market-prices", PostMarketPriceFile)
            .WithOrder(1)
            .AcceptsSheet()
            .ExcludeFromDescription()
            .RequireScope(Scopes.Ops, Scopes.Planning).Audited();
        app.MapGet("/v1/products/{productId}/price-forecast", GetPriceForecast)
            .WithParameter("weeks", "The number of weeks to forecast, from 1 to 13.")
            .ProducesErrors(422)
            .WithSummary("Forecasts a product's weekly prices in the shop and at competitors.")
            .WithDescription("The forecast is based on past prices, seasonality and competitors' prices, and includes "
                + "intervals. The response is 422 if no price of the product is known.")
            .RequireScope(Scopes.Read, Scopes.View);
    }

    /// <returns>The invalid field and the reason, or null if the observation is valid.</returns>
    public static FieldErrors? Validate(MarketPriceObserved seen) =>
        seen.ProductId is not { Length: >= 1 and <= MaxLength } ? ("productId", $"1 to {MaxLength} characters.")
        : seen.Competitor is not { Length: >= 1 and <= MaxLength } ? ("competitor", $"1 to {MaxLength} characters.")
        : seen.Price < 1 ? ("price", "More than 0.")
        : Currencies.MinorDigits(seen.Currency) is null ? ("currency", "An ISO 4217 code, such as GBP.")
        : seen.Source is { Length: > MaxLength } ? ("source", $"At most {MaxLength} characters.")
        : null;

    private static async Task<Results<Ok<MarketPricesResponse>, ValidationProblem>> PostMarketPrices(
        MarketPriceRequest[] sent,
        MarketPriceStore market,
        Shop shop,
        CancellationToken cancellation)
    {
        if (sent.Length is 0 or > MaxPrices)
        {
            return ApiErrors.Invalid("prices", $"A list of 1 to {MaxPrices}.");
        }

        var seen = Array.ConvertAll(sent, one => one.ToMessage(shop.BaseCurrency));
        foreach (var (index, one) in seen.Index())
        {
            if (Validate(one) is var (field, problem))
            {
                return ApiErrors.Invalid($"[{index}].{field}", problem);
            }
        }

        await market.AddAsync(seen, cancellation);
        return TypedResults.Ok(new MarketPricesResponse(seen.Length));
    }

    private static async Task<Ok<FileResponse>> PostMarketPriceFile(
        [AsParameters] SheetRequest request,
        MarketPriceStore market,
        Shop shop,
        CancellationToken cancellation)
    {
        var file = await PlanFile.ReadAsync(
            request, ["productId", "competitor", "day", "price"], ["currency", "source"], cancellation);
        string GetKey(MarketPriceObserved one) => $"{one.ProductId} at {one.Competitor} on {one.ObservedAt:yyyy-MM-dd}";
        var lines = file.ReadUnique(line => ParseLine(line, shop), GetKey).ToArray();
        var seen = Array.ConvertAll(lines, one => one.Value);
        var before = await market.ReadStoredAsync(seen, cancellation);
        await market.AddAsync(seen, cancellation);
        foreach (var ((line, sent), old, now) in lines.Zip(before, await market.ReadStoredAsync(seen, cancellation)))
        {
            file.Saved(line, GetKey(sent), old, now);
        }

        return TypedResults.Ok(file.ToResponse());
    }

    private static MarketPriceObserved ParseLine(PlanLine line, Shop shop)
    {
        var currency = line.Text("currency")?.ToUpperInvariant() ?? shop.BaseCurrency;
        var start = line.RequiredDay("day").ToDateTime(TimeOnly.MinValue);
        var seen = new MarketPriceObserved
        {
            ProductId = line.RequiredText("productId"),
            Competitor = line.RequiredText("competitor"),
            Price = line.RequiredMoney("price", Currencies.MinorDigits(currency) ?? 2),
            Currency = currency,
            ObservedAt = new DateTimeOffset(start, shop.TimeZone.GetUtcOffset(start)),
            Source = line.Text("source"),
        };
        return Validate(seen) is var (field, problem) ? throw new InvalidFieldException(field, problem) : seen;
    }

    private static async Task<Results<Ok<PriceForecastResponse>, ValidationProblem, ProblemHttpResult>>
        GetPriceForecast(
        string productId,
        PriceStore prices,
        MarketPriceStore market,
        Shop shop,
        TimeProvider clock,
        CancellationToken cancellation,
        int weeks = 8)
    {
        if (weeks is < 1 or > MaxWeeks)
        {
            return ApiErrors.Invalid("weeks", $"1 to {MaxWeeks}.");
        }

        var last = shop.GetDay(clock.GetUtcNow()).AddDays(-1);
        var from = last.AddDays(1 - (PastWeeks * Week));
        var known = (await prices.ReadAsync([productId], cancellation)).GetValueOrDefault(productId)
            ?? new ProductPrices { ProductId = productId };
        var seen = await market.ReadAsync(productId, shop.BaseCurrency, from, cancellation);
        var offers = PriceOutlook.GetMarketPrices(seen, last, PastWeeks);
        var sold = await prices.ReadPaidAsync(productId, from, cancellation);
        var paid = PriceOutlook.GetPaidPrices(sold, last, PastWeeks);
        var calendar = await prices.ReadCalendarAsync(from, last, cancellation);
        var own = known.Price > 0
            ? new OwnPriceOutlook(known, calendar, last).Forecast(Math.Max(1, paid.Length), offers, weeks)
            : Forecast(paid, offers, weeks);
        var others = Forecast(offers, [.. own?.History ?? []], weeks);
        return own is null && others is null
            ? ApiErrors.Unprocessable(
                "Not enough data",
                $"The product has no list price, no sales and no competitor's price in {shop.BaseCurrency}.")
            : TypedResults.Ok(new PriceForecastResponse(
                productId,
                last.AddDays(1),
                known.Price,
                own,
                others,
                [.. seen.GroupBy(one => one.Competitor).Select(one => one.MaxBy(price => price.Day)!)]));
    }

    private static PriceForecast? Forecast(double[] prices, double[] others, int weeks) =>
        PriceOutlook.Forecast(prices, others, weeks) is { } forecast
            ? forecast with { History = [.. prices.Select(price => (long)Math.Round(price))] }
            : null;
}

/// <summary>The number of prices that were accepted.</summary>
/// <param name="Taken">The number of prices that were accepted.</param>
internal sealed record MarketPricesResponse(int Taken);

/// <summary>An observation of a competitor's price for a product.</summary>
/// <example>
/// {"productId": "mug", "competitor": "Other Shop", "price": 1199, "observedAt": "2026-03-01T09:00:00Z"}
/// </example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record MarketPriceRequest
{
    public required string ProductId { get; init; }

    /// <summary>The competitor's name. Always use the same name for the same seller.</summary>
    public required string Competitor { get; init; }

    /// <summary>The price, in minor units of its currency.</summary>
    public required long Price { get; init; }

    /// <summary>
    /// The ISO 4217 code. The default is the base currency, and forecasts use only prices in that currency.
    /// </summary>
    public string? Currency { get; init; }

    public required DateTimeOffset ObservedAt { get; init; }

    /// <summary>Where the price was observed.</summary>
    public string? Source { get; init; }

    public MarketPriceObserved ToMessage(string baseCurrency) => new()
    {
        ProductId = ProductId,
        Competitor = Competitor,
        Price = Price,
        Currency = Currency ?? baseCurrency,
        ObservedAt = ObservedAt,
        Source = Source,
    };
}
