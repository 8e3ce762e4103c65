using System.Net;
using System.Text.Json;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Recommendations;
using Ecom.Recommendation.Outcomes;
using Ecom.Recommendation.Responses;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Ecom.IntegrationTests.Recommendation;

public sealed class EstimateTests
{
    private static readonly DateTimeOffset _now = new(2026, 11, 20, 12, 0, 0, TimeSpan.Zero);

    [Fact]
    public async Task Other_settings_and_rules_are_evaluated_on_a_log_with_exploration()
    {
        await using var shop = await StartAsync();

        // Each response has one product: popular with probability 0.75, trending with 0.25. Every second trending
        // product is clicked.
        await ServeAsync(shop, count: 800, explores: true);

        var trending = await EstimateAsync(
            shop, new { settings = new { sources = new[] { "trending", "popular" }, count = 1 } });
        Assert.Equal(HttpStatusCode.OK, trending.Status);
        Assert.Equal(0.5, trending.Body.GetProperty("clickRate").GetDouble(), 0.001);
        Assert.Equal(0.125, trending.Body.GetProperty("loggedClickRate").GetDouble(), 0.001);
        Assert.Equal(1, trending.Body.GetProperty("support").GetDouble(), 0.001);
        Assert.InRange(trending.Body.GetProperty("high").GetDouble(), 0.51, 0.65);

        var made = await shop.Ops.PostAsJsonAsync("/v1/rules", new
        {
            title = "No popular",
            owner = "mia",
            expiresAt = _now.AddDays(1),
            when = new { products = new[] { "p" } },
            exclude = true,
        });
        var rule = (await made.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("number").GetInt64();
        var ruled = await EstimateAsync(
            shop, new { settings = new { sources = new[] { "popular", "trending" } }, rules = new[] { rule } });
        Assert.Equal(0.5, ruled.Body.GetProperty("clickRate").GetDouble(), 0.001);
    }

    [Fact]
    public async Task An_insufficient_log_is_rejected_with_the_reason()
    {
        await using var shop = await StartAsync();
        var target = new { settings = new { sources = new[] { "trending" }, count = 1 } };

        await ServeAsync(shop, count: 50, explores: false);
        Assert.Contains("exploration to 0.05", await RejectionAsync(shop, target), StringComparison.Ordinal);

        await ServeAsync(shop, count: 80, explores: true);
        Assert.Contains("worth only 20 positions", await RejectionAsync(shop, target), StringComparison.Ordinal);
        Assert.Contains(
            "no data for similar",
            await RejectionAsync(shop, new { settings = new { sources = new[] { "similar" }, count = 1 } }),
            StringComparison.Ordinal);
        Assert.Contains(
            "another mix",
            await RejectionAsync(shop, new { settings = new { sources = new[] { "popular" }, mix = true } }),
            StringComparison.Ordinal);
        var wrong = await EstimateAsync(shop, new { settings = new { sources = new[] { "x" } }, rules = new[] { 7 } });
        Assert.Equal(HttpStatusCode.BadRequest, wrong.Status);
        Assert.Equal(
            ["rules[0]", "settings.sources[0]"],
            wrong.Body.GetProperty("errors").EnumerateObject().Select(error => error.Name).Order());
    }

    private static async Task<RecommendationHost> StartAsync()
    {
        var shop = await RecommendationHost.StartAsync(new SetClock(_now), ("Recommendation:SamplesPerSecond", "0"));
        await shop.SendCatalogueAsync(RecommendationHost.Product("p"), RecommendationHost.Product("t"));
        return shop;
    }

    private static async Task<(HttpStatusCode Status, JsonElement Body)> EstimateAsync(
        RecommendationHost shop, object request)
    {
        var response = await shop.Ops.PostAsJsonAsync("/v1/placements/home/estimate", request);
        return (response.StatusCode, await response.Content.ReadFromJsonAsync<JsonElement>());
    }

    private static async Task<string> RejectionAsync(RecommendationHost shop, object request)
    {
        var (status, body) = await EstimateAsync(shop, request);
        Assert.Equal(HttpStatusCode.UnprocessableEntity, status);
        return body.GetProperty("detail").GetString()!;
    }

    private static async Task ServeAsync(RecommendationHost shop, int count, bool explores)
    {
        var id = new ResponseId
        {
            Placement = "home",
            ModelVersion = 0,
            Experiment = 0,
            Arm = 0,
            Unit = 0,
            ServedAt = _now.AddHours(-1),
        };
        var responses = Enumerable.Range(0, count).Select(index => new ServedResponse
        {
            Id = id,
            AnonymousId = null,
            Degraded = false,
            Elapsed = TimeSpan.Zero,
            Candidates = ["p", "t"],
            Sources = ["popular", "trending"],
            Message = new ServedRecommendation
            {
                RecommendationId = id.Write(),
                Placement = "home",
                ProductIds = [index % 4 == 3 ? "t" : "p"],
                Propensities = explores ? [index % 4 == 3 ? 0.25 : 0.75] : null,
                Source = "popular",
                ServedAt = id.ServedAt,
            },
        }).ToArray();
        await shop.Service.Services.GetRequiredService<ResponseStore>().PublishAsync(
            Guid.NewGuid(), responses, default);
        var clicks = responses.Where((_, index) => explores && index % 8 == 7)
            .Select(response => RecommendationHost.Act(
                InteractionKind.RecommendationClicked, "v", "t", response.Message.RecommendationId, _now))
            .ToArray();
        if (clicks.Length == 0)
        {
            return;
        }

        await shop.PublishAsync(new InteractionsRecorded { Interactions = clicks });
        await Eventually.BeTrueAsync(async () =>
        {
            await using var connection = await shop.ConnectAsync();
            return await Dapper.SqlMapper.ExecuteScalarAsync<long>(
                connection, "select count(*) from answer_touches where clicked") == clicks.Length;
        });
    }
}
