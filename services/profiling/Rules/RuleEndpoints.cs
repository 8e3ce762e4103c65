using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Profiling.Segments;
using Ecom.Rules.Syntax;
using Ecom.Storage.Audit;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Profiling.Rules;

/// <summary>The endpoints for association rules, which describe what is bought together.</summary>
internal static class RuleEndpoints
{
    private const int MaxLimit = 500;

    public static void MapRules(this IEndpointRouteBuilder app)
    {
        app.MapGet("/v1/rules", GetRules)
            .WithSummary("Lists association rules between products or categories.")
            .WithDescription(
                "The rules cover all baskets or those of one segment's customers. For example, "
                + "between=groups&sort=evidence&distinct=true lists the best-founded pairs of products once each, "
                + "regardless of variants.")
            .ProducesProblem(StatusCodes.Status404NotFound)
            .RequireScope(Scopes.Read, Scopes.View);
        app.MapGet("/v1/baskets/complete", CompleteBasket)
            .WithParameter("products", "The ids of the products in the basket, separated by commas.")
            .WithParameter("count", "The maximum number of products to suggest.")
            .WithSummary("Suggests products that complete a basket.")
            .WithDescription("Each product comes with the rule that suggests it and the source of that rule.")
            .RequireScope(Scopes.Read, Scopes.View);
        app.MapGet("/v1/rule-runs", GetRuleRuns)
            .WithSummary("Lists the rule mining runs, newest first.")
            .RequireScope(Scopes.Ops, Scopes.Read, Scopes.View);
        app.MapPost("/v1/rule-runs", PostRuleRun)
            .WithSummary("Starts a rule mining run.")
            .RequireScope(Scopes.Ops, Scopes.Models, Scopes.System).Audited();
    }

    private static async Task<Results<Ok<IEnumerable<RuleResponse>>, ValidationProblem, ProblemHttpResult>> GetRules(
        [AsParameters] RuleQuery query,
        [AsParameters] OffsetPaging paging,
        CurrentRules current,
        CurrentSegments segments,
        SegmentStore store,
        CancellationToken cancellation)
    {
        if (query.Validate() is { } error)
        {
            return Invalid(error);
        }

        if (query.Segment is { } segment
            && await segments.RejectUnknownAsync(segment, store, cancellation) is { } notFound)
        {
            return notFound;
        }

        var served = current.Served;
        var rules = paging.Page([.. query.Select(served, paging.Offset)], query.Limit);
        return TypedResults.Ok(rules.Select(rule => RuleResponses.Create(rule, served)));
    }

    private static Results<Ok<IEnumerable<RuleResponse>>, ValidationProblem> CompleteBasket(
        CurrentRules current, string products = "", int count = 10)
    {
        var served = current.Served;
        var basket = IdList.Split(products, served.HasProduct).ToArray();
        if (basket.Length is < 1 or > MaxLimit || count is < 1 or > MaxLimit)
        {
            return Invalid($"products: 1 to {MaxLimit} ids, comma separated; count 1 to {MaxLimit}.");
        }

        return TypedResults.Ok(served.Complete(basket, count).Select(rule => RuleResponses.Create(rule, served)));
    }

    private static async Task<Ok<IReadOnlyList<RuleRun>>> GetRuleRuns(
        RuleStore rules, CancellationToken cancellation) =>
        TypedResults.Ok(await rules.ReadRunsAsync(20, cancellation));

    private static async Task<Accepted<RuleRun>> PostRuleRun(RuleStore rules, CancellationToken cancellation) =>
        TypedResults.Accepted("/v1/rule-runs", await rules.RequestRunAsync(cancellation));

    private static ValidationProblem Invalid(string text) =>
        ApiErrors.Invalid("query", text);
}

/// <summary>Presents a mined rule with its names and its audience.</summary>
internal static class RuleResponses
{
    public static RuleResponse Create(MinedRule rule, ServedRules served) => new()
    {
        From = rule.Antecedent,
        FromNames = [.. rule.Antecedent.Select(id => served.GetName(rule, id))],
        To = rule.Consequent,
        ToName = served.GetName(rule, rule.Consequent),
        Support = rule.Support,
        Confidence = rule.Confidence,
        Lift = rule.Lift,
        Baskets = rule.Baskets,
        FromBaskets = rule.AntecedentBaskets,
        Conviction = rule.Confidence < 1 ? (1 - (rule.Confidence / rule.Lift)) / (1 - rule.Confidence) : null,
        PValue = rule.PValue,
        Source = rule.Source,
        Condition = WriteCondition(rule),
    };

    private static string WriteCondition(MinedRule rule)
    {
        var item = rule.Between switch
        {
            RuleItems.Categories => "category",
            RuleItems.Groups => "group",
            _ => "product",
        };
        var bought = rule.Antecedent.Select(id => $"{CountOrders(id, " and kept >= 1")} >= 1");

        // A product can follow itself, and is then offered to its buyers.
        var missing = new[] { rule.Consequent }.Except(rule.Antecedent).Select(id => $"{CountOrders(id, "")} == 0");
        string[] segment = rule.Segment is null ? [] : [$"segment == {Quote(rule.Segment)}"];
        return string.Join(" and ", bought.Concat(missing).Concat(segment));

        string CountOrders(string id, string more) => $"count_events(\"Order Completed\", {item} == {Quote(id)}{more})";

        static string Quote(string text) => ExpressionText.Write(new TextLiteral(text));
    }
}
