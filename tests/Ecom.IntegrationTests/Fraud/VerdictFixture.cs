using System.Text.Json;
using System.Text.Json.Nodes;
using Ecom.Fraud;
using Ecom.Hosting.Keys;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Fraud;

/// <summary>Replaces the default rules with ones that a payment triggers by naming them as its terminal.</summary>
public sealed class VerdictFixture : FraudFixture
{
    private static readonly string[] _codes =
    [
        "odd", "odd_too", "other", "address_many", "bin_many", "network_many", "shop_many", "mailbox_many",
        "device_fraud_history", "unverified", "bank_code_mismatch", "bin_weak", "shop_weak", "sharing_cards",
        "declines_many", "goods_large", "trust",
    ];

    protected override Dictionary<string, string?> Settings { get; } = CreateSettings();

    /// <summary>Assesses a payment on the second replica. Later details replace earlier ones.</summary>
    internal async Task<JsonNode> PayAsync(string rule, params object[] details)
    {
        var id = $"{Guid.NewGuid():N}";
        var body = JsonSerializer.SerializeToNode(
            new { paymentId = id, orderId = $"o-{id}", amount = 10_000, currency = "GBP", terminalId = rule })!;
        foreach (var (name, value) in details.SelectMany(one => JsonSerializer.SerializeToNode(one)!.AsObject()))
        {
            body[name] = value?.DeepClone();
        }

        using var client = Second.CreateClient(Scopes.Fraud);
        return await ReadAsync(await client.PostAsJsonAsync("/v1/assess", body));
    }

    internal async Task<JsonNode> GetAsync(string path)
    {
        using var client = First.CreateClient(Scopes.Admin);
        return await ReadAsync(await client.GetAsync($"/v1/{path}"));
    }

    internal async Task<JsonNode> PostAsync(string path, object? body = null, int? status = null)
    {
        using var client = First.CreateClient(Scopes.Fraud);
        return await ReadAsync(await client.PostAsJsonAsync($"/v1/{path}", body ?? new { }), status);
    }

    internal async Task<string> GetCaseAsync(JsonNode decision) =>
        (string)(await GetAsync($"alerts/{decision["alertId"]}"))["caseId"]!;

    internal async Task<string> CloseAsync(JsonNode decision, string outcome, int? clearForDays = null) =>
        (string)(await PostAsync($"cases/{await GetCaseAsync(decision)}/close", new { outcome, clearForDays }))
            ["caseId"]!;

    internal Task<long> QueryAsync(string sql) =>
        First.Services.GetRequiredService<NpgsqlDataSource>().ExecuteScalarAsync<long>(sql, null, default);

    private static async Task<JsonNode> ReadAsync(HttpResponseMessage response, int? status = null)
    {
        var text = await response.Content.ReadAsStringAsync();
        Assert.True(status is null ? response.IsSuccessStatusCode : (int)response.StatusCode == status, text);
        return JsonNode.Parse(text.Length == 0 ? "{}" : text)!;
    }

    private static Dictionary<string, string?> CreateSettings()
    {
        var settings = new FraudOptions().Rules.Keys
            .ToDictionary(code => $"Fraud:Rules:{code}:Enabled", string? (_) => "false");
        foreach (var code in _codes)
        {
            settings[$"Fraud:Rules:{code}:When"] = $"terminal == \"{code}\"";
            settings[$"Fraud:Rules:{code}:Enabled"] = "true";
            settings[$"Fraud:Rules:{code}:Points"] = "5";
            settings[$"Fraud:Rules:{code}:Group"] = code.Split('_')[0];
            settings[$"Fraud:Rules:{code}:Text"] = $"Matched {code}.";
        }

        // These two add a few points to "odd" and "other".
        settings["Fraud:Rules:bin_weak:When"] = "card_bin == \"499999\"";
        settings["Fraud:Rules:shop_weak:When"] = "amount == 10001";
        settings["Fraud:Rules:bin_weak:Points"] = settings["Fraud:Rules:shop_weak:Points"] = "2.6";
        settings["Fraud:Rules:trust:When"] = "amount == 10002 and code_check == \"match\"";
        settings["Fraud:Rules:trust:Points"] = "-4";
        settings["Fraud:Rules:unverified:When"] += " and coalesce(is_authenticated, 0) == 0";
        settings["Fraud:Rules:bank_code_mismatch:When"] = "code_check_failed == 1";
        settings["Fraud:Rules:bank_code_mismatch:Action"] = "Review";
        settings["Fraud:Alerts:SurgeAlerts"] = "6";
        settings["Fraud:Costs:ReviewsPerDay"] = "2";

        // It is about noon in this zone, so the budget's day does not end during a test.
        settings["Shop:TimeZone"] = $"Etc/GMT{TimeProvider.System.GetUtcNow().Hour - 12:+0;-0}";
        return settings;
    }
}
