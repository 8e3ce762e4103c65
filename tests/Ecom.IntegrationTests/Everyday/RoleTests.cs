using System.Net;
using System.Text.RegularExpressions;
using Ecom.Console.Api;
using Ecom.Hosting.Keys;
using Ecom.IntegrationTests.ConsoleTasks;
using Xunit;

namespace Ecom.IntegrationTests.Everyday;

/// <summary>Walks the operations of all services, to check who may use them and that changes are audited.</summary>
[Collection(nameof(SharedShop)), Trait("Category", "Everyday")]
public sealed partial class RoleTests(SharedShop shop)
{
    // Whose job an operation is. The first rule that matches "service METHOD path" counts. An administrator may do
    // everything, and an operation without a rule is for administrators only.
    private static readonly (string Pattern, string Roles)[] _jobs =
    [
        (".* /v1/audit/configuration", ""),
        (".* /v1/audit", "fraud planner marketer merchandiser scientist ops"),
        (".* GET /v1/retention", "ops"),
        (".* PUT /v1/retention", ""),
        (".* /v1/restore", ""),
        ("(fraud GET /v1/consistency|ingestion GET /v1/consistency/erased-orders)", ""),
        (".* /v1/(errors|generations|log-fills|consistency|profile-refresh|rejected|events/recent)", "ops"),
        (".* /v1/customers/{customerId}/(erase|erasure|export|merge)", "ops"),
        ("ingestion POST /v1/customers/contacts", "support"),
        (".* /v1/(customers|orders/|predictions|segments/.*/customers|audiences/.*/members)",
            "fraud marketer ops support"),
        (".* /v1/(history|.*/artefact)", ""),
        ("ingestion (GET /v1/connectors|POST /v1/connectors/)", "ops"),
        ("ingestion GET /v1/order-holds", "fraud ops"),
        ("ingestion .* /v1/privacy", "ops"),
        ("ingestion GET /v1/data-health", "ops"),
        ("ingestion .* /v1/lookups", "fraud"),
        ("ingestion .* /v1/import", "ops"),
        ("ingestion POST /v1/listing", "merchandiser"),
        ("console .* /v1/notifications/people", "everyone"),
        ("console GET /v1/(trace|metrics)", "ops"),
        ("ingestion GET /v1/(products|shop|summary)", "everyone"),
        ("feature-store GET /v1/(definitions|freshness|statistics)", "everyone"),
        ("feature-store .* /v1/features", "fraud"),
        ("feature-store POST /v1/training-sets", "scientist"),
        ("training GET", "everyone"),
        ("training", "scientist"),
        ("recommendation POST /v1/recommendations/(batch|rank)", "everyone"),
        ("recommendation POST /v1/recommendations/export", "marketer"),
        ("recommendation .* /v1/(feedback|ratings|customer-token-secret)", ""),
        ("recommendation GET (?!/v1/recommendations/)", "everyone"),
        ("recommendation .* /v1/rollouts", "scientist"),
        ("recommendation", "merchandiser"),
        ("forecasting (GET|POST .*/(what-if|preview))", "everyone"),
        ("forecasting POST /v1/forecast-runs", "planner ops"),
        ("forecasting", "planner"),
        ("profiling GET /v1/destinations(?!.*/(lists|unmatched))", "marketer ops"),
        ("profiling .* /v1/destinations", "marketer"),
        ("profiling .* /v1/webhooks", ""),
        ("profiling POST /v1/rule-runs", "scientist ops"),
        ("profiling GET /v1/campaigns/.*/members", "fraud marketer ops support"),
        ("profiling GET (?!.*/export)", "everyone"),
        ("profiling .* /v1/(audiences|campaigns)", "marketer"),
        ("fraud GET /v1/models", "everyone"),
        ("fraud POST /v1/models", "fraud scientist"),
        ("fraud GET /v1/results/stopped", "everyone"),
        ("fraud GET /v1/decisions/verification", "fraud ops"),
        ("fraud", "fraud"),
        ("analytics GET /v1/(stats|funnel|searches|products|changes|sales-alerts|value|log-fill|orders$)", "everyone"),
    ];

