using Ecom.Contracts.Behaviour;
using Ecom.Features;
using Ecom.Features.Online;
using Ecom.Storage.Redis;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Ecom.IntegrationTests.FeatureStore;

public sealed class OldEventTests(FeatureStoreFixture fixture) : IClassFixture<FeatureStoreFixture>
{
    private static readonly DateTimeOffset _now = FeatureStoreFixture.Now;

    [Fact]
    public async Task An_expired_session_uses_no_memory_and_is_not_reported_as_a_difference()
    {
        var online = fixture.First.Services.GetRequiredService<OnlineFeatures>();
        var viewed = ShopMessages.Viewed(_now.AddDays(-20), "c-old", "p-old", session: "s-old");
        await fixture.PublishAsync(Guid.NewGuid(), new InteractionsRecorded { Interactions = [viewed] });
        await Eventually.BeTrueAsync(async () =>
            (await online.Active.ReadStoredAsync(new EntityKey(EntityKind.Customer, "c-old"), default)).NewestMs > 0);
        await fixture.QuiesceAsync();

        var session = new EntityKey(EntityKind.Session, "s-old");
        Assert.Null((await online.Active.ReadStoredAsync(session, default)).NewestAt);

        // Generation 98 contains the view, and generation 99 is empty.
        await online.InGeneration(98).ApplyAsync(online.Set.Fold(Guid.NewGuid(), ShopEvents.From(viewed)), default);
        var primaries = await fixture.First.Services.GetRequiredService<RedisEpoch>().FindServersAsync();
        var (compared, differing) = await online.CompareAsync(primaries, 98, 99, limit: 100, default);
        Assert.Equal(3, compared);
        Assert.Equal([new EntityKey(EntityKind.Customer, "c-old")], differing);
    }
}
