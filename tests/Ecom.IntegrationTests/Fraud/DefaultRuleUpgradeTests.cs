using System.Text.Json;
using System.Text.Json.Nodes;
using Dapper;
using Ecom.Api.Fraud;
using Ecom.Cli.Infrastructure;
using Ecom.Fraud;
using Ecom.Fraud.Rules;
using Ecom.Hosting.Keys;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Fraud;

/// <summary>A shop with the rules of an earlier release is offered the new defaults.</summary>
public sealed class DefaultRuleUpgradeTests(Backends backends) : IClassFixture<Backends>
{
    // Ten cards with one e-mail address, which the earlier rules allowed. The frauds became known later.
    private const string Attack = """
        insert into decisions (
            payment_id, customer_id, card_hash, texts, amount, currency, base_amount, base_currency, vector, decision,
            score, reasons, decided_by, arrival, backfill, attempted_at, decided_at)
        select 'p' || n, 'c' || n, 'card' || n, jsonb_build_object('email', 'one', 'card', 'card' || n), 9000, 'GBP',
            9000, 'GBP', '{"amount": 9000}', 'Allow', 0, '[]', 'rules', 'Bus', false,
            now() - interval '1 day' + n * interval '5 minutes', now()
        from generate_series(1, 10) as n;
        insert into labels (label_id, payment_id, fraud, source, known_at, received_at)
        select gen_random_uuid(), payment_id, true, 'dispute', now(), now() from decisions;
        """;

    [Fact]
    public async Task A_shop_with_changed_rules_keeps_them_until_two_clients_accept_and_can_roll_back()
    {
        var file = Path.Combine(Repository.Root, "tests/Ecom.UnitTests/Fraud/released-rules.json");
        var released = JsonSerializer.Deserialize<RuleSetContent>(await File.ReadAllTextAsync(file))!.Rules
            .ToDictionary(rule => rule.Code, rule => rule.Rule);
        released["device_ring"] = released["device_ring"] with { Weight = 0.75 };
        await using var fraud = await UpgradeAsync(
            released,
            "update rules set author = 'one', approver = 'other' where code = 'card_shared'",
            new() { ["Fraud:Rules:device_ring:Weight"] = "0.75" });
        using var team = fraud.CreateClient(Scopes.Fraud);
        using var admin = fraud.CreateClient(Scopes.Admin);

        Assert.Equal(released, await ReadActiveAsync(fraud));
        Assert.Equal(released.Count, (await team.CallAsync("GET rules"))["rules"]!.AsArray().Count);
        var offer = await team.CallAsync("POST default-rules/accept");
        Assert.Equal(["card_shared", "device_ring"], GetCodes(offer, "kept"));
        await team.CallAsync("POST default-rules/accept", null, 409);
        Assert.Equal(released, await ReadActiveAsync(fraud));

        await admin.CallAsync("POST default-rules/accept");
        var accepted = await ReadActiveAsync(fraud);
        Assert.Equal(GetCodes(offer, "added").Concat(GetCodes(offer, "kept")).Order(), accepted.Keys.Order());
        Assert.Equal(released["device_ring"], accepted["device_ring"]);

        await team.CallAsync("POST default-rules/rollback");
        Assert.Equal(released, await ReadActiveAsync(fraud));
        Assert.Equal(3, (await admin.CallAsync("GET audit?subject=default-rules:graded")).AsArray().Count);
    }

    [Fact]
    public async Task A_shop_with_unchanged_rules_gets_a_back_test_on_recomputed_features_and_accepts_alone()
    {
        var released = DefaultRules.Create().Where(rule => DefaultRules.IsWeighted(rule.Key))
            .ToDictionary(rule => rule.Key, rule => rule.Value.ToDefinition());
        await using var fraud = await UpgradeAsync(released, Attack, []);
        using var team = fraud.CreateClient(Scopes.Fraud);

        var test = await team.CallAsync("POST default-rules/backtest");
        await team.CallAsync("POST default-rules/dismiss");

        Assert.Equal((10, 10, 0), ((int)test["recomputed"]!, (int)test["frauds"]!, (int)test["current"]!["caught"]!));
        Assert.InRange((int)test["offered"]!["caught"]!, 6, 8);
        Assert.Equal(released, await ReadActiveAsync(fraud));
        await team.CallAsync("POST default-rules/accept");
        Assert.Equal(GradedRules.All.Select(rule => rule.Code).Order(), (await ReadActiveAsync(fraud)).Keys.Order());
    }

