using System.Net;
using System.Text.Json.Nodes;
using Ecom.Api.Recommendation;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Models;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Refresh;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using StackExchange.Redis;
using Xunit;
using static Ecom.IntegrationTests.Recommendation.RecommendationHost;

namespace Ecom.IntegrationTests.Recommendation;

/// <summary>Gradual rollouts in a shop that serves version 1. Version n recommends "cup-n" with tea.</summary>
public sealed class RolloutTests : IAsyncLifetime
{
    private readonly SetClock _clock = new(ModelServer.PromotedAt);
    private RecommendationHost _shop = null!;

    private CurrentModel Current => _shop.Service.Services.GetRequiredService<CurrentModel>();

    public async Task InitializeAsync()
    {
        _shop = await StartAsync(_clock);
        await _shop.PromoteAsync(["tea", "cup-1"]);
    }

    public async Task DisposeAsync() => await _shop.DisposeAsync();

    [Fact]
    public async Task A_version_that_shows_nothing_is_rolled_back_and_the_newest_waiting_one_is_tested_next()
    {
        await AddTrafficAsync();
        var empty = await PromoteAsync(2, _shop.Models.Offer(2, [["saw", "axe"]]));
        await WaitForCandidateAsync(2);
        await PromoteAsync(3);
        await PromoteAsync(4);
        await WaitForAsync("4/1 waiting", "3/1 superseded", "2/1 running");

        var shown = await VisitAsync(100);
        await _shop.QueryAsync("anonymousId=previewed&preview=true");
        Assert.Equal(1, (await _shop.QueryAsync("")).Model!.Version);
        var assigned = shown.Count(one => one.Model!.Version == 2);
        Assert.InRange(assigned, 10, 30);
        await _shop.SettleAsync();
        var all = await ListAsync();
        Assert.True(all[2].Visitors + all[2].PreviousVisitors >= 100);
        await ClickAsync(shown, "cup-1");

        var failed = (await WaitForAsync("4/1 running", "3/1 superseded", "2/1 rolled-back"))[2];
        Assert.Equal<(long, long, long)>(
            (assigned, 0, 100 - assigned), (failed.Visitors, failed.Clicked, failed.PreviousVisitors));
        Assert.Equal(1, failed.PreviousClickRate);
        await _shop.PublishAsync(empty);
        await _shop.ConsumedAsync();

        await WaitForCandidateAsync(4);
        _clock.Now += TimeSpan.FromDays(1);
        var ended = await WaitForAsync("4/1 completed", "3/1 superseded", "2/1 rolled-back");
        Assert.StartsWith("There was too little traffic to tell: 0 of", ended[0].Verdict, StringComparison.Ordinal);
        await _shop.QueryAsync("", response => response.Model!.Version == 4);
    }

    [Fact]
    public async Task Counting_the_same_visitors_again_writes_nothing_that_would_wake_the_jobs()
    {
        const string Version = "select xmin::text from rollouts";
        await AddTrafficAsync();
        await PromoteAsync(2);
        await WaitForCandidateAsync(2);
        await _shop.SettleAsync();
        await using var connection = await _shop.ConnectAsync();
        var before = await connection.ExecuteScalarAsync<string>(Version, null, default);

        await JobCycle.RunAsync<RolloutJob>(_shop.Service);

        Assert.Equal(before, await connection.ExecuteScalarAsync<string>(Version, null, default));
    }

    [Fact]
    public async Task Without_clicks_a_version_is_served_at_once_and_the_shop_is_told_why()
    {
        await PromoteAsync(2);

        var skipped = await WaitForAsync("2/1 skipped");
        Assert.Matches("^No .* in the last 7 days, and a test needs 2,641 visitors", skipped[0].Verdict);
        await _shop.QueryAsync("", response => response.Model!.Version == 2);
        Assert.Equal(HttpStatusCode.Conflict, await EndAsync("1/abort"));
        Assert.Equal(HttpStatusCode.NotFound, await EndAsync("9/complete"));
        Assert.Equal(HttpStatusCode.BadRequest, await EndAsync("1/abort", reason: " "));
        Assert.Equal(HttpStatusCode.BadRequest, await SaveAsync(new { enabled = true, share = 20 }));
        Assert.Equal(HttpStatusCode.BadRequest, await SaveAsync(new { share = 0.5 }));
        Assert.Equal(HttpStatusCode.BadRequest, await SaveAsync(new { enabled = true, shares = 0.5 }));
    }

