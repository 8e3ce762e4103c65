using System.Security.Claims;
using Ecom.Fraud.Api;
using Ecom.Fraud.Counters;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Lists;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Rules.Evaluation;
using Ecom.Shops;
using Ecom.Storage.Audit;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Fraud.Rules;

/// <summary>The endpoints to draft, validate, shadow, activate, roll back and retire rules.</summary>
internal static class RuleEndpoints
{
    private const int MaxNoteLength = 2_000;
    private const int MaxChanges = 200;

    public static void MapRules(this IEndpointRouteBuilder app)
    {
        var group = app.MapGroup("/v1/rules").RequireScope(Scopes.Fraud);
        group.MapGet("", GetRules)
            .WithSummary("Lists the active rules and the features that rules can use.");
        group.MapGet("/versions", (RuleStore store, CancellationToken token) => store.ListCurrentAsync(token))
            .WithName("GetCurrentRuleVersions")
            .WithSummary("Lists the active, shadow and draft versions of all rules.")
            .WithDescription("A rule whose versions are all retired is listed with its newest one.");
        group.MapPost("", PostRule)
            .WithBodyLimit(BodyLimits.MiB)
            .Audited()
            .WithSummary("Drafts a new rule or the next version of a rule.");
        group.MapPost("/validate", ValidateRule)
            .WithBodyLimit(BodyLimits.MiB)
            .WithSummary("Validates a condition, or the points of a graded rule.")
            .WithDescription(
                "The response has either the errors with their positions, or the normalized condition "
                + "with its evaluation cost.");
        group.MapPost("/explain", ExplainRule)
            .WithBodyLimit(BodyLimits.MiB)
            .ProducesErrors(404)
            .WithSummary("Evaluates conditions against a decided payment or given values.")
            .WithDescription("Provide either a paymentId, or features and texts.");
        group.MapGet("/{code}/versions", GetRuleVersions)
            .ProducesErrors(404)
            .WithSummary("Lists the versions of a rule, newest first.");
        group.MapGet("/{code}/versions/{version:int}", GetRuleVersion)
            .ProducesErrors(404)
            .WithSummary("Returns a rule version with its results in shadow mode.");
        group.MapGet("/{code}/changes", GetRuleChanges)
            .WithSummary("Returns the audit log of a rule, newest first.");
        MapTransitions(group);
    }

    private static void MapTransitions(RouteGroupBuilder group)
    {
        group.MapPost("/{code}/versions/{version:int}/shadow", ShadowRule)
            .Audited()
            .ProducesErrors(404, 409)
            .WithSummary("Runs a rule version in shadow mode.")
            .WithDescription("Its matches are counted but do not affect decisions.");
        group.MapPost("/{code}/versions/{version:int}/activate", ActivateRule)
            .Audited()
            .ProducesErrors(404, 409)
            .WithSummary("Activates a rule version.")
            .WithDescription(
                "The version takes effect on every replica within two seconds. Its author cannot activate it.");
        group.MapPost("/{code}/versions/{version:int}/retire", RetireRule)
            .Audited()
            .ProducesErrors(404, 409)
            .WithSummary("Retires a rule version.");
        group.MapPost("/{code}/rollback", RollBackRule)
            .Audited()
            .ProducesErrors(404, 409)
            .WithSummary("Restores the previously active version of a rule.");
    }

    private static Ok<RulesResponse> GetRules(CurrentRules rules, CounterCache counters, Shop shop)
    {
        var now = rules.Snapshot;
        return TypedResults.Ok(new RulesResponse
        {
            Version = now.Active.Version,
            ReviewAt = now.Active.ReviewAt,
            BlockAt = now.Active.BlockAt,
            Rules = now.Active.Rules,
            Shadow = [.. now.Shadows.Select(shadow => shadow.Name)],
            Features =
            [
                .. RuleSchema.Language.Schema.Features.Select(
                    feature => FeatureResponse.From(feature, shop.BaseCurrency)),
                .. NamedFeatures.All.Select(FeatureResponse.From),
                .. FeatureResponse.From(counters.Current),
            ],
        });
    }

