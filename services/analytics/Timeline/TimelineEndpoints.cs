using System.Security.Claims;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Shops.Cleaning;
using Ecom.Storage.Customers;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Analytics.Timeline;

/// <summary>The endpoints for the story of an order and the timeline of a customer.</summary>
internal static class TimelineEndpoints
{
    private const string FraudOnly = "Payments, cases, verdicts and disputes also need the scope fraud.";

    public static void MapTimelines(this IEndpointRouteBuilder app)
    {
        var group = app.MapGroup("/v1").RequireScope(Scopes.Read, Scopes.Customers).WithTags("Timelines");
        group.MapGet("/orders/{orderId}", GetOrderStory)
            .WithParameter("orderId", "The order number, or payment: and the id of a payment that names no order.")
            .ProducesErrors(404, 503)
            .WithSummary("Returns what led to an order and what became of it, oldest first.")
            .WithDescription(FraudOnly);
        group.MapGet("/customers/{customerId}/timeline", GetCustomerTimeline)
            .WithSummary("Lists a customer's visits, recommendations, orders and refunds, newest first.")
            .WithDescription($"An unknown customer has no steps. {FraudOnly}");
    }

    private static async Task<Results<Ok<OrderStory>, ProblemHttpResult>> GetOrderStory(
        string orderId, ClaimsPrincipal caller, Timelines timelines, CancellationToken cancellation)
    {
        var story = CleanText.Clean(orderId) is { } id
            ? await timelines.ReadOrderAsync(id, caller.HasScope(Scopes.Fraud), cancellation)
            : null;
        return story switch
        {
            { Steps: not [] } => TypedResults.Ok(story),
            { Unavailable: [var service, ..] } => ApiErrors.Unavailable(
                $"The {service} service is unavailable",
                $"Analytics has no order with this id, and could not ask the {service} service about it."),
            _ => ApiErrors.NotFound("Unknown order", "No order has this id. In a path, write # as %23 and / as %2F."),
        };
    }

    private static async Task<Results<Ok<CustomerTimeline>, ValidationProblem>> GetCustomerTimeline(
        string customerId,
        ClaimsPrincipal caller,
        Timelines timelines,
        CustomerIdCache ids,
        [AsParameters] Paging paging,
        CancellationToken cancellation,
        int limit = 20)
    {
        if (Paging.Validate(limit, Timelines.MaxSteps) is { Count: > 0 } problems)
        {
            return ApiErrors.Invalid(problems);
        }

        var customer = await ids.ResolveAsync(customerId, cancellation);
        var timeline = await timelines.ReadCustomerAsync(
            customer, caller.HasScope(Scopes.Fraud), TimelineCursor.Parse(paging.Cursor), limit, cancellation);
        if (timeline.Next is not null)
        {
            paging.LinkNext(timeline.Next);
        }

        return TypedResults.Ok(timeline);
    }
}
