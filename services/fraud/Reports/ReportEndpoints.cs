using Ecom.Contracts.Fraud;
using Ecom.Fraud.Api;
using Ecom.Fraud.Decisions;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Shops.Cleaning;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Fraud.Reports;

/// <summary>The endpoints that search, explain and evaluate past decisions.</summary>
internal static class ReportEndpoints
{
    private const int MaxDays = 366;
    private const int MaxMonths = 24;
    private const string ServiceNeedsView = "A key with the scope service also needs view, as that of analytics has.";

    public static void MapReports(this IEndpointRouteBuilder app)
    {
        var reports = app.MapGroup("/v1").RequireScope(Scopes.Fraud);
        reports.MapGet("/decisions", ListDecisions)
            .AuditedRead("list", arguments => IsBulk(arguments.OfType<DecisionFilter>().Single()))
            .WithParameter("sort", DecisionListReader.SortFields.Description)
            .WithSummary("Lists and searches payments with their decisions, newest first by default.");
        reports.MapGet("/decisions/{paymentId}/explanation", ExplainDecision)
            .ProducesErrors(404)
            .WithSummary("Explains the decision on a payment in words.");
        app.MapGet("/v1/payment-events", ListPaymentEvents)
            .RequireScope(Scopes.Fraud, Scopes.Service)
            .AddEndpointFilter(RejectOtherServicesAsync)
            .WithDescription(ServiceNeedsView)
            .WithParameter("explain", "Adds the reasons and features of each decision.")
            .WithSummary("Lists the decisions, cases, verdicts and disputes of an order or customer, newest first.");
        reports.MapGet("/rings/ranking", RankRings)
            .WithParameter("sort", RingRankingReader.SortFields.Description)
            .WithSummary("Lists rings by size, age or confirmed fraud, largest first by default.");
        reports.MapGet("/results", GetResults)
            .WithParameter("days", $"The number of days up to and including today, from 1 to {MaxDays}.")
            .WithParameter("imported", "Counts only imported payments, or only live ones. By default both count.")
            .WithSummary("Counts stopped fraud, missed fraud and stopped genuine payments, by day and by rule.");
        reports.MapGet("/results/chargebacks", GetChargebacks)
            .WithParameter("months", $"The number of months up to and including this one, from 1 to {MaxMonths}.")
            .WithSummary("Returns the chargeback rate by month.")
            .WithDescription("Early fraud warnings, inquiries and prevented disputes are no chargebacks.");
        app.MapGet("/v1/results/stopped", GetStoppedPurchases)
            .WithSummary("Sums the purchases that screening stopped in a period. A buyer's sitting counts once.")
            .WithDescription("Purchases that were imported, declined by the bank, disputed, or allowed on another "
                + "attempt are left out.")
            .RequireScope(Scopes.Fraud, Scopes.Read, Scopes.View);
    }

    private static bool IsBulk(DecisionFilter filter) =>
        filter is { Case: null, RelatedToCase: null } && CleanText.Clean(filter.Search) is null;

    private static ValueTask<object?> RejectOtherServicesAsync(
        EndpointFilterInvocationContext context, EndpointFilterDelegate next) =>
        context.HttpContext.User.HasScope(Scopes.Fraud) || context.HttpContext.User.HasScope(Scopes.View)
            ? next(context)
            : new(ApiErrors.Create(StatusCodes.Status403Forbidden, ServiceNeedsView));

    private static async Task<Results<Ok<IReadOnlyList<DecisionSummary>>, ValidationProblem>> ListDecisions(
        DecisionListReader decisions,
        [AsParameters] DecisionFilter filter,
        [AsParameters] OffsetPaging paging,
        CancellationToken cancellation,
        string sort = "-time",
        int limit = 50)
    {
        var problems = Paging.Validate(limit);
        filter = filter with
        {
            Search = CleanText.Clean(filter.Search),
            Decision = ListFilter.Parse<FraudDecision>(filter.Decision, "decision", problems)?.ToString(),
        };
        if (filter.StepUp is not (null or "any") && !StepUpState.All.Contains(filter.StepUp))
        {
            problems["stepUp"] = [$"Must be {string.Join(", ", StepUpState.All)} or any."];
        }

        if (problems.Count > 0)
        {
            return ApiErrors.Invalid(problems);
        }

        var (found, total) = await decisions.ListAsync(filter, sort, paging.Offset, limit, cancellation);
        paging.SetTotal(total);
        return TypedResults.Ok(paging.Page(found, limit));
    }

    private static async Task<Results<Ok<DecisionExplanation>, ProblemHttpResult>> ExplainDecision(
        string paymentId, ExplanationReader explanations, CancellationToken cancellation) =>
        await explanations.FindAsync(CleanText.ForLookup(paymentId), cancellation) is { } explanation
            ? TypedResults.Ok(explanation)
            : ChangeResponses.NotFound("payment");

    private static async Task<Results<Ok<IReadOnlyList<RankedRing>>, ValidationProblem>> RankRings(
        RingRankingReader rings,
        [AsParameters] OffsetPaging paging,
        CancellationToken cancellation,
        string sort = "-customers",
        int limit = 50)
    {
        if (Paging.Validate(limit) is { Count: > 0 } problems)
        {
            return ApiErrors.Invalid(problems);
        }

        var (found, total) = await rings.RankAsync(sort, paging.Offset, limit, cancellation);
        paging.SetTotal(total);
        return TypedResults.Ok(paging.Page(found, limit));
    }

    private static Task<StoppedPurchases> GetStoppedPurchases(
        StoppedPurchaseReader purchases, [AsParameters] TimeRange range, CancellationToken cancellation) =>
        purchases.ReadAsync(range, cancellation);

    private static async Task<Results<Ok<IReadOnlyList<PaymentEvent>>, ValidationProblem>> ListPaymentEvents(
        PaymentEventReader events,
        [AsParameters] PaymentEventFilter filter,
        [AsParameters] OffsetPaging paging,
        CancellationToken cancellation,
        bool explain = false,
        int limit = 50)
    {
        filter = filter with
        {
            Order = CleanText.Clean(filter.Order),
            Customer = CleanText.Clean(filter.Customer),
            Payments = Array.ConvertAll(filter.Payments ?? [], id => CleanText.ForLookup(id)),
        };
        var problems = Paging.Validate(limit);
        if (filter is { Order: null, Customer: null, Payments: [] })
        {
            problems["order"] = ["Give an order, a payment or a customer."];
        }

        return problems.Count > 0 ? ApiErrors.Invalid(problems) : TypedResults.Ok(
            paging.Page(await events.ListAsync(filter, explain, paging.Offset, limit, cancellation), limit));
    }

    private static async Task<Results<Ok<ChargebackReport>, ValidationProblem>> GetChargebacks(
        ChargebackReader chargebacks, CancellationToken cancellation, int months = 12) =>
        months is < 1 or > MaxMonths
            ? ApiErrors.Invalid(nameof(months), $"Must be between 1 and {MaxMonths}.")
            : TypedResults.Ok(await chargebacks.ReadAsync(months, cancellation));

    private static async Task<Results<Ok<ScreeningResults>, ValidationProblem>> GetResults(
        ResultReader results, CancellationToken cancellation, int days = 30, bool? imported = null) =>
        days is < 1 or > MaxDays
            ? ApiErrors.Invalid(nameof(days), $"Must be between 1 and {MaxDays}.")
            : TypedResults.Ok(await results.ReadAsync(days, imported, cancellation));
}