    private static async Task<Results<Created<StoredRule>, ValidationProblem>> PostRule(
        DraftRequest request,
        RuleStore store,
        RuleLinter linter,
        ClaimsPrincipal user,
        CancellationToken cancellation)
    {
        var condition = await linter.LintAsync(CompiledCondition.Compile(request.When), cancellation);
        var definition = new RuleDefinition
        {
            When = condition.When,
            Weight = request.Weight,
            Points = request.Points,
            Group = request.Group,
            Action = request.Action,
            Text = request.Text ?? "",
        };
        var problems = ValidateDraft(request, definition, condition);
        if (request.Points is { } points
            && await linter.LintAsync(CompiledCondition.CompilePoints(points), cancellation)
                is { Rule: null } invalid)
        {
            problems["points"] = [.. invalid.Diagnostics.Select(diagnostic => diagnostic.ToString())];
        }

        if (!problems.ContainsKey("text")
            && await linter.LintTextAsync(definition.Text, cancellation) is { Length: > 0 } textErrors)
        {
            problems["text"] = textErrors;
        }

        if (problems.Count > 0)
        {
            return ApiErrors.Invalid(
                problems, extensions: [new("diagnostics", condition.Diagnostics)]);
        }

        var draft = await store.DraftAsync(
            request.Code!, definition, request.Note, ApiErrors.GetCallerName(user), cancellation);
        var warnings = RuleLinter.FindWarnings(draft.When);
        return TypedResults.Created(
            $"/v1/rules/{draft.Code}/versions/{draft.Version}",
            draft.WithDescription() with { Warnings = warnings is [] ? null : warnings });
    }

    private static FieldErrors ValidateDraft(
        DraftRequest request, RuleDefinition definition, CompiledCondition condition)
    {
        var problems = definition.Validate(out _);
        if (condition.Diagnostics.Count > 0)
        {
            problems["when"] = [.. condition.Diagnostics.Select(diagnostic => diagnostic.ToString())];
        }

        if (!RuleCode.IsValid(request.Code))
        {
            problems["code"] = [RuleCode.Requirement];
        }

        if (request.Note is { Length: > MaxNoteLength })
        {
            problems["note"] = [$"At most {MaxNoteLength} characters."];
        }

        return problems;
    }

    private static async Task<Results<Ok<ValidationResponse>, ValidationProblem>> ValidateRule(
        ConditionRequest request, RuleLinter linter, CancellationToken cancellation)
    {
        if (request is { Points: not null, When: not null })
        {
            return ApiErrors.Invalid("points", "Send either a condition or points.");
        }

        var compiled = request.Points is { } points
            ? CompiledCondition.CompilePoints(points)
            : CompiledCondition.Compile(request.When);
        var response = ValidationResponse.From(await linter.LintAsync(compiled, cancellation));
        return TypedResults.Ok(response with { Warnings = RuleLinter.FindWarnings(compiled.When) });
    }

    private static async Task<Results<Ok<Explanation>, ValidationProblem, ProblemHttpResult>> ExplainRule(
        ExplainRequest request, RuleStore store, DecisionStore decisions, CancellationToken cancellation)
    {
        var condition = CompiledCondition.Compile(request.When);
        if (request.Code is { } code)
        {
            if (await store.FindAsync(code, request.Version ?? 0, cancellation) is not { } rule)
            {
                return NotFound();
            }

            condition = CompiledCondition.Compile(rule.When);
        }

        if (condition.Rule is null)
        {
            return ApiErrors.Invalid(
                new FieldErrors
                {
                    ["when"] = [.. condition.Diagnostics.Select(diagnostic => diagnostic.ToString())],
                },
                extensions: [new("diagnostics", condition.Diagnostics)]);
        }

        var facts = request.PaymentId is { } payment
            ? (await decisions.FindAsync(payment, cancellation))?.Facts
            : request.GivenFacts;
        return facts is null
            ? ApiErrors.Invalid("paymentId", "No decision on the payment is stored.")
            : TypedResults.Ok(Explain(condition.Rule, facts));
    }

