using System.Security.Claims;
using Ecom.Forecasting.Api;
using Ecom.Forecasting.Runs;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Shops;
using Ecom.Shops.Cleaning;
using Ecom.Storage.Audit;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.Extensions.Options;

namespace Ecom.Forecasting.Events;

/// <summary>
/// Endpoints for days with unusual sales. Forecasts include their effect, and models are learnt without it.
/// </summary>
internal static class EventEndpoints
{
    private const int MaxPageSize = 500;

    public static void MapEvents(this IEndpointRouteBuilder app)
    {
        app.MapGet("/v1/events", GetEvents)
            .WithSummary("Lists the events, ordered by their first day.")
            .WithDescription("Use `from` to exclude events that ended before that day.")
            .RequireScope(Scopes.Read, Scopes.View);
        app.MapGet("/v1/calendar", GetCalendar)
            .WithParameter("from", "The first day. The default is today.")
            .WithParameter("to", "The last day, at most three years later. The default is a year later.")
            .WithSummary("Lists the public holidays and the shop's events in a period.")
            .RequireScope(Scopes.Read, Scopes.View);
        app.MapGet("/v1/events/{eventId}", GetEvent)
            .WithSummary("Returns an event.")
            .RequireScope(Scopes.Read, Scopes.View);
        app.MapPut("/v1/events/{eventId}", PutEvent)
            .WithSummary("Adds or replaces a past or planned event.")
            .WithDescription("The kind is holiday, closed or other. The effect on sales is learnt from past events "
                + "with the same name and kind. The request starts a forecast run, which applies the change.")
            .RequireScope(Scopes.Ops, Scopes.Planning).Audited();
        app.MapDelete("/v1/events/{eventId}", DeleteEvent)
            .WithSummary("Deletes an event.")
            .RequireScope(Scopes.Ops, Scopes.Planning).Audited();
    }

    private static async Task<Results<Ok<IReadOnlyList<SalesEvent>>, ValidationProblem>> GetEvents(
        EventStore events,
        [AsParameters] OffsetPaging paging,
        CancellationToken cancellation,
        DateOnly? from = null,
        int limit = 50) =>
        limit is < 1 or > MaxPageSize
            ? ApiErrors.Invalid("limit", $"limit must be between 1 and {MaxPageSize}.")
            : TypedResults.Ok(await paging.PageAsync(
                await events.ReadAsync(from, paging.Offset, limit, cancellation),
                limit,
                () => events.CountAsync(from, cancellation)));

    private static async Task<Results<Ok<SalesEvent[]>, ValidationProblem>> GetCalendar(
        EventStore events,
        Shop shop,
        IOptions<ForecastingOptions> options,
        TimeProvider clock,
        DateOnly? from,
        DateOnly? to,
        CancellationToken cancellation)
    {
        var first = from ?? shop.GetDay(clock.GetUtcNow());
        if (first.Year is < 1960 or > 2099 || to < first || to > first.AddYears(3))
        {
            return ApiErrors.Invalid("to", "Choose up to three years that start between 1960 and 2099.");
        }

        var last = to ?? first.AddYears(1);
        var country = options.Value.Holidays is "" ? shop.Description.Country : options.Value.Holidays;
        var own = await events.ReadAsync(first, 0, int.MaxValue, cancellation);
        return TypedResults.Ok(PublicHolidays.GetEvents(country, first.Year, last.Year).Concat(own)
            .Where(one => one.LastDay >= first && one.FirstDay <= last).OrderBy(one => one.FirstDay).ToArray());
    }

    private static async Task<Results<Ok<SalesEvent>, NotFound>> GetEvent(
        string eventId, EventStore events, CancellationToken cancellation) =>
        await events.FindAsync(eventId, cancellation) is { } found ? TypedResults.Ok(found) : TypedResults.NotFound();

    private static async Task<Results<Ok<SalesEvent>, ValidationProblem>> PutEvent(
        string eventId,
        EventRequest sent,
        EventStore events,
        RunStore runs,
        ClaimsPrincipal user,
        TimeProvider clock,
        CancellationToken cancellation)
    {
        if (sent.Validate(eventId) is { } errors)
        {
            return ApiErrors.Invalid(errors);
        }

        var saved = sent.ToEvent(eventId, user.Identity?.Name ?? "unknown", clock.GetUtcNow());
        if (!await events.SaveAsync(saved, cancellation))
        {
            return ApiErrors.Invalid("category", EventRequests.NoProduct);
        }

        await runs.RequestFreshRunAsync(cancellation);
        return TypedResults.Ok(saved);
    }

    private static async Task<Results<NoContent, NotFound>> DeleteEvent(
        string eventId, EventStore events, RunStore runs, CancellationToken cancellation)
    {
        if (!await events.DeleteAsync(eventId, cancellation))
        {
            return TypedResults.NotFound();
        }

        await runs.RequestFreshRunAsync(cancellation);
        return TypedResults.NoContent();
    }
}

/// <summary>Checks a request, and makes its event.</summary>
internal static class EventRequests
{
    /// <summary>The error for an event with an unknown category.</summary>
    public const string NoProduct = "There is no product in this category.";

    private const int MaxIdLength = 100;
    private const int MaxDays = 366;

    /// <returns>The invalid field and the reason, or null if the request is valid.</returns>
    public static FieldErrors? Validate(this EventRequest sent, string eventId) =>
        eventId.Length > MaxIdLength ? ("eventId", $"At most {MaxIdLength} characters.")
        : sent.Name is { Length: 0 or > MaxIdLength } ? ("name", $"1 to {MaxIdLength} characters.")
        : !SalesEvent.Kinds.Contains(sent.Kind) ? ("kind", $"One of {string.Join(", ", SalesEvent.Kinds)}.")
        : (sent.LastDay ?? sent.FirstDay).DayNumber - sent.FirstDay.DayNumber is < 0 or >= MaxDays
            ? ("lastDay", $"1 to {MaxDays} days, not before the first.")
        : null;

    public static SalesEvent ToEvent(this EventRequest sent, string eventId, string by, DateTimeOffset at) => new()
    {
        EventId = eventId,
        Name = sent.Name ?? eventId,
        Kind = sent.Kind,
        Category = CategoryPath.CleanFilter(sent.Category),
        FirstDay = sent.FirstDay,
        LastDay = sent.LastDay ?? sent.FirstDay,
        UpdatedAt = at,
        UpdatedBy = by,
    };
}
