using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Shops;
using Ecom.Shops.Cleaning;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Profiling.Predictions;

/// <summary>
/// The endpoints for purchase and lifetime predictions. A single customer's are computed on request from the latest
/// data.
/// </summary>
internal static class PredictionEndpoints
{
    private const int MaxLimit = 10_000;

    public static void MapPredictions(this IEndpointRouteBuilder app)
    {
        app.MapGet("/v1/customers/{customerId}/predictions", GetPredictions)
            .WithSummary("Returns the purchase predictions for a customer.")
            .WithDescription(
                "The response has the probability of an order within 30 and 90 days, the expected date and amount, "
                + "and the most influential factors.")
            .ProducesProblem(StatusCodes.Status404NotFound)
            .RequireScope(Scopes.Read, Scopes.Customers);
        app.MapGet("/v1/customers/{customerId}/lifetime", GetLifetime)
            .WithSummary("Returns the lifetime predictions for a customer.")
            .WithDescription(
                "The response has the orders and value expected within a year, and the probability that the "
                + "customer is still active.")
            .ProducesProblem(StatusCodes.Status404NotFound)
            .RequireScope(Scopes.Read, Scopes.Customers);
        app.MapGet("/v1/predictions", GetAllPredictions)
            .WithParameter("purpose", "Returns only the customers who have granted this purpose, such as marketing.")
            .WithSummary("Lists customers ranked by their predictions, without known fraud.")
            .WithDescription(
                "The predictions of all customers are updated at least once an hour. The sort order is atRisk, "
                + "buysWithin30Days or expectedSpend, and the format is json or csv.")
            .RequireScope(Scopes.Read, Scopes.Customers);
    }

    private static async Task<Results<Ok<IReadOnlyList<ScoredCustomer>>, ValidationProblem, FileContentHttpResult>>
        GetAllPredictions(
            ScoredCustomerStore scored,
            [AsParameters] OffsetPaging paging,
            CancellationToken cancellation,
            string sort = "atRisk",
            string? segment = null,
            string? purpose = null,
            string format = CsvFile.Json,
            int limit = 50)
    {
        if (!ScoredCustomerStore.Orders.Contains(sort) || format is not (CsvFile.Json or CsvFile.Csv)
            || limit is < 1 or > MaxLimit)
        {
            return ApiErrors.Invalid(new FieldErrors
            {
                ["query"] =
                [
                    $"sort {string.Join(", ", ScoredCustomerStore.Orders)}; format json or csv; "
                        + $"limit 1 to {MaxLimit}.",
                ],
            });
        }

        purpose = CleanText.ForLookup(purpose)?.ToLowerInvariant();
        var rows = paging.Page(
            await scored.ReadAsync(sort, segment, purpose, paging.Offset, limit, cancellation), limit);
        return format == CsvFile.Json
            ? TypedResults.Ok(rows)
            : CsvFile.Create(
                "predictions",
                rows,
                ("customerId", row => row.CustomerId),
                ("buysWithin30Days", row => row.BuysWithin30Days),
                ("buysWithin90Days", row => row.BuysWithin90Days),
                ("expectedSpend", row => row.ExpectedSpend),
                ("atRisk", row => row.AtRisk),
                ("marketingConsent", row => row.MarketingConsent),
                ("isSuspected", row => row.IsSuspected));
    }

    private static async Task<Results<Ok<LifetimeResponse>, ProblemHttpResult>> GetLifetime(
        string customerId, LivePredictions predictions, CurrentScoring scorings, CancellationToken cancellation) =>
        await predictions.PredictAsync(customerId, cancellation) is { } found
            ? TypedResults.Ok(LifetimeResponse.From(found))
        : predictions.HasModel ? NoPrediction()
        : ApiErrors.NotFound("No lifetime model", scorings.Repeats.FitError);

    private static async Task<Results<Ok<PredictionResponse>, ProblemHttpResult>> GetPredictions(
        string customerId, LivePredictions predictions, CurrentPurchases purchases, CancellationToken cancellation) =>
        await predictions.PredictAsync(customerId, cancellation) is { } found ? TypedResults.Ok(found)
        : predictions.HasModel ? NoPrediction()
        : MissingModel.Problem(purchases);

    private static ProblemHttpResult NoPrediction() => ApiErrors.NotFound(
        "No prediction", "The customer is unknown, objects to profiling or is known for fraud.");
}
