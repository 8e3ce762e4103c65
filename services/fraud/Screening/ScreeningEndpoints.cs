using System.Text.Json;
using Ecom.Fraud.Api;
using Ecom.Fraud.Counters;
using Ecom.Fraud.Decisions;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Shops;
using Ecom.Shops.Cleaning;
using Ecom.Shops.Lookups;
using Ecom.Shops.Privacy;
using Ecom.Storage.Postgres;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Http.Json;
using Microsoft.Extensions.Options;

namespace Ecom.Fraud.Screening;

/// <summary>Assesses payments for storefronts, and verifies that stored decisions can be reproduced.</summary>
internal static class ScreeningEndpoints
{
    private const int MaxBodyBytes = 64 * 1024;

    public static void MapScreening(this IEndpointRouteBuilder app)
    {
        app.MapPost("/v1/assess", Assess)
            .WithSummary("Assesses the fraud risk of a payment.")
            .WithDescription(
                "A retry returns the same decision. A repeat with further fields or results from the bank revises it. "
                + "A repeat with other values gets 409, and an unknown field gets 400.")
            .WithBodyLimit(MaxBodyBytes)
            .Accepts<AssessRequest>("application/json")
            .ProducesErrors(409)
            .RequireScope(Scopes.Assess, Scopes.Fraud);
        app.MapPost("/v1/decisions/{paymentId}/bank-result", ReportBankResult)
            .WithSummary("Reports the bank's checks or authorisation of a payment, and returns the revised decision.")
            .WithDescription("Results can come in steps, and repeating one has no effect.")
            .WithBodyLimit(MaxBodyBytes)
            .ProducesErrors(404, 409)
            .RequireScope(Scopes.Assess, Scopes.Fraud);
        app.MapGet("/v1/decisions/verification", GetVerification)
            .AuditedRead("verification")
            .WithSummary("Verifies that stored decisions can be reproduced exactly.")
            .WithDescription(
                "Payments are processed in id order and evaluated with the rules that were active at the time. The "
                + "same field is null if those rules are no longer available.")
            .RequireScope(Scopes.Fraud, Scopes.System, Scopes.Ops);
    }

    private static async Task<Results<Ok<CheckoutResponse>, ValidationProblem, ProblemHttpResult>> Assess(
        HttpRequest http,
        FraudEngine engine,
        PostgresWatch postgres,
        PersonalData personal,
        PaymentLookups lookups,
        Shop shop,
        CounterCache counters,
        IOptions<JsonOptions> json,
        TimeProvider clock,
        CancellationToken cancellation)
    {
        var (body, unreadable) = await ReadAsync(http, json.Value.SerializerOptions, cancellation);
        if (body is null)
        {
            return unreadable!;
        }

        var now = clock.GetUtcNow();
        body.Validate(shop, personal, now);
        if (body.Problems.Count > 0)
        {
            return ApiErrors.Invalid(body.Problems);
        }

        var (request, ignored) = (body.Request, body.Ignored.ToList());
        var fields = PaymentFields.Read(request.Fields ?? default, personal, (path, _) => ignored.Add(path));
        ignored.AddRange(fields is null ? [] : counters.Current.FindUnusable(fields));
        ignored.AddRange(request.HasInvalidPhone(lookups) ? ["phone"] : []);
        Telemetry.IgnoredFields.Add(ignored.Count);

        var payment = request.ToPayment(shop.BaseCurrency, personal, now, lookups) with { Fields = fields };
        var (canStepUp, result) = (request.CanStepUp == true, BankResult.From(payment));
        var (decision, changes) = await postgres.WaitAsync(
            engine.AssessAsync(payment, Arrival.Request, canStepUp, cancellation));
        var conflicts = result.FindConflicts(decision.BankResult);
        if ((changes is [] && decision.HasOnlyCheckout ? conflicts : changes) is [_, ..] different)
        {
            return ApiErrors.Conflict(
                "The paymentId belongs to another payment",
                $"This differs from the first request: {string.Join(", ", different)}. The payment was not assessed. "
                    + "Assess each attempt to pay under its own paymentId.");
        }

        var shown = decision.IsRetry(result) ? decision.GetFirst() : decision;
        return TypedResults.Ok(CheckoutResponse.From(shown, canStepUp).Under(payment.PaymentId) with
        {
            Ignored =
            [
                .. ignored.Union(
                    from own in fields?.AsEnumerable() ?? []
                    where decision.Texts.GetValueOrDefault(PaymentField.GetFeature(own.Key)) != own.Value
                    select $"fields.{own.Key}"),
                .. conflicts,
            ],
        });
    }