    // Requests that are not GET, but only compute something or take in the shop's data.
    private static readonly string[] _notAudited =
    [
        "SearchPeople", "PreviewErasure", "TestDestination", "ReportDemoStatus", "TestMail", "TestChannel",
        "SendAlias", "SendBatch", "SendCloudEvents", "SendGoogleEvents", "SendGroup", "SendIdentify", "SendPage",
        "SendScreen", "SendTrack", "PutProduct", "PutProducts", "PostFeedback", "Assess", "ReportBankResult",
        "ReceiveLogs", "ReceiveMetrics", "ReceiveTraces", "UploadImportFile", "SearchLookupFiles", "PreviewPurchase",
        "SearchCustomers", "SearchListEntries", "ReadFeatures", "EstimatePlacement", "PreviewRecommendations",
        "SimulateRule", "PostWhatIf", "PreviewPromotion", "PreviewAudience", "ExplainRule", "ValidateRule",
        "PreviewCampaign", "PreviewCounter", "GetRecommendationBatch", "RankProducts",
        "BacktestRule", "TestWebhook", "ReadProductTotals", "HashIdentifier", "PreviewPriceTest", "PreviewMarkdown",
        "AddSimulatedSender",
    ];

    [Fact]
    public async Task Each_role_is_allowed_its_job_and_refused_everything_else()
    {
        var faults = new List<string>();
        foreach (var operation in await ListOperationsAsync())
        {
            var name = $"{operation.Service} {operation.Method} {operation.Path}";
            var job = Array.Find(_jobs, rule => Regex.IsMatch(name, $"^{rule.Pattern}")).Roles ?? "";
            foreach (var role in Roles.All.Where(role => role != Roles.Admin))
            {
                var isJob = job == "everyone" || job.Split(' ').Contains(role);
                if (isJob != operation.Scopes.Intersect(Roles.GetScopes(role)).Any())
                {
                    faults.Add($"{name} {(isJob ? "lacks a scope of" : "allows")} {role}");
                }
                else if (!isJob && await TryAsync(role, operation) is not HttpStatusCode.Forbidden and var status)
                {
                    faults.Add($"{name} responds to {role} with {status}");
                }
            }
        }

        Assert.True(faults.Count == 0, string.Join('\n', faults));
    }

    // The tests of each subject perform its audited operations and find their records.
    [Fact]
    public async Task Every_operation_that_changes_something_is_audited()
    {
        var unaudited = (await ListOperationsAsync())
            .Where(operation => !operation.IsAudited && operation.Method.Method is not ("GET" or "HEAD"))
            .Select(operation => operation.Id)
            .Distinct()
            .ToArray();

        Assert.True(
            unaudited.ToHashSet().SetEquals(_notAudited),
            $"Not audited: {string.Join(", ", unaudited.Except(_notAudited))}. "
            + $"Audited or gone: {string.Join(", ", _notAudited.Except(unaudited))}.");
    }

    private async Task<ApiOperation[]> ListOperationsAsync()
    {
        var operations = await Task.WhenAll(
            ServiceApi.Services.Select(service => ApiOperation.ListAsync(shop.As(Roles.Admin), service)));
        return [.. operations.SelectMany(ofService => ofService)];
    }

    private async Task<HttpStatusCode> TryAsync(string role, ApiOperation operation)
    {
        var path = PathParameter().Replace(operation.Path, name => operation.Definition["parameters"]!.AsArray()
            .First(parameter => (string?)parameter!["name"] == name.Groups[1].Value)!["schema"]!["format"]
            ?.ToString() == "uuid" ? $"{Guid.Empty}" : "1");
        using var response = await shop.As(role).SendAsync(operation.Method, operation.Service, path);
        return response.StatusCode;
    }

    [GeneratedRegex(@"\{(\w+)\}")]
    private static partial Regex PathParameter();
}