    [Fact]
    public async Task Groups_survive_a_new_replica_a_sign_in_a_refresh_and_the_loss_of_Redis()
    {
        await AddTrafficAsync();
        await PromoteAsync(2);
        await WaitForCandidateAsync(2);
        var before = Describe(await VisitAsync(30));
        Assert.Equal(["1 cup-1", "2 cup-2"], before.Distinct().Order());
        Assert.Equal(before, Describe(await VisitAsync(30, "&customerId=ann")));

        (await _shop.Ops.PostAsync("/v1/generations", null)).EnsureSuccessStatusCode();
        await Eventually.BeTrueAsync(() => Current.Candidate?.Model.Generation.Number == 4);
        var redis = _shop.Service.Services.GetRequiredService<IConnectionMultiplexer>();
        await using var admin = await ConnectionMultiplexer.ConnectAsync(
            redis.Configuration, options => options.AllowAdmin = true);
        await admin.GetServers()[0].FlushDatabaseAsync(redis.GetDatabase().Database);
        await Eventually.BeTrueAsync(() => Current.Candidate?.Model.Generation.Number == 6);

        await using var replica = await _shop.StartReplicaAsync();
        await JobCycle.RunAsync<CurrentModel>(replica);
        Assert.Equal(before, Describe(await VisitAsync(30, client: replica.CreateClient("read"))));
        await WaitForAsync("2/1 running");

        static string[] Describe(Recommended[] shown) =>
            Array.ConvertAll(shown, one => $"{one.Model!.Version} {one.Products[0]}");
    }

    [Fact]
    public async Task An_imported_customer_gets_lists_of_both_versions_and_is_erased_from_both()
    {
        await AddTrafficAsync();
        await PromoteAsync(2);
        await WaitForCandidateAsync(2);
        var redis = _shop.Service.Services.GetRequiredService<IConnectionMultiplexer>().GetDatabase();
        RedisKey[] lists = ["recommendation:list:1:{c:ann}", "recommendation:list:2:{c:ann}"];
        await _shop.PublishAsync(Order("ann", null, _clock.Now, ("tea", 3)) with { Backfill = true });
        await _shop.ConsumedAsync();
        _clock.Now += TimeSpan.FromMinutes(1);
        await Eventually.ReadAsync(() => redis.KeyExistsAsync(lists), count => count == 2);
        await _shop.QueryAsync("customerId=ann");
        await _shop.SettleAsync();
        var all = await ListAsync();
        Assert.Equal(1, all[0].Visitors + all[0].PreviousVisitors);

        await _shop.PublishAsync(new CustomerErased
        {
            EventId = Guid.NewGuid(), CustomerId = "ann", RequestedAt = _clock.Now, PartitionKey = "ann",
        });

        await _shop.SettleAsync();
        Assert.Equal(0, await redis.KeyExistsAsync(lists));
        all = await ListAsync();
        Assert.Equal(0, all[0].Visitors + all[0].PreviousVisitors);
    }

    [Fact]
    public async Task A_rollout_ends_by_hand_on_a_damaged_file_or_when_all_visitors_are_switched()
    {
        await AddTrafficAsync();
        var aborted = await PromoteAsync(2);
        Assert.Equal(HttpStatusCode.OK, await EndAsync("1/abort"));
        await _shop.PublishAsync(aborted);
        await _shop.ConsumedAsync();
        await PromoteAsync(3);
        Assert.Equal(HttpStatusCode.OK, await EndAsync("2/complete"));

        var damaged = _shop.Models.Offer(4, [["saw", "axe"]]);
        _shop.Models.Artefacts[damaged.ArtefactSha256] = [1, 2, 3];
        await PromoteAsync(4, damaged);
        string[] past = ["4/3 rolled-back", "3/1 completed", "2/1 rolled-back"];
        await WaitForAsync(past);

        await PromoteAsync(5);
        await WaitForCandidateAsync(5);
        await PromoteAsync(6, _shop.Models.Offer(6, [["tea", "cup-6"]]) with { Immediate = true });
        await WaitForAsync(["5/3 superseded", .. past]);

        Assert.Equal(HttpStatusCode.OK, await SaveAsync(new { enabled = false }));
        await PromoteAsync(8);
        await _shop.QueryAsync("", response => response.Model!.Version == 8);
    }

