using Ecom.Algorithms.Customers;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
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
            .WithName(nameof(GetPredictions))
            .WithSummary("Returns the purchase predictions for a customer.")
            .WithDescription(
                "The response has the probability of an order within 30 and 90 days, the expected date and amount, "
                + "and the most influential factors.")
            .ProducesProblem(StatusCodes.Status404NotFound)
            .RequireScope(Scopes.Read, Scopes.Customers);
        app.MapGet("/v1/customers/{customerId}/lifetime", GetLifetime)
            .WithName(nameof(GetLifetime))
            .WithSummary("Returns the lifetime predictions for a customer.")
            .WithDescription(
                "The response has the orders and value expected within a year, and the probability that the "
                + "customer is still active.")
            .ProducesProblem(StatusCodes.Status404NotFound)
            .RequireScope(Scopes.Read, Scopes.Customers);
        app.MapGet("/v1/predictions", GetAllPredictions)
            .WithName(nameof(GetAllPredictions))
            .WithSummary("Lists customers ranked by their predictions.")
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
            string format = CsvFile.Json,
            int limit = 50)
    {
        if (!ScoredCustomerStore.Orders.Contains(sort) || format is not (CsvFile.Json or CsvFile.Csv)
            || paging.Offset < 0 || limit is < 1 or > MaxLimit)
        {
            return TypedResults.ValidationProblem(new Dictionary<string, string[]>
            {
                ["query"] =
                [
                    $"sort {string.Join(", ", ScoredCustomerStore.Orders)}; format json or csv; "
                        + $"skip at least 0; limit 1 to {MaxLimit}.",
                ],
            });
        }

        var rows = paging.Page(await scored.ReadAsync(sort, segment, paging.Offset, limit, cancellation), limit);
        return format == CsvFile.Json
            ? TypedResults.Ok(rows)
            : CsvFile.Create(
                "predictions",
                rows,
                ("customerId", row => row.CustomerId),
                ("buysWithin30Days", row => row.BuysWithin30Days),
                ("buysWithin90Days", row => row.BuysWithin90Days),
                ("expectedSpend", row => row.ExpectedSpend),
                ("atRisk", row => row.AtRisk));
    }

    private static async Task<Results<Ok<LifetimeResponse>, ProblemHttpResult>> GetLifetime(
        string customerId,
        CurrentLifetimes current,
        PredictionStore store,
        TimeProvider clock,
        CancellationToken cancellation)
    {
        if (current.Models is not { } models)
        {
            return TypedResults.Problem(
                title: "No lifetime model",
                detail: current.Last?.LifetimeFault ?? "It is fitted within a minute of the first start.",
                statusCode: StatusCodes.Status404NotFound);
        }

        var now = clock.GetUtcNow();
        var past = await store.ReadPastAsync(customerId, now, cancellation);
        return models.Predict(past.Orders, now.ToUnixTimeMilliseconds()) is { } outlook
            ? TypedResults.Ok(new LifetimeResponse(
                customerId, models.Buying.Name, now, Math.Round(outlook.Orders, 2), (long)Math.Round(outlook.Value),
                Math.Round(outlook.Active, 4)))
            : TypedResults.Problem(
                title: "No prediction",
                detail: "There is no order of this customer, or the customer objects to profiling.",
                statusCode: StatusCodes.Status404NotFound);
    }

    private static async Task<Results<Ok<PredictionResponse>, ProblemHttpResult>> GetPredictions(
        string customerId,
        CurrentPurchases current,
        PredictionStore store,
        TimeProvider clock,
        CancellationToken cancellation)
    {
        if (current.Served is not { } served)
        {
            return MissingModel.Problem(current);
        }

        var now = clock.GetUtcNow();
        var past = await store.ReadPastAsync(customerId, now, cancellation);
        return served.Models.Score(past, now.ToUnixTimeMilliseconds()) is { } outlook
            ? TypedResults.Ok(PredictionResponse.From(customerId, served.Version, now, outlook))
            : TypedResults.Problem(
                title: "No prediction",
                detail: "There is no order of this customer, or the customer objects to profiling.",
                statusCode: StatusCodes.Status404NotFound);
    }
}

/// <summary>The lifetime model's prediction for a customer over the next year.</summary>
/// <param name="CustomerId">The customer id.</param>
/// <param name="Model">The name of the model: "MBG/NBD", with Gamma-Gamma for spend.</param>
/// <param name="At">The time of the prediction.</param>
/// <param name="ExpectedOrders">The expected number of days with an order.</param>
/// <param name="Value">The expected value of those orders, in minor units of the base currency.</param>
/// <param name="Active">The probability that the customer has not churned.</param>
internal sealed record LifetimeResponse(
    string CustomerId, string Model, DateTimeOffset At, double ExpectedOrders, long Value, double Active);

/// <summary>A factor that makes an order more or less likely.</summary>
/// <param name="What">The factor, such as "days since the last order".</param>
/// <param name="Value">The customer's value for the factor.</param>
/// <param name="Makes">Whether it makes an order "more likely" or "less likely" than for a typical customer.</param>
internal sealed record PredictionReason(string What, double Value, string Makes);

/// <summary>The purchase predictions for a customer. Amounts are in minor units of the base currency.</summary>
internal sealed record PredictionResponse
{
    public required string CustomerId { get; init; }

    /// <summary>The version of the model.</summary>
    public required int ModelVersion { get; init; }

    public required DateTimeOffset At { get; init; }

    /// <summary>The probability of an order within 30 days.</summary>
    public required double BuysWithin30Days { get; init; }

    /// <summary>The probability of an order within 90 days.</summary>
    public required double BuysWithin90Days { get; init; }

    /// <summary>The probability of no order within 90 days.</summary>
    public required double Leaves { get; init; }

    /// <summary>The median date of the next order, or null if it is more than two years away.</summary>
    public required DateOnly? NextOrder { get; init; }

    /// <summary>The expected (mean) spend over 90 days, in minor units. Use it to sum over many customers.</summary>
    public required long ExpectedSpend { get; init; }

    /// <summary>The median spend over 90 days, in minor units. It is 0 if an order is unlikely.</summary>
    public required long TypicalSpend { get; init; }

    /// <summary>The factors that most affect the probability of an order, strongest first.</summary>
    public required IReadOnlyList<PredictionReason> Reasons { get; init; }

    public static PredictionResponse From(
        string customerId, int version, DateTimeOffset now, PurchaseOutlook outlook) => new()
        {
            CustomerId = customerId,
            ModelVersion = version,
            At = now,
            BuysWithin30Days = Math.Round(outlook.Soon.Buys, 4),
            BuysWithin90Days = Math.Round(outlook.Later.Buys, 4),
            Leaves = Math.Round(1 - outlook.Later.Buys, 4),
            NextOrder = outlook.DaysUntilNext is { } days ? DateOnly.FromDateTime(now.UtcDateTime.AddDays(days)) : null,
            ExpectedSpend = (long)Math.Round(outlook.Later.MeanSpend),
            TypicalSpend = (long)Math.Round(outlook.Later.MedianSpend),
            Reasons = [.. outlook.Later.WhyBuys.Select(reason => new PredictionReason(
                reason.Name, Math.Round(reason.Value, 1), reason.Weight > 0 ? "more likely" : "less likely"))],
        };
}