    private static async Task<Results<Ok<CheckoutResponse>, ValidationProblem, ProblemHttpResult>> ReportBankResult(
        string paymentId,
        BankResultRequest request,
        FraudEngine engine,
        PostgresWatch postgres,
        DecisionStore decisions,
        CancellationToken cancellation)
    {
        if (request.Validate() is { Count: > 0 } problems)
        {
            return ApiErrors.Invalid(problems);
        }

        var (id, result) = (CleanText.Clean(CleanText.ForLookup(paymentId)) ?? "", request.ToResult());

        // Its first query can block its thread while PostgreSQL is silent.
        var revising = Task.Run(
            async () => await engine.ReviseAsync(
                await decisions.FindAttemptAsync(id, result, cancellation), result, Arrival.Request, cancellation),
            cancellation);
        if (await postgres.WaitAsync(revising) is not { } decision)
        {
            return ApiErrors.NotFound(
                "Unknown payment",
                "No payment with this id has been assessed, or its customer was erased. Send the payment with "
                    + "its results to POST /v1/assess.");
        }

        var conflicts = result.FindConflicts(decision.BankResult);
        if (conflicts is [] && request.OtherIds is [_, ..] ids)
        {
            await decisions.AddIdsAsync(decision.PaymentId, ids, cancellation);
            decision = decision with { OtherIds = [.. decision.OtherIds.Union(ids).Except([decision.PaymentId])] };
        }

        return conflicts is [_, ..]
            ? ApiErrors.Conflict(
                "The result contradicts an earlier one",
                $"A different {string.Join(" and ", conflicts)} was reported before, so this result was not "
                    + "applied. Assess each attempt to pay under its own paymentId.")
            : TypedResults.Ok(CheckoutResponse.From(decision, canStepUp: true).Under(id));
    }

    private static async Task<(AssessBody? Body, ProblemHttpResult? Unreadable)> ReadAsync(
        HttpRequest http, JsonSerializerOptions json, CancellationToken cancellation)
    {
        try
        {
            var body = await http.ReadFromJsonAsync<JsonElement>(cancellation);
            return body.ValueKind == JsonValueKind.Object
                ? (AssessBody.Parse(body, json), null)
                : (null, Unreadable("It must be a JSON object.", StatusCodes.Status400BadRequest));
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            // The second is thrown for a name that is not valid Unicode.
            return (default, Unreadable(error.Message, StatusCodes.Status400BadRequest));
        }
        catch (BadHttpRequestException error)
        {
            return (default, Unreadable(error.Message, error.StatusCode));
        }
    }

    private static ProblemHttpResult Unreadable(string detail, int status) =>
        ApiErrors.Create(status, detail, "The body cannot be read");

    private static async Task<Results<Ok<VerificationPage>, ValidationProblem>> GetVerification(
        VerificationReader verification,
        [AsParameters] KeyPaging paging,
        CancellationToken cancellation,
        int limit = 100)
    {
        if (Paging.Validate(limit) is { Count: > 0 } problems)
        {
            return ApiErrors.Invalid(problems);
        }

        var page = await verification.VerifyAsync(paging.Key, limit, cancellation);
        paging.LinkNext(page.Items, limit, one => one.PaymentId);
        return TypedResults.Ok(page);
    }
}
