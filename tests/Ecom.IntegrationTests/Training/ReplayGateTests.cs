using System.Text.Json;
using Ecom.IntegrationTests.Recommendation;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Xunit;

namespace Ecom.IntegrationTests.Training;

public sealed class ReplayGateTests(Backends backends) : IClassFixture<Backends>
{
    [Fact]
    public async Task The_blend_wins_on_the_shops_own_placements_where_browsers_come_once()
    {
        await using var shop = await RecommendationHost.StartAsync();
        await shop.PlaceAsync("sidebar", new { sources = (string[])["session", "popular"] });
        await using var training = await TrainingFixture.StartAsync(
            backends, ("Services:Recommendation", shop.Service.Address.ToString()));
        SendVisits(training, browsers: 500);
        await training.TrainAsync("item-knn");

        var blend = await training.TrainAsync("blend", new { searchSeconds = 1 });

        Assert.Contains("beats champion 1", GetText(blend, "verdict"), StringComparison.Ordinal);
        Assert.Equal(2, await training.ChampionAsync());
        var row = Assert.Single(
            blend.GetProperty("replay").GetProperty("rows").EnumerateArray(),
            one => GetText(one, "placement") == "sidebar" && GetText(one, "task") == "next-view");
        Assert.Equal(100, row.GetProperty("visitors").GetInt32());
        var members = blend.GetProperty("members").EnumerateArray();
        Assert.Equal(1, members.Sum(member => member.GetProperty("share").GetDouble()), 1e-6);
        Assert.All(members, member => Assert.Equal(
            GetText(member, "method") is "next-item" or "two-tower", member.GetProperty("isNeural").GetBoolean()));
    }

    [Fact]
    public async Task A_fall_counts_only_against_a_champion_that_was_measured_in_the_same_way()
    {
        await using var training = await TrainingFixture.StartAsync(backends);
        SendVisits(training, browsers: 300);
        var run = await training.WaitForAsync(await training.StartRunAsync("popularity"), "succeeded");
        Assert.Contains("replaying the default placements", run.ToString(), StringComparison.Ordinal);
        await training.ExecuteAsync("""update versions set metrics = '{"ndcg@10": 1}'""");
        SendVisits(training, browsers: 310);

        var refused = await training.TrainAsync("popularity");
        await training.ExecuteAsync("update versions set protocol = null, replay = null");
        await training.TrainAsync("popularity");

        Assert.Contains("does much worse", GetText(refused, "verdict"), StringComparison.Ordinal);
        Assert.Equal(3, await training.ChampionAsync());
    }

    private static void SendVisits(TrainingFixture training, int browsers) => training.Interactions =
        PlantedTastes.ToBody(PlantedTastes.Visits(browsers, PlantedTastes.Start, TimeSpan.FromMinutes(1)));

    private static string? GetText(JsonElement json, string name) => json.GetProperty(name).GetString();
}
