using System.Text.Json.Nodes;
using Ecom.Cli.Demo;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Ecom.Lab.Simulations.Situations;
using Ecom.Testing;
using Xunit;

namespace Ecom.IntegrationTests.WholeSystem;

/// <summary>Sends the hard cases to <c>/v1/assess</c> of the complete demo, with its model.</summary>
[Collection("System")]
[Trait("Category", "System")]
public sealed class HardCaseTests : IAsyncLifetime
{
    private readonly InstanceDirectory _instance = new(Path.Combine(Repository.OwnTestInstances, "hard-cases"));

    public Task InitializeAsync() => Task.CompletedTask;

    public Task DisposeAsync() => EcomSystem.RemoveAsync(_instance.Root, default);

    [Fact]
    public async Task No_customer_is_blocked_and_every_attack_is_caught_by_its_fifth_payment()
    {
        // Training needs optimised code, so this restores the default delay of 100 ms.
        var variables = new Dictionary<string, string> { ["DOTNET_TC_CallCountingDelayMs"] = "64" };
        var up = new UpOptions { Built = true, OwnServers = true, Variables = variables };
        var options = new DemoOptions { Instance = _instance, Up = up };
        var demo = await new DemoRun(options, TimeProvider.System).RunAsync(default);
        using var client = new SystemClient(_instance);
        Assert.All(demo.Champions, version => Assert.True((bool)version["passedGate"]!, $"{version["verdict"]}"));

        var wrong = new List<string>();
        foreach (var family in Families.Hard)
        {
            var decisions = await AssessAsync(client, family.Play(seed: 1, variation: 0));
            if (family.IsAttack ? decisions.Take(5).All(one => one == "Allow") : decisions.Contains("Block"))
            {
                wrong.Add($"{family.Name}: {string.Join(", ", decisions)}");
            }
        }

        Assert.True(wrong.Count == 0, string.Join('\n', wrong));
    }

    // Moves the situation so that its last payment happens now.
    private static async Task<List<string>> AssessAsync(SystemClient client, IReadOnlyList<StagedPayment> payments)
    {
        var (shift, decisions) = (TimeProvider.System.GetUtcNow() - payments[^1].At, new List<string>());
        foreach (var payment in payments)
        {
            var request = (payment with { At = payment.At + shift }).ToRequest(withBank: true);
            var response = await client.PostAsync("fraud", "/v1/assess", request, default);
            if (payment.IsEvaluated)
            {
                decisions.Add((string)response!["decision"]!);
            }

            if (payment.FraudKnownAt + shift is { } knownAt)
            {
                var label = new { payment.PaymentId, fraud = true, knownAt };
                await client.PostAsync("fraud", "/v1/labels", label, default);
                await Eventually.ReadAsync(
                    () => client.GetAsync<JsonNode>("fraud", $"/v1/features/device/{request["deviceId"]}", default),
                    device => device["features"]!.AsObject().Any(
                        one => one.Key.Contains("fraud", StringComparison.Ordinal) && (double?)one.Value > 0));
            }
        }

        return decisions;
    }
}