    [Fact]
    public async Task A_rollback_drops_the_retrained_version_and_a_missing_file_is_not_retried_for_ever()
    {
        await AddTrafficAsync();
        await PromoteAsync(2);
        await WaitForCandidateAsync(2);
        await PromoteAsync(3, _shop.Models.Offer(3, [["tea", "cup-3"]]) with { PromotedBy = "gate" });
        Assert.Equal(HttpStatusCode.Conflict, await EndAsync("2/abort"));
        await PromoteAsync(2);
        await PromoteAsync(4, _shop.Models.Offer(4, [["tea", "cup-4"]]) with { PromotedBy = "gate" });
        Assert.Equal(HttpStatusCode.OK, await EndAsync("1/abort"));
        string[] past = ["4/1 superseded", "3/1 superseded", "2/1 rolled-back"];
        await WaitForAsync(past);

        await PromoteAsync(5, ModelServer.Promotion(5, new string('0', 64)));
        await JobCycle.RunAsync<RefreshJob>(_shop.Service);
        await WaitForAsync(["5/1 waiting", .. past]);
        _clock.Now += TimeSpan.FromHours(1);
        await WaitForAsync(["5/1 rolled-back", .. past]);
    }

    [Fact]
    public async Task A_promotion_that_a_replica_could_not_read_is_served_after_a_retry()
    {
        var generations = _shop.Service.Services.GetRequiredService<GenerationStore>();
        var promoted = _shop.Models.Offer(2, [["saw", "axe"]]);
        _shop.Models.Artefacts[promoted.ArtefactSha256] = [1, 2, 3];
        await PromoteAsync(2, promoted);
        await Eventually.ReadAsync(() => generations.ReadAllAsync(1, default), all => all[0].State == "failed");

        _shop.Models.Offer(2, [["saw", "axe"]]);
        await generations.RetryFailedAsync(default);

        await _shop.QueryAsync("", response => response.Model!.Version == 2);
    }

    private async Task AddTrafficAsync()
    {
        await ClickAsync(await VisitAsync(20), "cup-1");
        await _shop.SettleAsync();
        Assert.True((bool)(await _shop.Ops.GetFromJsonAsync<JsonNode>("/v1/rollouts/traffic"))!["isSufficient"]!);
    }

    private async Task<ModelPromoted> PromoteAsync(int version, ModelPromoted? promoted = null)
    {
        _clock.Now += TimeSpan.FromSeconds(1);
        promoted = (promoted ?? _shop.Models.Offer(version, [["tea", $"cup-{version}"]])) with
        {
            PromotedAt = _clock.Now,
        };
        await _shop.PublishAsync(promoted);
        await _shop.ConsumedAsync();
        return promoted;
    }

    private Task<Recommended[]> VisitAsync(int visitors, string query = "", HttpClient? client = null) =>
        Task.WhenAll(Enumerable.Range(0, visitors).Select(async visitor =>
            (await (client ?? _shop.Read).GetFromJsonAsync<Recommended>(
                $"/v1/recommendations?placement=product&productId=tea&anonymousId=v{visitor}{query}"))!));

    // The clicks carry other ids than the requests, as they do when a server requests and a browser reports.
    private Task ClickAsync(Recommended[] shown, string product) => _shop.PublishAsync(new InteractionsRecorded
    {
        Interactions =
        [
            .. shown.Where(one => one.Items.Exists(item => item.ProductId == product && item.Source == "similar"))
                .Select((one, index) => Act(
                    InteractionKind.RecommendationClicked, $"b{index}", product, one.RecommendationId, _clock.Now)),
        ],
    });

    private Task WaitForCandidateAsync(int version) =>
        Eventually.BeTrueAsync(() => Current.Candidate?.Rollout.Version == version);

    private async Task<Rollout[]> ListAsync() => (await _shop.Ops.GetFromJsonAsync<Rollout[]>("/v1/rollouts"))!;

    private async Task<Rollout[]> WaitForAsync(params string[] states)
    {
        await Eventually.ReadAsync(
            async () => string.Join(
                ", ", (await ListAsync()).Select(one => $"{one.Version}/{one.PreviousVersion} {one.State}")),
            found => found == string.Join(", ", states));
        return await ListAsync();
    }

    private async Task<HttpStatusCode> EndAsync(string path, string reason = "A trial") =>
        (await _shop.Ops.PostAsJsonAsync($"/v1/rollouts/{path}", new { reason })).StatusCode;

    private async Task<HttpStatusCode> SaveAsync(object settings) =>
        (await _shop.Ops.PutAsJsonAsync("/v1/rollouts/settings", settings)).StatusCode;
}
