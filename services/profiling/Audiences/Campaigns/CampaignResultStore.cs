using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Profiling.Audiences.Campaigns;

/// <summary>Adds up what the groups of a campaign ordered, and deletes its members once the result is final.</summary>
internal sealed class CampaignResultStore(NpgsqlDataSource database, TimeProvider clock)
{
    /// <summary>Replaces the ids of members with what they have spent. A further condition selects them.</summary>
    public const string Anonymise = $"""
        update campaign_members m
        set customer_id = null, entered_at = null, (spent, net_sales) = (select spent, net from ({Kept}) kept)
        from campaigns c where c.campaign_id = m.campaign_id
        """;

    private const string Kept =
        $"{GroupTotals.Kept} o.placed_at >= c.send_at and o.placed_at < least(c.ends_at, c.cancelled_at)";

    private const string Measure = $"""
        {Anonymise} and c.campaign_id = @id and c.send_at <= @now
            and m.customer_id in (select customer_id from consents where purpose = 'profiling' and not granted);

        with own as materialized (
            select m.is_control, case when c.send_at <= @now then coalesce(m.spent, kept.spent) end as spent,
                case when c.send_at <= @now then coalesce(m.net_sales, kept.net) end as net, kept.orders
            from campaigns c join campaign_members m using (campaign_id) cross join lateral ({Kept}) kept
            where campaign_id = @id and not c.is_final
        ), totals as ({GroupTotals.Sums})
        update campaigns
        set members = coalesce((select sums from totals where not is_control), jsonb_build_object()),
            control = coalesce((select sums from totals where is_control), jsonb_build_object()),
            measured_at = @now, is_final = @now >= least(ends_at, cancelled_at) + @settling,
            due_at = case
                when @now < least(ends_at, cancelled_at) then least(@now + interval '1 hour', ends_at, cancelled_at)
                when @now < least(ends_at, cancelled_at) + interval '1 day' then @now + interval '1 hour'
                else least(@now + interval '1 day', least(ends_at, cancelled_at) + @settling) end
        where campaign_id = @id and not is_final and (measured_at > @now) is not true
        """;

    private const string DeleteMembers = """
        with done as (update campaigns set due_at = null where campaign_id = @id and is_final returning 1)
        delete from campaign_members where campaign_id = @id and exists (select from done)
        """;

    public Task<List<Guid>> ListDueAsync(CancellationToken cancellation) => database.QueryAsync<Guid>(
        "select campaign_id from campaigns where due_at <= @now order by due_at",
        new { now = clock.GetUtcNow() },
        cancellation);

    /// <summary>Updates the stored totals of a campaign whose groups have been drawn.</summary>
    public async Task MeasureAsync(Guid id, CancellationToken cancellation)
    {
        var values = new { id, now = clock.GetUtcNow(), settling = TimeSpan.FromDays(Campaign.SettlingDays) };
        await using var connection = await database.OpenConnectionAsync(cancellation);
        await connection.ExecuteAsync($"{Measure}; {DeleteMembers}", values, cancellation, timeoutSeconds: 0);
    }
}
