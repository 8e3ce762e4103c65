using System.Text.Json;
using Dapper;
using Ecom.Api.Profiling;
using Ecom.Profiling.Audiences;
using Ecom.Profiling.Audiences.Campaigns;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Profiling;

public sealed class CampaignTotalsTests(Backends backends) : ProfilingFixture(backends)
{
    // Each customer's id is the amount of each of their two orders.
    private const string Shop = """
        set search_path = profiling;
        insert into orders (order_id, customer_id, placed_at, spent, products)
        select 'o' || i, i / 2, @start, i / 2, '{}' from generate_series(2, 1001) i;
        insert into audiences (audience_id, name, purpose, condition, created_by, created_at, filled_at)
        values (@id, 'All', 'marketing', 'orders >= 0', 'test', @start, @start);
        insert into audience_members (audience_id, customer_id, entered_at) select @id, generate_series(1, 500), @start;
        insert into campaigns (
            campaign_id, audience_id, name, send_at, ends_at, control_share, size_check, created_by, created_at)
        values (@id, @id, 'Offer', @start, @start + interval '1 day', 0.2, @check::jsonb, 'test', @start)
        """;

    protected override TimeProvider Clock { get; } = new SetClock(Now);

    [Fact]
    public async Task The_control_group_has_its_share_and_the_interval_follows_from_what_each_customer_spent()
    {
        var id = new Guid("5f0c1d52-7b3e-4a89-9c41-2e6d8a7f3b10");
        var check = JsonSerializer.Serialize(SizeChecks.Compute(0, 0.2, 0.15, "request", 0.2));
        await using var database = new NpgsqlConnection(Database);
        await database.ExecuteAsync(Shop, new { id, start = Now.AddDays(-10), check });
        await Eventually.BeTrueAsync(async () => await CountAsync("campaigns where is_open") == 0);

        using var client = Service.CreateClient("read");
        var result = (await client.GetFromJsonAsync<Campaign>($"/v1/campaigns/{id}"))!.Result!;

        var (members, control) = (await RecountAsync(isControl: false), await RecountAsync(isControl: true));
        Assert.InRange(control.Customers, 75, 125);
        Assert.NotNull(result.Sales);
        Assert.Equal(CampaignResults.Compute(members, control, Campaign.Finished), result);

        async Task<GroupTotals> RecountAsync(bool isControl)
        {
            var spent = (await database.QueryAsync<double>(
                "select 2 * customer_id::float from profiling.campaign_members where is_control = @isControl",
                new { isControl })).ToArray();
            return new GroupTotals(spent.Length, spent.Length, spent.Sum(), spent.Sum(), spent.Sum(amount =>
                amount * amount));
        }
    }
}
