using System.Text.Json;
using System.Text.Json.Serialization;
using Ecom.Contracts.Catalogue;
using Ecom.Contracts.Orders;
using Ecom.Contracts.Payments;
using Ecom.Ingestion.Storage;
using Ecom.ServiceDefaults;
using Ecom.ServiceDefaults.Http;
using Ecom.ServiceDefaults.Keys;
using Ecom.ServiceDefaults.OpenApi;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Ingestion.Endpoints;

/// <summary>What is stated of the shop; all services follow it within seconds.</summary>
internal static class ShopEndpoints
{
    // What holds amounts in the base currency.
    private static readonly string[] _withAmounts =
        [nameof(OrderPlaced), nameof(OrderRefunded), nameof(PaymentAttempted), nameof(ProductChanged)];

    private static readonly JsonSerializerOptions _file = new(JsonSerializerDefaults.Web) { WriteIndented = true };

    public static void MapShop(this IEndpointRouteBuilder app)
    {
        app.MapGet("/v1/shop", GetShop).WithName(nameof(GetShop)).WithTags("Shop")
            .RequireScope(Scopes.Ingest, Scopes.Read, Scopes.Ops)
            .WithSummary("Name, country, time zone, base currency, languages and rates of the shop.");
        app.MapPut("/v1/shop", PutShop).WithName(nameof(PutShop))
            .ProducesErrors(409)
            .WithTags("Shop")
            .WithBodyLimit(8 * BodyLimits.MiB)
            .RequireScope(Scopes.Admin)
            .WithSummary("Sets all of these. The base currency cannot change once there are amounts in it.");
    }

    private static ShopDescription GetShop(Shop shop) => ShopDescription.Of(shop.Description);

    private static async Task<Results<Ok<ShopDescription>, ValidationProblem, ProblemHttpResult>> PutShop(
        ShopDescription stated,
        Shop shop,
        Counters counters,
        IConfiguration configuration,
        CancellationToken cancellation)
    {
        var options = stated.ToOptions();
        var problems = options.Problems().ToDictionary(
            problem => JsonNamingPolicy.CamelCase.ConvertName(problem.Field), problem => new[] { problem.Problem });
        if (problems.Count > 0)
        {
            return TypedResults.ValidationProblem(problems);
        }

        if (configuration[$"{ShopOptions.Section}:{nameof(ShopOptions.Path)}"] is not { } path)
        {
            return Conflict("There is no file to keep it in: set Shop__Path for all services, or Shop__TimeZone etc.");
        }

        if (Fixed(ShopDescription.Of(shop.Description), stated, configuration) is { } variable)
        {
            return Conflict($"{variable} is set in the environment of the services, which takes precedence. Start them "
                + "without it (./ecom up keeps it in .local/config/shop-variables.json), then set it here.");
        }

        if (options.BaseCurrency != shop.BaseCurrency
            && await CountAmountsAsync(counters, cancellation) is > 0 and var count)
        {
            return Conflict($"{count:N0} events and products already have amounts in {shop.BaseCurrency}, which cannot "
                + "be converted. Only an empty shop can change its base currency.");
        }

        // Other services may reach the file through links of their own, so the target is replaced, not the link.
        if (new FileInfo(path) is { LinkTarget: not null } link)
        {
            path = link.ResolveLinkTarget(returnFinalTarget: true)!.FullName;
        }

        await using (var file = File.Create(path + ".new"))
        {
            await JsonSerializer.SerializeAsync(file, stated, _file, cancellation);
            file.Flush(flushToDisk: true);
        }

        File.Move(path + ".new", path, overwrite: true);
        return TypedResults.Ok(stated);
    }

    // Whatever the environment states wins over the file: a change of it would have no effect.
    private static string? Fixed(ShopDescription now, ShopDescription stated, IConfiguration configuration)
    {
        var was = JsonSerializer.SerializeToElement(now, _file);
        var becomes = JsonSerializer.SerializeToElement(stated, _file);
        return becomes.EnumerateObject()
            .Where(field => !JsonElement.DeepEquals(field.Value, was.GetProperty(field.Name)))
            .Select(field => string.Concat(field.Name[..1].ToUpperInvariant(), field.Name.AsSpan(1)))
            .SelectMany(field => new[] { $"{ShopOptions.Section}:{field}", $"{IngestionOptions.Section}:{field}" })
            .Where(key => configuration.GetSection(key).Exists())
            .Select(key => key.Replace(":", "__", StringComparison.Ordinal))
            .FirstOrDefault();
    }

    private static async Task<long> CountAmountsAsync(Counters counters, CancellationToken cancellation) =>
        (await counters.ReadAsync(cancellation))
            .Where(count => count.Key.Name == Counters.Accepted && _withAmounts.Contains(count.Key.Label))
            .Sum(count => count.Value);

    private static ProblemHttpResult Conflict(string detail) => TypedResults.Problem(
        title: "The shop stays as it is", detail: detail, statusCode: StatusCodes.Status409Conflict);
}

/// <summary>The shop as people state it.</summary>
/// <example>
/// {"name": "Tea Shop", "country": "GB", "timeZone": "Europe/London", "baseCurrency": "GBP", "languages": ["en"],
///  "rates": [{"currency": "EUR", "rate": 0.85}]}
/// </example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record ShopDescription
{
    /// <summary>What people call it.</summary>
    public string Name { get; init; } = "";

    /// <summary>ISO 3166 code of the country that it sells in mostly.</summary>
    public string Country { get; init; } = "";

    /// <summary>IANA name.</summary>
    public string TimeZone { get; init; } = "UTC";

    /// <summary>ISO 4217 code of the currency that all amounts are converted to.</summary>
    public string BaseCurrency { get; init; } = "GBP";

    /// <summary>Languages of its pages, the main one first.</summary>
    public IReadOnlyList<string> Languages { get; init; } = [];

    /// <summary>What other currencies are worth.</summary>
    public IReadOnlyList<CurrencyRate> Rates { get; init; } = [];

    /// <summary>The shop's own events that are counted by customer.</summary>
    public IReadOnlyList<string> Events { get; init; } = [];

    public static ShopDescription Of(ShopOptions options) => new()
    {
        Name = options.Name,
        Country = options.Country,
        TimeZone = options.TimeZone,
        BaseCurrency = options.BaseCurrency,
        Languages = options.Languages,
        Rates = options.Rates,
        Events = options.Events,
    };

    public ShopOptions ToOptions() => new()
    {
        Name = Name,
        Country = Country,
        TimeZone = TimeZone,
        BaseCurrency = BaseCurrency,
        Languages = Languages,
        Rates = Rates,
        Events = Events,
    };
}
