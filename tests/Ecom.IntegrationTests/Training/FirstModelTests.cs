using Ecom.Contracts.Models;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Ecom.Training;
using Ecom.Training.Monitoring;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Xunit;

namespace Ecom.IntegrationTests.Training;

public sealed class FirstModelTests(Backends backends) : IClassFixture<Backends>
{
    private readonly List<string> _lines = [];

    [Fact]
    public async Task Live_events_start_one_run_when_they_suffice_and_a_failure_waits_for_more_data()
    {
        await using var training = await TrainingFixture.StartAsync(backends);
        var clock = new SetClock(TimeProvider.System.GetUtcNow().AddHours(-6));
        using var job = ActivatorUtilities.CreateInstance<FirstModelJob>(
            training.Service.Services, clock, Options.Create(new TrainingOptions()));

        Assert.Empty(await CheckAsync(browsers: 25, clock.Now));
        Assert.Empty(await CheckAsync(browsers: 10, clock.Now.AddHours(-1)));

        // A negative weight fails the run.
        var intact = _lines[0];
        _lines[0] = intact.Replace("\"weight\":1", "\"weight\":-1", StringComparison.Ordinal);
        await training.WaitForAsync(Assert.Single(await CheckAsync(browsers: 5, clock.Now)), "failed");
        _lines[0] = intact;
        await training.ExecuteAsync($"update runs set queued_at = '{clock.Now.AddSeconds(-1):O}'");
        Assert.Single(await CheckAsync(browsers: 39, clock.Now));

        await training.WaitForAsync((await CheckAsync(browsers: 1, clock.Now))[0], "succeeded");

        var version = await training.GetAsync($"/v1/models/recommendation/versions/{await training.ChampionAsync()}");
        Assert.Equal("blend", version.GetProperty("trainer").GetString());
        Assert.Contains("sample is too small", version.GetProperty("verdict").GetString(), StringComparison.Ordinal);
        clock.Now += TimeSpan.FromDays(2);
        Assert.Equal(2, (await CheckAsync(browsers: 500, clock.Now)).Length);

        async Task<Guid[]> CheckAsync(int browsers, DateTimeOffset start)
        {
            _lines.AddRange(PlantedTastes.Visits(browsers, start, TimeSpan.FromSeconds(1)));
            training.Interactions = PlantedTastes.ToBody(_lines);
            clock.Now += TimeSpan.FromMinutes(5);
            await job.CheckAsync(default);
            var runs = (await training.GetAsync("/v1/runs")).GetProperty("runs");
            return [.. runs.EnumerateArray().Select(run => run.GetProperty("runId").GetGuid())];
        }
    }

    [Theory]
    [InlineData("first-model", true)]
    [InlineData("a person", false)]
    public async Task An_import_trains_again_only_if_the_champion_is_the_first_from_live_events(
        string origin, bool trains)
    {
        await using var training = await TrainingFixture.StartAsync(backends);
        await training.TrainAsync("popularity");
        await training.ExecuteAsync($"update runs set requested_by = '{origin}'");

        await training.PublishAsync(new HistoryStored
        {
            EventId = Guid.NewGuid(),
            Kinds = ["ProductViewed"],
        });
        await training.ConsumedAsync();

        Assert.Equal(trains, (await training.GetAsync("/v1/runs")).GetProperty("runs").GetArrayLength() > 1);
    }

    [Fact]
    public async Task An_import_does_not_train_a_baseline_that_its_first_model_has_beaten()
    {
        await using var training = await TrainingFixture.StartAsync(backends);
        training.Interactions = PlantedTastes.ToBody(
            PlantedTastes.Visits(browsers: 500, PlantedTastes.Start, TimeSpan.FromMinutes(10)));

        await training.PublishAsync(new HistoryStored { EventId = Guid.NewGuid(), Kinds = ["ProductViewed"] });
        await training.ConsumedAsync();

        var runs = await Eventually.ReadAsync(
            async () => (await training.GetAsync("/v1/runs")).GetProperty("runs").EnumerateArray().ToArray(),
            all => all.All(run => run.GetProperty("state").GetString() == "succeeded"));
        Assert.Equal("blend", Assert.Single(runs).GetProperty("trainer").GetString());
    }

    [Fact]
    public async Task The_service_queues_the_first_run_by_itself()
    {
        await using var training = await TrainingFixture.StartAsync(
            backends, ("Training:TrainFirstModel", "true"), ("Training:RetrainCheckInterval", "00:00:00.3"));

        var page = await Eventually.ReadAsync(
            () => training.GetAsync("/v1/runs"), read => read.GetProperty("runs").GetArrayLength() > 0);

        Assert.Equal("first-model", page.GetProperty("runs")[0].GetProperty("reason").GetString());
    }
}