    // A separate method, because ref structs cannot be used in async methods.
    private static Explanation Explain(CompiledRule rule, PaymentFacts facts)
    {
        var slots = RuleSchema.ToSlots(facts);
        return rule.Explain(slots.ViewFor(rule)) with { Holds = slots.Matches(rule) };
    }

    private static async Task<Results<Ok<IReadOnlyList<StoredRule>>, ProblemHttpResult>> GetRuleVersions(
        string code, RuleStore store, CancellationToken cancellation)
    {
        var versions = await store.ListVersionsAsync(code, cancellation);
        return versions.Count > 0 ? TypedResults.Ok(versions) : NotFound();
    }

    private static async Task<Results<Ok<RuleVersionResponse>, ProblemHttpResult>> GetRuleVersion(
        string code, int version, RuleStore store, ShadowStore shadows, CancellationToken cancellation)
    {
        if (await store.FindAsync(code, version, cancellation) is not { } rule)
        {
            return NotFound();
        }

        return TypedResults.Ok(new RuleVersionResponse
        {
            Rule = rule,
            Shadow = await shadows.CountAsync(rule, cancellation),
        });
    }

    private static Task<IReadOnlyList<RuleChange>> GetRuleChanges(
        string code, ChangeLogStore changes, CancellationToken cancellation) =>
        changes.ListAsync("rule", code, MaxChanges, cancellation);

    private static async Task<Results<Ok<StoredRule>, ProblemHttpResult>> ShadowRule(
        string code, int version, RuleStore store, ClaimsPrincipal user, CancellationToken cancellation) =>
        ToResponse(await store.TransitionAsync(
            code, version, ApiErrors.GetCallerName(user), RuleLifecycle.Shadow, cancellation));

    private static async Task<Results<Ok<StoredRule>, ProblemHttpResult>> ActivateRule(
        string code,
        int version,
        RuleStore store,
        ApiKeys keys,
        ChangeLogStore changes,
        ClaimsPrincipal user,
        CancellationToken cancellation)
    {
        var approver = ApiErrors.GetCallerName(user);
        var isAlone = RuleLifecycle.MayApproveOwn(user.IsPerson(), keys.CountClients(Scopes.Fraud));
        return ToResponse(await store.TransitionAsync(
            code, version, approver,
            (versions, rule, now) => RuleLifecycle.Activate(versions, rule, approver, MayBeAuthor(rule), now),
            cancellation));

        // If two people must ask for an earlier version anyway, its author can be one of them.
        bool MayBeAuthor(StoredRule rule) => changes.RequiresSecondPerson ? rule.ActivatedAt is not null : isAlone;
    }

    private static async Task<Results<Ok<StoredRule>, ProblemHttpResult>> RetireRule(
        string code, int version, RuleStore store, ClaimsPrincipal user, CancellationToken cancellation)
    {
        var by = ApiErrors.GetCallerName(user);
        return ToResponse(await store.TransitionAsync(
            code, version, by, (_, rule, now) => RuleLifecycle.Retire(rule, by, now), cancellation));
    }

    private static async Task<Results<Ok<StoredRule>, ProblemHttpResult>> RollBackRule(
        string code, RuleStore store, ClaimsPrincipal user, CancellationToken cancellation)
    {
        var by = ApiErrors.GetCallerName(user);
        return ToResponse(await store.TransitionAsync(
            code,
            null,
            by,
            (versions, active, now) => RuleLifecycle.RollBack(versions, active, by, now),
            cancellation));
    }

    private static Results<Ok<StoredRule>, ProblemHttpResult> ToResponse(
        ChangeResult<StoredRule> result) => result switch
    {
        { Changed: { } rule } => TypedResults.Ok(rule),
        { Rejection: { } rejection } => ApiErrors.Conflict(rejection),
        _ => NotFound(),
    };

    private static ProblemHttpResult NotFound() => ApiErrors.NotListed("rule or version", "/v1/rules");
}
