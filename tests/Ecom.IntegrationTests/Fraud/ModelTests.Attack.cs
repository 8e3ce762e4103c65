using System.Text.Json.Nodes;
using Ecom.Algorithms.Fraud;
using Ecom.Api.Fraud;
using Ecom.Contracts;
using Ecom.Contracts.Fraud;
using Ecom.Contracts.Models;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Labels;
using Ecom.Fraud.Screening;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Ecom.IntegrationTests.Fraud;

/// <content>The guard distinguishes an attack from broken inputs and bad outcomes.</content>
public sealed partial class ModelTests
{
    private const string DeviceFeature = "device_payments_1d";

    [Fact]
    public async Task An_attack_raises_one_alarm_and_the_model_keeps_blocking()
    {
        await ServeAsync(901, Model());
        await DecideManyAsync("attack", 60);

        var champion = await WaitForGuardAsync(payments: 60);
        Assert.Null((string?)champion["suspendedBecause"]);
        Assert.Contains("amount", (string?)champion["drift"]!["alarm"], StringComparison.Ordinal);

        // A few customers who were blocked by mistake do not refute the model.
        await LabelGenuineAsync("attack", 25);
        Assert.Equal(FraudDecision.Block, (await DecideAsync("attack-next", Suspicious)).Action);
        Assert.Null((string?)(await WaitForGuardAsync(payments: 61))["suspendedBecause"]);
        await fixture.ReceiveAsync<TrainModel>(request => request.RequestedAt >= _now);
        await fixture.ReceiveAsync<Ecom.Contracts.Features.FeatureDriftDetected>(
            one => one.Model == "fraud" && one.DetectedAt >= _now && one.Threshold > 0 && one.Value >= one.Threshold);
        await CloseAlertsAsync();
    }

    [Fact]
    public async Task Strangers_whom_the_model_stops_for_one_reason_share_no_case()
    {
        await ServeAsync(911, Model());
        await CloseAlertsAsync();
        await DecideManyAsync("surge", 30);

        Assert.Equal(
            30, await ScalarAsync("select count(distinct case_id) from alerts where payment_id like 'surge-%'"));
        await CloseAlertsAsync();
    }

    [Fact]
    public async Task A_model_is_suspended_when_analysts_clear_what_it_stopped()
    {
        await ServeAsync(921, Model());
        await DecideManyAsync("cleared", 25);
        await LabelGenuineAsync("cleared", 25);
        await DecideAsync("cleared-next", Harmless);

        var champion = await WaitForGuardAsync(payments: 26);
        Assert.Contains("found 0 frauds", (string?)champion["suspendedBecause"], StringComparison.Ordinal);
        await CloseAlertsAsync();
    }

    [Fact]
    public async Task The_model_does_not_stop_a_cleared_customer_again()
    {
        await ServeAsync(931, Model());
        var stopped = await DecideAsync("genuine", Suspicious);
        (await _client.PostAsJsonAsync($"/v1/alerts/{stopped.AlertId}/resolve", new { outcome = "false_positive" }))
            .EnsureSuccessStatusCode();

        var next = await DecideAsync("genuine-next", Suspicious, fixture.Second, customer: "genuine");

        Assert.Equal((FraudDecision.Allow, stopped.Action), (next.Action, next.Prediction!.Decision));
        Assert.True(await IsSameAsync("genuine-next"));
    }

    // Creates a model whose training data always had a device, and which blocks payments without one.
    private FraudModel DeviceModel() => PlantedFraudModel.Create(
        -1, 0.001, 0.99, _now.AddDays(-10), names: [DeviceFeature, .. PlantedFraudModel.Names.Skip(1)]);

    private Task<Decision> DecideWithoutDeviceAsync(string id) =>
        fixture.First.Services.GetRequiredService<FraudEngine>().DecideAsync(
            FraudFixture.Payment(id, $"c-{id}", "none", TimeProvider.System.GetUtcNow()) with { Source = new Source() },
            Arrival.Request,
            CancellationToken.None);

    private async Task DecideManyAsync(string prefix, int count)
    {
        for (var i = 0; i < count; i++)
        {
            await DecideAsync($"{prefix}-{i}", Suspicious, at: _now);
        }
    }

    private async Task LabelGenuineAsync(string prefix, int count)
    {
        for (var i = 0; i < count; i++)
        {
            await fixture.First.Services.GetRequiredService<LabelStore>().RecordAsync(
                new NewLabel(Guid.NewGuid(), $"{prefix}-{i}", false, "analyst", null, _now), CancellationToken.None);
        }
    }

    // Open alerts would make the payments of the next test part of a surge.
    private Task CloseAlertsAsync() =>
        ExecuteAsync("update alerts set state = 'closed', closed_at = now() where state = 'open'");

    private Task<JsonNode> WaitForGuardAsync(int payments) => Eventually.ReadAsync(
        async () => (await _client.GetFromJsonAsync<JsonNode>("/v1/models"))!["champion"]!,
        champion => (int?)champion["drift"]?["payments"] == payments);
}
