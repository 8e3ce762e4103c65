using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Models;
using Ecom.Contracts.Recommendations;
using Ecom.Hosting.Keys;
using Ecom.Recommendation.Outcomes;
using Ecom.Recommendation.Responses;
using Ecom.Testing;
using MassTransit;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Ecom.IntegrationTests.Recommendation;

public sealed class MeasurementTests
{
    private static readonly DateTimeOffset _hour = new(2026, 11, 20, 12, 0, 0, TimeSpan.Zero);

    [Fact]
    public async Task A_drop_in_clicks_is_announced_once_per_hour_across_replicas()
    {
        var clock = new SetClock(_hour.AddMinutes(10));
        await using var shop = await RecommendationHost.StartAsync(
            clock, ("Recommendation:MinResponsesPerMeasurement", "200"));
        await using var second = await shop.StartReplicaAsync();
        var heard = new ConcurrentQueue<ModelOutcomesMeasured>();
        var bus = shop.Service.Services.GetRequiredService<IBusControl>();
        var sentinel = new Sentinel();
        var endpoint = bus.ConnectReceiveEndpoint("test-measured", queue =>
        {
            sentinel.AddTo(queue);
            queue.Handler<ModelOutcomesMeasured>(context =>
            {
                heard.Enqueue(context.Message);
                return Task.CompletedTask;
            });
        });
        await endpoint.Ready;

        await ServeAsync(shop, clock.Now, responses: 200, clicked: 60);
        clock.Now = _hour.AddHours(1).AddMinutes(35);
        await Eventually.BeTrueAsync(() => Task.FromResult(heard.Count == 1));
        await ServeAsync(shop, clock.Now, responses: 200, clicked: 6);
        clock.Now = _hour.AddHours(2).AddMinutes(35);
        await Eventually.BeTrueAsync(() => Task.FromResult(heard.Count == 2));

        // With too few responses, the measurement waits for more, for at most a day.
        await ServeAsync(shop, clock.Now, responses: 10, clicked: 1);
        clock.Now = _hour.AddHours(4).AddMinutes(35);
        await JobCycle.RunAsync<OutcomeJob>(shop.Service, second);
        await sentinel.WaitAsync(shop.Service);
        Assert.Equal(2, heard.Count);
        clock.Now = _hour.AddHours(30);
        await Eventually.BeTrueAsync(() => Task.FromResult(heard.Count == 3));
        await JobCycle.RunAsync<OutcomeJob>(shop.Service, second);
        await sentinel.WaitAsync(shop.Service);

        Assert.Equal([0.15, 0.015, 0.05], heard.Select(one => one.Metrics["clickThroughRate"]));
        Assert.Equal([200, 200, 10], heard.Select(one => one.SampleSize));
        Assert.All(heard, one => Assert.Equal(("recommendation", 3), (one.Model, one.Version)));
        Assert.Equal(_hour, heard.First().From);
        Assert.Equal(_hour.AddHours(1), heard.First().To);
    }

    [Theory]
    [InlineData(true, 3)]
    [InlineData(false, 0)]
    public async Task Responses_are_counted_whether_or_not_they_are_published(bool publish, int published)
    {
        var clock = new SetClock(_hour);
        await using var shop = await RecommendationHost.StartAsync(
            clock, publish ? [] : [("Recommendation:PublishResponses", "false")]);
        var heard = new ConcurrentQueue<RecommendationsServed>();
        var sentinel = new Sentinel();
        await shop.Service.Services.GetRequiredService<IBusControl>().ConnectReceiveEndpoint("test-served", queue =>
        {
            sentinel.AddTo(queue);
            queue.Handler<RecommendationsServed>(context =>
            {
                heard.Enqueue(context.Message);
                return Task.CompletedTask;
            });
        }).Ready;

        await ServeAsync(shop, clock.Now, responses: 3, clicked: 1);
        await sentinel.WaitAsync(shop.Service);

        using var http = shop.Service.CreateClient(Scopes.View);
        var days = JsonNode.Parse(await http.GetStringAsync("/v1/metrics/placements"))!.AsArray();
        Assert.Equal(3, (int)Assert.Single(days)!["answers"]!);
        Assert.Equal(published, heard.Sum(message => message.Answers.Count));
    }

    // Records responses with two products of model 3, and one click on each of the first ones.
    private static async Task ServeAsync(RecommendationHost shop, DateTimeOffset at, int responses, int clicked)
    {
        var store = shop.Service.Services.GetRequiredService<ResponseStore>();
        var id = new ResponseId
        {
            Placement = "home",
            ModelVersion = 3,
            Experiment = 0,
            Arm = 0,
            Unit = 0,
            ServedAt = at,
        };
        var served = Enumerable.Range(0, responses).Select(_ => new ServedResponse
        {
            Id = id,
            AnonymousId = null,
            Degraded = false,
            Elapsed = TimeSpan.Zero,
            Message = new ServedRecommendation
            {
                RecommendationId = id.Write(),
                Placement = "home",
                ProductIds = ["a", "b"],
                ModelVersion = 3,
                Source = "personal",
                ServedAt = at,
            },
        }).ToArray();

        // Twice, as after a commit whose confirmation was lost.
        var batch = Guid.NewGuid();
        await store.PublishAsync(batch, served, CancellationToken.None);
        await store.PublishAsync(batch, served, CancellationToken.None);
        await shop.PublishAsync(new InteractionsRecorded
        {
            Interactions = [.. served.Take(clicked).Select(response => RecommendationHost.Act(
                InteractionKind.RecommendationClicked, "v", "a", response.Message.RecommendationId, at))],
        });
        await Eventually.BeTrueAsync(async () =>
        {
            await using var connection = await shop.ConnectAsync();
            return await Dapper.SqlMapper.ExecuteScalarAsync<bool>(
                connection,
                "select clicks = @clicked from answer_hours where hour = @hour",
                new { clicked = (long)clicked, hour = Hours.Floor(at) });
        });
    }
}
