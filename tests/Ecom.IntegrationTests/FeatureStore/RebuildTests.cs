using System.Text.Json;
using Ecom.Cli.Services;
using Ecom.Contracts.Behaviour;
using Ecom.Features;
using Ecom.Features.Online;
using Ecom.FeatureStore.Features;
using Ecom.Hosting.Keys;
using Ecom.OnlineState;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Ecom.IntegrationTests.FeatureStore;

public sealed class RebuildTests(FeatureStoreFixture fixture) : IClassFixture<FeatureStoreFixture>
{
    private static readonly DateTimeOffset _now = FeatureStoreFixture.Now;
    private readonly Dictionary<EntityKey, EntityState> _expected = [];

    [Fact]
    public async Task A_rebuilt_generation_equals_the_old_one_exactly_while_events_arrive()
    {
        using var client = fixture.First.CreateClient(Scopes.Ops);
        var online = fixture.First.Services.GetRequiredService<OnlineFeatures>();
        var old = online.Active;
        await PublishAsync(0, 30);
        await fixture.QuiesceAsync();
        await EqualsExpectedAsync(old);
        Assert.Null(HealthNotes.Parse(await client.GetStringAsync("/health/ready")).Rebuild);

        // Either replica may run the job, so pause both until the test has seen the building state.
        await PausedJob.BeginAsync(fixture.Second, "rebuild");
        var paused = await PausedJob.BeginAsync(fixture.First, "rebuild");
        await client.PostAsync("/v1/generations", null);
        Assert.StartsWith(
            "Building generation 2: ",
            HealthNotes.Parse(await client.GetStringAsync("/health/ready")).Rebuild,
            StringComparison.Ordinal);
        await paused.EndAsync();
        await PublishAsync(30, 30);
        await fixture.QuiesceAsync();
        await Eventually.ReadAsync(
            async () => (await client.GetFromJsonAsync<JsonElement[]>("/v1/generations"))![0]
                .GetProperty("state").GetString(),
            state => state == "active");

        await EqualsExpectedAsync(old.InGeneration(2));
        await Eventually.BeTrueAsync(() => Task.FromResult(online.Active.Generation == 2));
        Assert.Null(HealthNotes.Parse(await client.GetStringAsync("/health/ready")).Rebuild);
    }

    [Fact]
    public async Task A_read_counts_as_live_traffic_and_a_health_check_does_not()
    {
        using var client = fixture.First.CreateClient(Scopes.Admin);
        var throttle = fixture.First.Services.GetRequiredService<RebuildThrottle>();
        await fixture.QuiesceAsync();
        throttle.TakeLiveWork();

        await client.GetStringAsync("/health/ready");
        Assert.False(throttle.TakeLiveWork());
        await client.GetStringAsync("/v1/features/customer/somebody");
        Assert.True(throttle.TakeLiveWork());
    }

    [Fact]
    public async Task A_value_that_differs_from_history_is_detected()
    {
        using var client = fixture.First.CreateClient(Scopes.Ops);
        var online = fixture.First.Services.GetRequiredService<OnlineFeatures>();
        await fixture.PublishAsync(Guid.NewGuid(), new InteractionsRecorded
        {
            Interactions = [ShopMessages.Viewed(_now.AddHours(-2), "c-drifting", "p-drifting", session: "s-drifting")],
        });
        var session = new EntityKey(EntityKind.Session, "s-drifting");
        await Eventually.BeTrueAsync(
            async () => (await online.Active.ReadStoredAsync(session, default)).NewestAt is not null);
        await fixture.QuiesceAsync();
        var before = await client.GetFromJsonAsync<JsonElement>("/v1/consistency/session");

        // An event that is counted in Redis but missing from history.
        var stray = ShopEvents.From(ShopMessages.Viewed(_now.AddHours(-1), null, "p", "a", session: "s-drifting"));
        await online.ApplyAsync(
            [.. online.Set.Fold(Guid.NewGuid(), stray).Where(delta => delta.Entity == session)], default);
        var after = await client.GetFromJsonAsync<JsonElement>("/v1/consistency/session");

        Assert.Equal(1, before.GetProperty("entities").GetInt32());
        Assert.Equal(0, before.GetProperty("differences").GetArrayLength());
        var difference = after.GetProperty("differences").EnumerateArray()
            .Single(each => each.GetProperty("online").GetProperty("name").GetString() == "session_views_1d");
        Assert.Equal("s-drifting", difference.GetProperty("id").GetString());
        Assert.Equal(2, difference.GetProperty("online").GetProperty("value").GetInt32());
        Assert.Equal(1, difference.GetProperty("history").GetProperty("value").GetInt32());
    }

    private async Task PublishAsync(int from, int count)
    {
        foreach (var i in Enumerable.Range(from, count))
        {
            var views = new InteractionsRecorded
            {
                Interactions = [ShopMessages.Viewed(_now.AddHours(-i), $"c{i % 5}", $"p{i % 5}")],
            };
            var order = ShopMessages.Order(_now.AddHours(-i), $"c{i % 5}", ($"p{i % 5}", 1));
            var id = Guid.NewGuid();
            Expect(id, ShopEvents.From(views));
            Expect(order.EventId, ShopEvents.From(order));
            await fixture.PublishAsync(id, views);
            await fixture.PublishAsync(order.EventId, order);
        }
    }

    private void Expect(Guid messageId, IReadOnlyList<ShopEvent> events)
    {
        foreach (var delta in ShopFeatures.Set.Fold(messageId, events)
            .Where(delta => delta.Entity.Kind is EntityKind.Customer or EntityKind.Product))
        {
            _expected.TryAdd(delta.Entity, new EntityState(ShopFeatures.Set, delta.Entity.Kind));
            _expected[delta.Entity].Apply(delta);
        }
    }

    // A generation's keys are deleted seconds after the next one becomes active, so compare each with the state
    // computed from the messages.
    private async Task EqualsExpectedAsync(RedisFeatureStore generation)
    {
        Assert.Equal(10, _expected.Count);
        foreach (var (entity, state) in _expected)
        {
            Assert.True(state.Fields().Count > 5);
            StoredStates.AssertEqual(state, await generation.ReadStoredAsync(entity, default));
        }
    }
}
