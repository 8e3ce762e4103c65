using System.ComponentModel.DataAnnotations;
using System.Globalization;
using Ecom.Fraud.Rules;
using Ecom.Fraud.Storage;
using Ecom.ServiceDefaults.Http;
using Ecom.ServiceDefaults.Keys;
using Ecom.ServiceDefaults.OpenApi;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.Extensions.Options;

namespace Ecom.Fraud.Endpoints;

/// <summary>What a version of a rule would have done, had it been in force.</summary>
internal static class BacktestEndpoints
{
    public static void MapBacktests(this IEndpointRouteBuilder app) =>
        app.MapPost("/v1/rules/{code}/versions/{version:int}/backtest", BacktestRule)
            .WithName(nameof(BacktestRule))
            .ProducesErrors(404, 409)
            .WithSummary("Tests a version on past payments, with the labels known then and now.")
            .WithDescription(
                "Counts the payments held, frauds caught and false positives between from and to, by the labels "
                + "known at knownAt (default to) and now. notStored names features that older decisions lack. It "
                + "reads up to 2,000,000 payments, and a replica runs one back-test at a time.")
            .RequireScope(Scopes.Fraud);

    private static async Task<Results<Ok<BacktestResponse>, ValidationProblem, ProblemHttpResult>> BacktestRule(
        string code,
        int version,
        BacktestRequest request,
        RuleStore rules,
        BacktestStore backtests,
        IOptions<FraudOptions> options,
        CancellationToken cancellation)
    {
        if (request.From is not { } from || request.To is not { } to || from >= to)
        {
            return Refusals.Field("to", "Required: from and to, an earlier and a later instant.");
        }

        if (await rules.FindAsync(code, version, cancellation) is not { } rule)
        {
            return Refusals.Missing("rule or version", "/v1/rules");
        }

        if (rule.ToNamed().Rule.Problems(out _).Count > 0)
        {
            return Refusals.Conflict("It uses features that no longer exist.");
        }

        var knownAt = request.KnownAt ?? to;
        var result = await backtests.RunAsync(rule.ToNamed(), from, to, knownAt, cancellation);
        return result is null
            ? Refusals.Conflict("Another back-test is running: try again when it has ended.")
            : TypedResults.Ok(new BacktestResponse
            {
                Code = code,
                Version = version,
                From = from,
                To = to,
                KnownAt = knownAt,
                Complete = result.Payments < BacktestStore.MostPayments,
                Note = NoteOf(result, options.Value.LabelMaturity),
                Result = result,
            });
    }

    private static string? NoteOf(BacktestResult result, TimeSpan maturity) => result.KnownNow.Unlabelled == 0
        ? null
        : string.Create(
            CultureInfo.InvariantCulture,
            $"Nothing is known yet of {result.KnownNow.Unlabelled:N0} of the {result.Held:N0} payments that it holds "
                + $"for: each may be a fraud or a false positive. What was paid and nobody disputes counts as genuine "
                + $"after {maturity.TotalDays:0.#} days, at the earliest an hour after it was imported.");
}

/// <summary>Which time to run a rule over.</summary>
/// <example>{"from": "2026-02-01T00:00:00Z", "to": "2026-03-01T00:00:00Z"}</example>
internal sealed record BacktestRequest
{
    /// <summary>Payments tried from then on; required.</summary>
    [Required]
    public DateTimeOffset? From { get; init; }

    /// <summary>To before then; required.</summary>
    [Required]
    public DateTimeOffset? To { get; init; }

    /// <summary>Labels that had arrived by then are "known then". Default: <see cref="To"/>.</summary>
    public DateTimeOffset? KnownAt { get; init; }
}

/// <summary>What a version of a rule would have done.</summary>
internal sealed record BacktestResponse
{
    /// <summary>The rule's code.</summary>
    public required string Code { get; init; }

    /// <summary>The version of the rule.</summary>
    public required int Version { get; init; }

    /// <summary>The start of the tested period, inclusive.</summary>
    public required DateTimeOffset From { get; init; }

    /// <summary>The end of the tested period, exclusive.</summary>
    public required DateTimeOffset To { get; init; }

    /// <summary>The cut-off time for the labels that count as known then.</summary>
    public required DateTimeOffset KnownAt { get; init; }

    /// <summary>False if the time has more payments than one run reads.</summary>
    public required bool Complete { get; init; }

    /// <summary>What the figures cannot say yet; null if every payment that it holds for is labelled.</summary>
    public required string? Note { get; init; }

    public required BacktestResult Result { get; init; }
}
