using Ecom.Cli.Demo;
using Ecom.Cli.Training;
using static Ecom.UnitTests.Cli.ScriptedSystem;

namespace Ecom.UnitTests.Cli;

/// <summary>Tests the first training after an import when training or another service fails.</summary>
[Trait("Category", "Slow")]
public sealed class FirstModelsTests : IAsyncLifetime
{
    private const string Trees = "fraud-trees";
    private const string Logistic = "fraud-logistic";

    private readonly ScriptedSystem _system = new();

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync() => await _system.DisposeAsync();

    [Theory]
    [InlineData(Promoted, null, null)]
    [InlineData(Rejected, Promoted, null)]
    [InlineData("failed", Promoted, null)]
    [InlineData(Rejected, Rejected, "No champion, nor by fraud-logistic: ap is below a baseline.")]
    [InlineData(Rejected, "failed", "ap is below a baseline.")]
    [InlineData("failed", "failed", "Too little was known for fraud-trees.")]
    [InlineData("cancelled", null, "The run was cancelled.")]
    public async Task Trees_without_a_champion_fall_back_to_their_baseline_and_the_reason_is_reported(
        string trees, string? logistic, string? reason)
    {
        (_system.Outcomes[Trees], _system.Outcomes[Logistic]) = (trees, logistic ?? Promoted);
        using var client = new SystemClient(await _system.StartAsync());

        await new TrainingRuns(client, "import").RunAsync([new(Trees, MustSucceed: false)], _ => { }, default);

        Assert.Equal(reason, await WaitAsync(new FirstModels(client)));
        Assert.Equal(logistic is null ? [Trees] : [Trees, Logistic], _system.Runs.Select(run => $"{run["trainer"]}"));
    }

    [Fact]
    public async Task A_champion_that_serves_is_not_followed_by_the_baseline()
    {
        (_system.HasChampion, _system.Outcomes[Trees], _system.Outcomes[Logistic]) = (true, Rejected, Promoted);
        using var client = new SystemClient(await _system.StartAsync());

        await new TrainingRuns(client, "demo").RunAsync([DemoRun.Fraud], _ => { }, default);

        Assert.Equal(Trees, (string?)Assert.Single(_system.Runs)["trainer"]);
    }

    [Fact]
    public async Task A_model_without_a_champion_is_not_reported_as_ready()
    {
        using var client = new SystemClient(await _system.StartAsync());
        var output = new List<string>();

        await new FirstDecisions(client).PrepareAsync(output.Add, default);

        Assert.Contains("no segments yet, because they have no model", output);
        Assert.DoesNotContain("segments are ready", output);
    }

    [Fact]
    public async Task The_baseline_of_the_demo_gets_the_options_that_it_shares_with_the_trees()
    {
        (_system.Outcomes[Trees], _system.Outcomes[Logistic]) = (Rejected, Promoted);
        using var client = new SystemClient(await _system.StartAsync());

        await new TrainingRuns(client, "demo").RunAsync([DemoRun.Fraud], _ => { }, default);

        Assert.Equal("""{"labelMaturityDays":40,"minimumFrauds":10}""", _system.Runs.Last()["options"]!.ToJsonString());
    }

    [Theory]
    [InlineData("ingestion", "does not answer")]
    [InlineData("fraud", "The services make no progress with the history")]
    public async Task A_service_that_is_down_ends_the_wait_before_any_training(string service, string why)
    {
        _system.Outcomes[Trees] = Promoted;
        using var client = new SystemClient(await _system.StartAsync(absent: service));

        var failure = await Assert.ThrowsAsync<SetupException>(
            () => WaitAsync(new FirstModels(client) { StallTimeout = TimeSpan.FromSeconds(3) }));

        Assert.Contains(why, failure.Message, StringComparison.Ordinal);
        Assert.Empty(_system.Runs);
    }

    [Fact]
    public async Task A_hanging_service_is_reported_and_not_mistaken_for_a_cancellation()
    {
        _system.HangingPath = "/v1/models/fraud/champion";
        using var client = new SystemClient(await _system.StartAsync()) { Timeout = TimeSpan.FromMilliseconds(200) };

        var failure = await Assert.ThrowsAsync<SetupException>(() => WaitAsync(new FirstModels(client)));

        // On a busy machine, an earlier request can be the one that times out.
        Assert.Contains("does not answer", failure.Message, StringComparison.Ordinal);
    }

    private static async Task<string?> WaitAsync(FirstModels models) =>
        (await models.WaitAsync(Guid.Empty, [(Trees, "fraud")], _ => { }, default)
            .WaitAsync(TimeSpan.FromMinutes(1)))[Trees];
}
