using System.ComponentModel;
using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text.Json;

namespace Ecom.Client;

/// <summary>
/// Asks the platform what will sell and what to order, and tells it of orders and promotions. Safe for use by many
/// threads.
/// </summary>
/// <param name="http">Base address, time-out, and a key of scope read, for what changes something of scope ops.</param>
/// <exception cref="EcomRequestException">Of every method: refused, unknown (404), or the platform is down.</exception>
public sealed partial class PlanningClient(HttpClient http)
{
    private const int PageLength = 200;

    private readonly JsonRequests _requests = new(http);

    /// <summary>What a product is expected to sell, day by day.</summary>
    public Task<ProductForecast> GetForecastAsync(string productId, CancellationToken cancellation = default) =>
        _requests.SendAsync<ProductForecast>(HttpMethod.Get, Path(productId, "forecast"), null, cancellation);

    /// <summary>Orders that are due now, page after page.</summary>
    /// <param name="supplier">Only of products bought from it; null for all.</param>
    /// <param name="cancellation">Stops waiting.</param>
    public IAsyncEnumerable<ReorderProposal> GetDueOrdersAsync(
        string? supplier = null, CancellationToken cancellation = default) =>
        ReadPagesAsync<ReorderProposal>(
            "v1/reorder-proposals", [("state", "open"), ("supplier", supplier)], cancellation);

    /// <summary>Reports that an order was placed; it counts as stock until it has come.</summary>
    /// <param name="proposalId">The proposal.</param>
    /// <param name="quantity">Units that were ordered; null is what was proposed.</param>
    /// <param name="expectedAt">When they come; null is the end of the lead time.</param>
    /// <param name="cancellation">Stops waiting.</param>
    public Task<ReorderProposal> AcceptAsync(
        Guid proposalId, int? quantity = null, DateTimeOffset? expectedAt = null,
        CancellationToken cancellation = default) =>
        _requests.SendAsync<ReorderProposal>(
            HttpMethod.Post, $"v1/reorder-proposals/{proposalId}/accept", new { quantity, expectedAt }, cancellation);

    /// <summary>Enters a promotion, past or planned, in place of the one that had this id.</summary>
    public Task SetPromotionAsync(
        string promotionId, PlannedPromotion promotion, CancellationToken cancellation = default) =>
        _requests.SendAsync<JsonElement>(
            HttpMethod.Put, $"v1/promotions/{Uri.EscapeDataString(promotionId)}", promotion, cancellation);

