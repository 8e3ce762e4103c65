using System.Text.Json;
using System.Text.Json.Serialization;
using Ecom.Contracts.Catalogue;
using Ecom.Contracts.Orders;
using Ecom.Contracts.Payments;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Ingestion.DataHealth;
using Ecom.Shops;
using Ecom.Storage.Audit;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Ingestion.Operations;

/// <summary>Reads and changes the shop's settings. All services apply a change within seconds.</summary>
internal static class ShopEndpoints
{
    // The message types that contain amounts in the base currency.
    private static readonly string[] _withAmounts =
        [nameof(OrderPlaced), nameof(OrderRefunded), nameof(PaymentAttempted), nameof(ProductChanged)];

    public static void MapShop(this IEndpointRouteBuilder app)
    {
        app.ServiceProvider.GetRequiredService<ShopPublisher>().Map(app);
        app.MapGet("/v1/shop", GetShop).WithName(nameof(GetShop)).WithTags("Shop")
            .RequireScope(Scopes.Ingest, Scopes.View, Scopes.Read, Scopes.Ops, Scopes.Service)
            .WithSummary("Returns the shop's settings.")
            .WithDescription("These are its name, country, time zone, currency, tax, languages and exchange rates.");
        app.MapPut("/v1/shop", PutShop).WithName(nameof(PutShop)).Audited()
            .ProducesErrors(409)
            .WithTags("Shop")
            .WithBodyLimit(8 * BodyLimits.MiB)
            .RequireScope(Scopes.Admin)
            .WithSummary("Replaces the shop's settings.")
            .WithDescription("The base currency cannot be changed after amounts have been stored in it. A new "
                + "time zone must be one that PostgreSQL knows and reads in the same way.");
    }

    private static ShopDescription GetShop(Shop shop) => ShopDescription.From(shop.Description);

    private static async Task<Results<Ok<ShopDescription>, ValidationProblem, ProblemHttpResult>> PutShop(
        ShopDescription requested,
        Shop shop,
        ShopStore store,
        ShopPublisher publisher,
        TimeZoneReader zones,
        CounterStore counters,
        IConfiguration configuration,
        CancellationToken cancellation)
    {
        if (requested.HasNull())
        {
            return ApiErrors.Field("", "No setting may be null. Omit a field to use its default.");
        }

        var current = ShopDescription.From(shop.Description);
        requested = requested with
        {
            StoreBirthdays = requested.StoreBirthdays ?? current.StoreBirthdays,
            StoreContacts = requested.StoreContacts ?? current.StoreContacts,
            OrderUrl = requested.OrderUrl ?? current.OrderUrl,
            CustomerUrl = requested.CustomerUrl ?? current.CustomerUrl,
            PricesIncludeTax = requested.PricesIncludeTax ?? current.PricesIncludeTax,
            TaxRate = requested.TaxRate ?? current.TaxRate,
        };
        var options = requested.ToOptions();
        var problems = options.Problems().ToDictionary(
            problem => JsonNamingPolicy.CamelCase.ConvertName(problem.Field), problem => new[] { problem.Problem });
        if (problems.Count > 0)
        {
            return TypedResults.ValidationProblem(problems);
        }

        if (options.TimeZone != current.TimeZone
            && await zones.FindProblemAsync(options.TimeZone, cancellation) is { } mismatch)
        {
            return ApiErrors.Field("timeZone", mismatch);
        }

        if (FindOverride(current, requested, configuration) is { } variable)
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

        await store.SaveAsync(requested, current, cancellation);
        await publisher.ReloadAsync(cancellation);
        return TypedResults.Ok(requested);
    }

    // Finds a changed setting that the environment overrides, because storing it would have no effect.
    private static string? FindOverride(ShopDescription now, ShopDescription provided, IConfiguration configuration)
    {
        var before = JsonSerializer.SerializeToElement(now, JsonSerializerOptions.Web);
        var after = JsonSerializer.SerializeToElement(provided, JsonSerializerOptions.Web);
        return after.EnumerateObject()
            .Where(field =>
                !before.TryGetProperty(field.Name, out var former) || !JsonElement.DeepEquals(field.Value, former))
            .Select(field => string.Concat(field.Name[..1].ToUpperInvariant(), field.Name.AsSpan(1)))
            .SelectMany(field => new[] { $"{ShopOptions.Section}:{field}", $"{IngestionOptions.Section}:{field}" })
            .Where(key => configuration.GetSection(key).AsEnumerable().Any(one => !string.IsNullOrEmpty(one.Value)))
            .Select(key => key.Replace(":", "__", StringComparison.Ordinal))
            .FirstOrDefault();
    }

