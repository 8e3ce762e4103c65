using System.Net.Http.Json;
using System.Text.Json;
using System.Text.Json.Nodes;
using Dapper;
using Ecom.Profiling.Audiences.Campaigns;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Npgsql;
using Xunit;
using Xunit.Abstractions;

namespace Ecom.IntegrationTests.Profiling;

/// <summary>The running service draws, measures and judges 1,000 campaigns that nobody sent.</summary>
[Trait("Length", "Long")]
public sealed class CampaignSimulationTests(Backends backends, ITestOutputHelper output) : ProfilingFixture(backends)
{
    // On each of ten days, 15 % of the customers order. The amounts follow a Pareto distribution.
    private const string Shop = """
        set search_path = profiling;
        select setseed(0.5);
        insert into orders (order_id, customer_id, placed_at, spent, products)
        select 'o' || i, 'c' || i / 10, @start + i % 10 * interval '1 day', 2000 / power(1 - random(), 0.6), '{}'
        from generate_series(0, 49999) i where random() < 0.15;
        insert into audiences (audience_id, name, purpose, condition, created_by, created_at, filled_at)
        select md5(size::text)::uuid, size, 'marketing', 'orders >= 0', 'test', @start, @start
        from unnest(array[120, 500, 5000]) size;
        insert into audience_members (audience_id, customer_id, entered_at)
        select audience_id, 'c' || generate_series(0, name::int - 1), @start from audiences;
        insert into campaigns (
            campaign_id, audience_id, name, send_at, ends_at, control_share, size_check, created_by, created_at)
        select md5('campaign ' || i)::uuid,
               md5(case when i <= 500 then '120' when i <= 970 then '500' else '5000' end)::uuid, i,
               @start + i % 10 * interval '1 day', @start + (i % 10 + 1) * interval '1 day',
               case when i <= 500 then 0.5 else 0.1 end, @check::jsonb, 'test', @start
        from generate_series(1, 1000) i;
        analyze orders, audience_members, campaigns
        """;

    protected override TimeProvider Clock { get; } = new SetClock(Now);

    [Fact]
    public async Task At_most_one_in_twenty_reports_an_effect()
    {
        var check = JsonSerializer.Serialize(SizeChecks.Compute(0, 0.1, 0.15, "request", 0.2));
        await using var database = new NpgsqlConnection(Database);
        await database.ExecuteAsync(Shop, new { start = Now.AddDays(-10), check });
        for (var left = 950; left >= 0; left -= 50)
        {
            await Eventually.BeTrueAsync(async () => await CountAsync("campaigns where is_open") <= left);
        }

        using var client = Service.CreateClient("read");
        var verdicts = (await client.GetFromJsonAsync<JsonNode>("/v1/campaigns?limit=1000"))!["items"]!.AsArray()
            .Select(campaign => (string)campaign!["result"]!["verdict"]!).ToArray();

        output.WriteLine(string.Join(", ", verdicts.CountBy(verdict => verdict)));
        Assert.InRange(verdicts.Count(verdict => verdict is "gain" or "loss" or "mixed"), 1, 50);
        Assert.InRange(verdicts.Count(verdict => verdict == "no_clear_effect"), 850, 1_000);
    }
}