    /// <summary>Deprecated. Use <see cref="SetPromotionAsync"/>.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public Task TellPromotionAsync(
        string promotionId, PlannedPromotion promotion, CancellationToken cancellation = default) =>
        SetPromotionAsync(promotionId, promotion, cancellation);

    /// <summary>What another price, a promotion, stock or lead time would do. Changes nothing.</summary>
    public Task<WhatIfAnswer> AskWhatIfAsync(
        string productId, PlanChange change, CancellationToken cancellation = default) =>
        _requests.SendAsync<WhatIfAnswer>(HttpMethod.Post, Path(productId, "what-if"), change, cancellation);

    /// <summary>Adds an event, past or planned, in place of the one that had this id.</summary>
    public Task<CalendarEvent> SetEventAsync(
        string eventId, PlannedEvent planned, CancellationToken cancellation = default) =>
        _requests.SendAsync<CalendarEvent>(
            HttpMethod.Put, $"v1/events/{Uri.EscapeDataString(eventId)}", planned, cancellation);

    /// <summary>Deprecated. Use <see cref="SetEventAsync"/>.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public Task<CalendarEvent> TellEventAsync(
        string eventId, PlannedEvent planned, CancellationToken cancellation = default) =>
        SetEventAsync(eventId, planned, cancellation);

    /// <summary>Events by their first day, page after page.</summary>
    /// <param name="from">Leaves out those that ended before; null for all.</param>
    /// <param name="cancellation">Stops waiting.</param>
    public IAsyncEnumerable<CalendarEvent> GetEventsAsync(
        DateOnly? from = null, CancellationToken cancellation = default) =>
        ReadPagesAsync<CalendarEvent>("v1/events", [("from", from)], cancellation);

    /// <summary>Plans a list price, in place of the one that was planned from the same day on.</summary>
    public Task PlanPriceAsync(string productId, PlannedPrice price, CancellationToken cancellation = default) =>
        _requests.SendAsync<JsonElement>(
            HttpMethod.Put, Path(productId, $"prices/{Text(price.FirstDay)}"), new { price.Price }, cancellation);

    /// <summary>List prices that are planned for a product, by their first day.</summary>
    public async Task<IReadOnlyList<PlannedPrice>> GetPlannedPricesAsync(
        string productId, CancellationToken cancellation = default) =>
        (await _requests.SendAsync<Prices>(HttpMethod.Get, Path(productId, "prices?days=1"), null, cancellation))
            .Planned;

    /// <summary>The list price with the greatest expected margin; refused (422) where it cannot be known.</summary>
    public Task<BestPriceAnswer> GetBestPriceAsync(
        string productId, PriceLimits? limits = null, CancellationToken cancellation = default)
    {
        // Every version of the service accepts these parameter names.
        var query = Query(
            ("mostChange", limits?.MaxChange),
            ("leastMargin", limits?.MinMargin),
            ("mostUnits", limits?.MaxUnits),
            ("step", limits?.Step));
        return _requests.SendAsync<BestPriceAnswer>(
            HttpMethod.Get, Path(productId, $"best-price?{query}"), null, cancellation);
    }

    /// <summary>Corrects the forecast of some days; refused if one of them is corrected already.</summary>
    /// <remarks>Sent once. If there is no answer, look at the product's corrections.</remarks>
    public Task<ForecastCorrection> CorrectAsync(
        string productId, NewCorrection correction, CancellationToken cancellation = default) =>
        _requests.PostOnceAsync<ForecastCorrection>(Path(productId, "corrections"), correction, cancellation);

    /// <summary>Corrections of a product, or without one of all products, newest first, page after page.</summary>
    public IAsyncEnumerable<ForecastCorrection> GetCorrectionsAsync(
        string? productId = null, CancellationToken cancellation = default) =>
        ReadPagesAsync<ForecastCorrection>("v1/corrections", [("productId", productId)], cancellation);

    /// <summary>How earlier forecasts turned out, page after page.</summary>
    /// <param name="by">shop, category, method, product, day or horizon (weeks ahead, without intervals).</param>
    /// <param name="days">Forecasts of so many last days count.</param>
    /// <param name="cancellation">Stops waiting.</param>
    public IAsyncEnumerable<ForecastAccuracy> GetAccuracyAsync(
        string by = "shop", int days = 90, CancellationToken cancellation = default) =>
        ReadPagesAsync<ForecastAccuracy>("v1/accuracy", [("by", by), ("days", days)], cancellation);

    private async IAsyncEnumerable<T> ReadPagesAsync<T>(
        string path, (string Name, object? Value)[] filters, [EnumeratorCancellation] CancellationToken cancellation)
    {
        for (var skip = 0; ; skip += PageLength)
        {
            var query = Query([.. filters, ("skip", skip), ("limit", PageLength)]);
            var page = await _requests.SendAsync<List<T>>(HttpMethod.Get, $"{path}?{query}", null, cancellation);
            foreach (var row in page)
            {
                yield return row;
            }

            if (page.Count < PageLength)
            {
                yield break;
            }
        }
    }

    private static string Query(params (string Name, object? Value)[] parameters) => string.Join(
        '&', parameters.Where(one => one.Value is not null).Select(one => $"{one.Name}={Text(one.Value)}"));

    private static string Text(object? value) => Uri.EscapeDataString(value is DateOnly day
        ? day.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture)
        : string.Create(CultureInfo.InvariantCulture, $"{value}"));

    private static string Path(string productId, string what) =>
        $"v1/products/{Uri.EscapeDataString(productId)}/{what}";

    private sealed record Prices(IReadOnlyList<PlannedPrice> Planned);
}