    private static async Task<long> CountAmountsAsync(CounterStore counters, CancellationToken cancellation) =>
        (await counters.ReadAsync(cancellation))
            .Where(count => count.Key.Name == CounterStore.Accepted && _withAmounts.Contains(count.Key.Label))
            .Sum(count => count.Value);

    private static ProblemHttpResult Conflict(string detail) => TypedResults.Problem(
        title: "The shop was not changed", detail: detail, statusCode: StatusCodes.Status409Conflict);
}

/// <summary>The shop's settings.</summary>
/// <example>
/// {"name": "Tea Shop", "country": "GB", "timeZone": "Europe/London", "baseCurrency": "GBP", "languages": ["en"],
///  "rates": [{"currency": "EUR", "rate": 0.85}]}
/// </example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record ShopDescription
{
    /// <summary>The shop's display name.</summary>
    public string Name { get; init; } = "";

    /// <summary>The ISO 3166 code of the shop's main market.</summary>
    public string Country { get; init; } = "";

    /// <summary>The IANA name of the shop's time zone, for example "Europe/Berlin".</summary>
    public string TimeZone { get; init; } = "UTC";

    /// <summary>ISO 4217 code of the currency that all amounts are converted to.</summary>
    public string BaseCurrency { get; init; } = "GBP";

    /// <summary>The languages of the shop's pages, with the main one first.</summary>
    public IReadOnlyList<string> Languages { get; init; } = [];

    /// <summary>The exchange rates of other currencies to the base currency.</summary>
    public IReadOnlyList<CurrencyRate> Rates { get; init; } = [];

    /// <summary>The names of the custom events that are counted per customer.</summary>
    public IReadOnlyList<string> Events { get; init; } = [];

    /// <summary>Whether the day and month of birth are stored. It is off until set, and unchanged if omitted.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? StoreBirthdays { get; init; }

    /// <summary>
    /// Whether names, addresses and phone numbers are stored. False also deletes them. It is unchanged if omitted.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? StoreContacts { get; init; }

    /// <summary>
    /// The address of an order in the shop's admin pages, with {id} for its number. It is unchanged if omitted.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? OrderUrl { get; init; }

    /// <summary>
    /// The address of a customer in the shop's admin pages, with {id} for their id. It is unchanged if omitted.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? CustomerUrl { get; init; }

    /// <summary>Whether the catalogue's prices include tax. It is unchanged if omitted.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? PricesIncludeTax { get; init; }

    /// <summary>The default tax rate, such as 0.19 for 19%. It is unchanged if omitted.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public decimal? TaxRate { get; init; }

    public static ShopDescription From(ShopOptions options) => new()
    {
        Name = options.Name,
        Country = options.Country,
        TimeZone = options.TimeZone,
        BaseCurrency = options.BaseCurrency,
        Languages = options.Languages,
        Rates = options.Rates,
        Events = options.Events,
        StoreBirthdays = options.StoreBirthdays,
        StoreContacts = options.StoreContacts,
        OrderUrl = options.OrderUrl,
        CustomerUrl = options.CustomerUrl,
        PricesIncludeTax = options.PricesIncludeTax,
        TaxRate = options.TaxRate,
    };

    public bool HasNull() =>
        Name is null || Country is null || TimeZone is null || BaseCurrency is null
        || Languages is null || Rates is null || Events is null
        || Rates.Any(rate => rate.Currency is null);

    public ShopOptions ToOptions() => new()
    {
        Name = Name,
        Country = Country,
        TimeZone = TimeZone,
        BaseCurrency = BaseCurrency,
        Languages = Languages,
        Rates = Rates,
        Events = Events,
        StoreBirthdays = StoreBirthdays,
        StoreContacts = StoreContacts,
        OrderUrl = OrderUrl,
        CustomerUrl = CustomerUrl,
        PricesIncludeTax = PricesIncludeTax,
        TaxRate = TaxRate,
    };
}