    [Fact]
    public async Task A_shop_with_the_earlier_graded_rules_keeps_them_until_it_accepts_and_can_roll_back()
    {
        var file = Path.Combine(Repository.Root, "tests/Ecom.UnitTests/Fraud/released-graded-rules.json");
        var released = JsonSerializer.Deserialize<Dictionary<string, RuleOptions>>(await File.ReadAllTextAsync(file))!
            .ToDictionary(rule => rule.Key, rule => rule.Value.ToDefinition());
        await using var fraud = await UpgradeAsync(
            released, "insert into default_rules (state, frozen) values ('current', '{}')", [], "054");
        using var team = fraud.CreateClient(Scopes.Fraud);

        Assert.Equal(released, await ReadActiveAsync(fraud));
        Assert.Equal("offered", (string?)(await team.CallAsync("GET default-rules"))["state"]);
        await team.CallAsync("POST default-rules/accept");
        Assert.Equal(GradedRules.All.Select(rule => rule.Code).Order(), (await ReadActiveAsync(fraud)).Keys.Order());
        await team.CallAsync("POST default-rules/rollback");
        Assert.Equal(released, await ReadActiveAsync(fraud));
    }

    private static IEnumerable<string> GetCodes(JsonNode offer, string group) =>
        offer[group]!.AsArray().Select(rule => (string)rule!["code"]!);

    // Applies the settings first, as a restart does.
    private static async Task<Dictionary<string, RuleDefinition>> ReadActiveAsync(ServiceHost fraud)
    {
        await fraud.Services.GetRequiredService<DefaultRuleStore>().ApplyConfigurationAsync(default);
        return (await fraud.Services.GetRequiredService<RuleStore>().ListAsync(["active"], default))
            .ToDictionary(rule => rule.Code, rule => rule.ToNamed().Rule);
    }

    private async Task<ServiceHost> UpgradeAsync(
        Dictionary<string, RuleDefinition> rules, string sql, Dictionary<string, string?> settings, string to = "010")
    {
        const string Insert = """
            insert into rules (
                code, version, state, expression, weight, action, text, author, approver, created_at, activated_at)
            values (@Key, 1, 'active', @When, @Weight, @Action, @Text, 'configuration', 'configuration', now(), now())
            """;
        const string Grade = "update rules set points = @Points, evidence_group = @Group where code = @Key";

        var database = await backends.CreateEmptyDatabaseAsync("fraud");
        OldDatabase.MigrateTo(to, "fraud", typeof(FraudOptions).Assembly, database.ConnectionString);
        await using var source = NpgsqlDataSource.Create(database.ConnectionString);
        await using var connection = await source.OpenConnectionAsync();
        await connection.ExecuteAsync(Insert, rules.Select(one =>
            new { one.Key, one.Value.When, one.Value.Weight, Action = one.Value.Action.ToString(), one.Value.Text }));
        await connection.ExecuteAsync(Grade, rules.Where(one => one.Value.Points is not null)
            .Select(one => new { one.Key, one.Value.Points, one.Value.Group }).ToArray());
        await connection.ExecuteAsync(sql);
        settings["ConnectionStrings:Postgres"] = database.ConnectionString;
        settings["ConnectionStrings:Redis"] = await backends.CreateRedisDatabaseAsync();
        settings["ConnectionStrings:RabbitMq"] = (await backends.CreateVirtualHostAsync()).ToString();
        return await ServiceHost.StartAsync(app => app.AddFraud(), app => app.MapFraud(), settings);
    }
}
