using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text.Json;
using Ecom.Api.Forecasting;

namespace Ecom.Client;

/// <summary>
/// Reads forecasts and reorder proposals, and records purchase orders and promotions. This class is thread-safe.
/// </summary>
/// <param name="http">
/// A client with a base address, a timeout and an API key. Reads need the read scope and changes the ops scope.
/// </param>
/// <exception cref="EcomRequestException">
/// Thrown by any method if the request is rejected, the resource is not found (404) or the platform is unavailable.
/// </exception>
public sealed partial class PlanningClient(HttpClient http)
{
    private const int PageLength = 200;

    private readonly JsonRequests _requests = new(http);

    /// <summary>Gets a product's daily sales forecast.</summary>
    public Task<ForecastResponse> GetForecastAsync(string productId, CancellationToken cancellation = default) =>
        _requests.SendAsync<ForecastResponse>(HttpMethod.Get, Path(productId, "forecast"), null, cancellation);

    /// <summary>Lists the reorder proposals that are due now.</summary>
    /// <param name="supplier">The supplier to filter by; null for all.</param>
    /// <param name="cancellation">Cancels the request.</param>
    public IAsyncEnumerable<ReorderProposal> GetDueOrdersAsync(
        string? supplier = null, CancellationToken cancellation = default) =>
        ReadPagesAsync<ReorderProposal>(
            "v1/reorder-proposals", [("state", "open"), ("supplier", supplier)], cancellation);

    /// <summary>Accepts a reorder proposal. Its units count as on order until they arrive.</summary>
    /// <param name="proposalId">The proposal.</param>
    /// <param name="quantity">The units ordered; null uses the proposed quantity.</param>
    /// <param name="expectedAt">The expected delivery time; null means the end of the lead time.</param>
    /// <param name="cancellation">Cancels the request.</param>
    public Task<ReorderProposal> AcceptAsync(
        Guid proposalId, int? quantity = null, DateTimeOffset? expectedAt = null,
        CancellationToken cancellation = default) =>
        _requests.SendAsync<ReorderProposal>(
            HttpMethod.Post, $"v1/reorder-proposals/{proposalId}/accept", new { quantity, expectedAt }, cancellation);

    /// <summary>Creates or replaces a past or planned promotion.</summary>
    public Task SetPromotionAsync(
        string promotionId, PromotionRequest promotion, CancellationToken cancellation = default) =>
        _requests.SendAsync<JsonElement>(
            HttpMethod.Put, $"v1/promotions/{Uri.EscapeDataString(promotionId)}", promotion, cancellation);

    /// <summary>Evaluates a different price, promotion, stock level or lead time without changing anything.</summary>
    public Task<WhatIfResponse> AskWhatIfAsync(
        string productId, PriceChangeRequest change, CancellationToken cancellation = default) =>
        _requests.SendAsync<WhatIfResponse>(HttpMethod.Post, Path(productId, "what-if"), change, cancellation);

    /// <summary>Creates or replaces a past or planned calendar event.</summary>
    public Task<SalesEvent> SetEventAsync(
        string eventId, EventRequest planned, CancellationToken cancellation = default) =>
        _requests.SendAsync<SalesEvent>(
            HttpMethod.Put, $"v1/events/{Uri.EscapeDataString(eventId)}", planned, cancellation);

    /// <summary>Lists calendar events, ordered by their first day.</summary>
    /// <param name="from">Excludes events that ended before this day; null for all.</param>
    /// <param name="cancellation">Cancels the request.</param>
    public IAsyncEnumerable<SalesEvent> GetEventsAsync(
        DateOnly? from = null, CancellationToken cancellation = default) =>
        ReadPagesAsync<SalesEvent>("v1/events", [("from", from)], cancellation);

    /// <summary>Schedules a list price in minor units, replacing any price that starts on the same day.</summary>
    public Task PlanPriceAsync(
        string productId, DateOnly firstDay, long price, CancellationToken cancellation = default) =>
        _requests.SendAsync<JsonElement>(
            HttpMethod.Put, Path(productId, $"prices/{Text(firstDay)}"), new { price }, cancellation);

    /// <summary>Gets a product's scheduled list prices, ordered by their first day.</summary>
    public async Task<IReadOnlyList<PlannedPrice>> GetPlannedPricesAsync(
        string productId, CancellationToken cancellation = default) =>
        (await _requests.SendAsync<PricesResponse>(
            HttpMethod.Get, Path(productId, "prices?days=1"), null, cancellation)).Planned;

    /// <summary>Corrects the forecast for a range of days. Fails if any of them already has a correction.</summary>
    /// <remarks>This request is not retried. If there is no response, check the product's corrections.</remarks>
    public Task<Correction> CorrectAsync(
        string productId, CorrectionRequest correction, CancellationToken cancellation = default) =>
        _requests.PostOnceAsync<Correction>(Path(productId, "corrections"), correction, cancellation);

    /// <summary>Lists the corrections of one product, or of all products if none is given, newest first.</summary>
    public IAsyncEnumerable<Correction> GetCorrectionsAsync(
        string? productId = null, CancellationToken cancellation = default) =>
        ReadPagesAsync<Correction>("v1/corrections", [("productId", productId)], cancellation);

    /// <summary>Lists the accuracy of earlier forecasts.</summary>
    /// <param name="by">
    /// The grouping: shop, category, method, product, day, horizon (weeks ahead) or month (months ahead).
    /// </param>
    /// <param name="days">The number of past days whose forecasts are included.</param>
    /// <param name="cancellation">Cancels the request.</param>
    public IAsyncEnumerable<Accuracy> GetAccuracyAsync(
        string by = "shop", int days = 90, CancellationToken cancellation = default) =>
        ReadPagesAsync<Accuracy>("v1/accuracy", [("by", by), ("days", days)], cancellation);

    private async IAsyncEnumerable<T> ReadPagesAsync<T>(
        string path, (string Name, object? Value)[] filters, [EnumeratorCancellation] CancellationToken cancellation)
    {
        for (var skip = 0; ; skip += PageLength)
        {
            var query = Query([.. filters, ("cursor", skip), ("limit", PageLength)]);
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
}
