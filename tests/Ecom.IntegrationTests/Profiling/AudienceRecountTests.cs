using System.Net;
using System.Text.Json;
using Ecom.Contracts.Profiles;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;
using Xunit.Abstractions;

namespace Ecom.IntegrationTests.Profiling;

/// <summary>Every audience has exactly the members that a recount of all events finds.</summary>
public sealed class AudienceRecountTests(Backends backends, ITestOutputHelper output) : ProfilingFixture(backends)
{
    private const int Seed = 20_261;
    private const int Conditions = 60;

    private readonly ShiftedClock _clock = new();

    protected override TimeProvider Clock => _clock;

    [Fact]
    public async Task Random_audiences_equal_a_recount_after_events_and_after_weeks()
    {
        var random = new Random(Seed);
        var shop = new RandomShop(random, DateTimeOffset.UtcNow);
        await PublishAllAsync(EventRecount.Catalogue);
        await ConsumedAsync();
        await PublishAllAsync(shop.Next(300));
        await ConsumedAsync();

        var audiences = new Dictionary<string, RandomCondition>();
        while (audiences.Count < Conditions)
        {
            var condition = RandomCondition.Create(random);
            var name = $"a{audiences.Count}";
            using var response = await Service.CreateClient("admin").PostAsJsonAsync(
                "/v1/audiences", new { name, purpose = "marketing", condition = condition.Text });
            if (response.StatusCode == HttpStatusCode.Created)
            {
                audiences.Add(name, condition);
            }
            else
            {
                // The condition was rejected as unsatisfiable, so no customer may match it.
                Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
                Assert.DoesNotContain(RandomShop.Ids, id => condition.Holds(shop.Facts(id, DateTimeOffset.UtcNow)));
            }
        }

        await AssertEqualAsync(shop, audiences);
        await PublishAllAsync(shop.Next(300));
        await AssertEqualAsync(shop, audiences);
        _clock.Advance(TimeSpan.FromDays(23));
        await AssertEqualAsync(shop, audiences);
        await Eventually.BeTrueAsync(() => Task.FromResult(
            Moves.Any(move => move is CustomerEnteredAudience { Cause: "time" })));
        output.WriteLine($"{await CountAsync("audience_members")} members, {Moves.Count} moves");
        foreach (var (name, condition) in audiences.Take(30))
        {
            // The end of an hour changes the preview immediately, and the members shortly after.
            await Eventually.ReadAsync(
                async () => (
                    Members: await CountAsync(
                        $"audience_members join audiences using (audience_id) where name = '{name}'"),
                    Preview: await PreviewAsync(condition)),
                sizes => sizes.Members == sizes.Preview);
        }
    }

    private async Task<long> PreviewAsync(RandomCondition condition)
    {
        using var preview = await Service.CreateClient("read").PostAsJsonAsync(
            "/v1/audiences/preview", new { purpose = "marketing", condition = condition.Text });
        return (await preview.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("size").GetInt64();
    }

    private Task PublishAllAsync(IEnumerable<object> messages) =>
        Task.WhenAll(messages.Select(message => PublishAsync(message, Guid.NewGuid())));

    private async Task AssertEqualAsync(RandomShop shop, Dictionary<string, RandomCondition> audiences)
    {
        var wrong = await Eventually.ReadAsync(() => CompareAsync(shop, audiences), found => found.Length == 0);
        Assert.Empty(wrong);
    }

    private async Task<string> CompareAsync(RandomShop shop, Dictionary<string, RandomCondition> audiences)
    {
        await using var command = Service.Services.GetRequiredService<NpgsqlDataSource>().CreateCommand("""
            select a.name, m.customer_id, greatest(c.hour, c.advanced_to) from audience_clock c cross join audiences a
            left join audience_members m using (audience_id)
            """);
        var members = new HashSet<(string, string)>();
        DateTimeOffset time = default;
        await using (var reader = await command.ExecuteReaderAsync())
        {
            while (await reader.ReadAsync())
            {
                time = reader.GetDateTime(2);
                members.Add((reader.GetString(0), await reader.IsDBNullAsync(1) ? "" : reader.GetString(1)));
            }
        }

        members.RemoveWhere(member => member.Item2.Length == 0);
        var facts = RandomShop.Ids.Where(shop.Consents).ToDictionary(id => id, id => shop.Facts(id, time));
        var expected = audiences.SelectMany(audience => facts
            .Where(customer => audience.Value.Holds(customer.Value))
            .Select(customer => (audience.Key, customer.Key))).ToHashSet();
        Assert.True(time <= _clock.GetUtcNow());
        expected.SymmetricExceptWith(members);
        var late = time < _clock.GetUtcNow().AddHours(-1) ? "the clock did not turn; " : "";
        return late + string.Join("; ", expected.Take(5).Select(one => $"{one}: {audiences[one.Item1].Text}"));
    }
}
