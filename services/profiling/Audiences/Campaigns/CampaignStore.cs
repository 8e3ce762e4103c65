using System.Data;
using Dapper;
using Ecom.Hosting.Http;
using Ecom.Storage.Audit;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Profiling.Audiences.Campaigns;

/// <summary>Saves, cancels and lists campaigns.</summary>
internal sealed class CampaignStore(NpgsqlDataSource database, TimeProvider clock)
{
    /// <summary>The maximum number of campaigns that are scheduled or running.</summary>
    public const int MaxOpen = 1_000;

    private const string Read = """
        select campaign_id, c.name, audience_id, a.name as audience_name, send_at, ends_at, c.control_share, size_check,
               c.created_by, c.created_at, cancelled_at, c.filled_at, measured_at, is_final, s.status,
               case when members is not null and control is not null and (cancelled_at < send_at) is not true
                    then jsonb_build_object('members', members, 'control', control, 'status', s.status) end as result
        from campaigns c join audiences a using (audience_id), lateral (
            select case when cancelled_at is not null then 'cancelled' when not is_open then 'finished'
                        when send_at <= @now then 'running' else 'scheduled' end as status) s
        """;

    private const string IsUnsent = "(send_at > @now or filled_at is null)";
    private const string Cancel = $"update campaigns set cancelled_at = @now, due_at = @now, is_final = {IsUnsent}";

    static CampaignStore()
    {
        JsonColumn.Map<SizeCheck>();
        SqlMapper.AddTypeHandler(new ResultReader());
    }

    /// <summary>Cancels the unsent campaigns of an audience that is retired in the open transaction.</summary>
    public static Task CancelUnsentAsync(
        NpgsqlConnection connection, Guid audienceId, DateTimeOffset now, CancellationToken cancellation) =>
        connection.ExecuteAsync(
            $"{Cancel} where audience_id = @audienceId and is_open and {IsUnsent}",
            new { audienceId, now },
            cancellation);

    public Task<Campaign?> FindAsync(Guid id, CancellationToken cancellation) =>
        database.QuerySingleOrDefaultAsync<Campaign>(
            $"{Read} where campaign_id = @id", new { id, now = clock.GetUtcNow() }, cancellation);

    /// <summary>Returns the campaigns before a cursor, newest first.</summary>
    public Task<List<Campaign>> ListAsync(Guid? audienceId, Guid before, int count, CancellationToken cancellation) =>
        database.QueryAsync<Campaign>(
            $"""
            {Read} where campaign_id < @before and (audience_id = @audienceId or @audienceId is null)
            order by campaign_id desc limit @count
            """,
            new { audienceId, before, count, now = clock.GetUtcNow() },
            cancellation);

    /// <summary>Returns the sent campaigns that ended in a period, or are running in it.</summary>
    public Task<List<Campaign>> ListSentAsync(TimeRange range, CancellationToken cancellation)
    {
        const string Sql = $"""
            {Read} where members is not null and send_at <= least(@now, cancelled_at) and send_at < @to
                and least(ends_at, cancelled_at) >= @from and (is_open or least(ends_at, cancelled_at) < @to)
            order by send_at desc, campaign_id
            """;

        var (from, to) = range.GetBounds();
        return database.QueryAsync<Campaign>(Sql, new { from, to, now = clock.GetUtcNow() }, cancellation);
    }

    /// <returns>False if the audience has been retired, or too many campaigns are open.</returns>
    public Task<bool> TryAddAsync(Campaign campaign, CancellationToken cancellation) => TryChangeAsync(
        $"""
        insert into campaigns (
            campaign_id, audience_id, name, send_at, ends_at, control_share, size_check, created_by, created_at)
        select @CampaignId, audience_id, @Name, @SendAt, @EndsAt, @ControlShare, @SizeCheck::jsonb, @CreatedBy, @now
        from audiences
        where audience_id = @AudienceId and retired_at is null
          and (select count(*) from campaigns where is_open) < {MaxOpen}
        for share
        """,
        before: null,
        campaign,
        cancellation);

    /// <returns>False if the campaign is no longer scheduled.</returns>
    public Task<bool> TryUpdateAsync(Campaign before, Campaign after, CancellationToken cancellation) => TryChangeAsync(
        """
        update campaigns
        set name = @Name, send_at = @SendAt, ends_at = @EndsAt, size_check = @SizeCheck::jsonb, due_at = filled_at
        where campaign_id = @CampaignId and is_open and send_at > @now
        """,
        before,
        after,
        cancellation);

    /// <returns>False if the campaign has ended.</returns>
    public Task<bool> TryCancelAsync(Campaign campaign, CancellationToken cancellation) => TryChangeAsync(
        $"{Cancel} where campaign_id = @CampaignId and is_open and ends_at > @now",
        campaign,
        campaign with { Status = Campaign.Cancelled },
        cancellation);

    private static object? GetState(Campaign? one) => one is null
        ? null
        : new { one.Name, Audience = one.AudienceName, one.SendAt, one.WindowDays, one.ControlShare, one.Status };

    private async Task<bool> TryChangeAsync(
        string sql, Campaign? before, Campaign after, CancellationToken cancellation)
    {
        var values = new DynamicParameters(after);
        values.AddDynamicParams(new { now = clock.GetUtcNow() });
        await using var connection = await database.OpenTransactionAsync(cancellation);
        if (await connection.ExecuteAsync(sql, values, cancellation) == 0)
        {
            return false;
        }

        await connection.AuditAsync($"campaign:{after.CampaignId}", GetState(before), GetState(after), cancellation);
        await connection.CommitAsync(cancellation);
        return true;
    }

    private sealed record Totals(GroupTotals Members, GroupTotals Control, string Status);

    /// <summary>Only the groups' totals are stored, so the result is computed when it is read.</summary>
    private sealed class ResultReader : SqlMapper.TypeHandler<CampaignResult>
    {
        public override CampaignResult Parse(object value)
        {
            var (members, control, status) = new JsonColumn<Totals>().Parse(value);
            return CampaignResults.Compute(members, control, status);
        }

        public override void SetValue(IDbDataParameter parameter, CampaignResult? value) =>
            throw new NotSupportedException();
    }
}
