using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Profiling.Audiences.Campaigns;

/// <summary>Maintains the members and the control group of each campaign.</summary>
/// <remarks>
/// They are copied from the audience when the campaign is created, and follow it until the send date. Nothing has to
/// run at that time, so an outage cannot lose the members who left the audience by ordering.
/// </remarks>
internal sealed class CampaignMemberStore(NpgsqlDataSource database, TimeProvider clock)
{
    /// <summary>Repeats audience moves in unsent campaigns, with the parameters of the statement before it.</summary>
    public const string Follow = $"""
        insert into campaign_members (campaign_id, customer_id, entered_at, is_control)
        select c.campaign_id, m.customer_id, @now, {IsControl}
        from unnest(@Audiences, @Customers, @Enters, @Controls) as m (audience_id, customer_id, enters, is_control)
        join campaigns c using (audience_id)
        where enters and not m.is_control and c.is_open and c.send_at > @now and c.filled_at is not null
        on conflict do nothing;
        delete from campaign_members where ctid = any(array(
            select (select ctid from campaign_members where campaign_id = c.campaign_id and customer_id = m.customer_id)
            from unnest(@Audiences, @Customers, @Enters) as m (audience_id, customer_id, enters)
            join campaigns c using (audience_id)
            where not enters and c.is_open and c.send_at > @now))
        """;

    // A hash keeps a customer who leaves and returns in the same group. Each campaign has its own seed.
    private const string IsControl = """
        (hashtextextended(m.customer_id, uuid_hash_extended(c.campaign_id, 0)) & 1048575) < c.control_share * 1048576
        """;

    private const string LeaveUnsent = """
        delete from campaign_members m using campaigns c
        where m.customer_id = @customerId and c.campaign_id = m.campaign_id and c.send_at > @now
        """;

    /// <summary>Leaves out the entries of customers whom a campaign holds out of that audience.</summary>
    public static async Task<IEnumerable<AudienceMove>> ExceptHeldOutAsync(
        NpgsqlConnection connection, IReadOnlyCollection<AudienceMove> moves, CancellationToken cancellation)
    {
        const string Sql = """
            select audience_id, customer_id from campaign_members join holdouts using (campaign_id)
            where customer_id = any(@ids) and is_control
            """;

        var ids = moves.Where(move => move is { Enters: true, Audience.FilledAt: not null })
            .Select(move => move.CustomerId).ToArray();
        if (ids.Length == 0)
        {
            return moves;
        }

        var held = (await connection.QueryAsync<(Guid, string)>(Sql, new { ids }, cancellation)).ToHashSet();
        return moves.Where(move => !move.Enters || !held.Contains((move.Audience.AudienceId, move.CustomerId)));
    }

    /// <summary>Draws the groups of one new campaign. The profile job calls it, so no member moves meanwhile.</summary>
    /// <returns>Whether more may be waiting.</returns>
    public async Task<bool> FillNextAsync(CancellationToken cancellation)
    {
        // The row locks make an erasure or a merge wait until it can see the copy.
        const string Sql = $"""
            with c as (
                update campaigns set filled_at = @now, due_at = @now
                where is_open and filled_at is null and campaign_id = any(array(
                    select campaign_id from campaigns join lists on list_id = audience_id
                    where is_open and filled_at is null and is_ready order by send_at limit 1))
                returning campaign_id, audience_id, control_share
            )
            insert into campaign_members (campaign_id, customer_id, entered_at, is_control)
            select c.campaign_id, m.customer_id, m.entered_at, {IsControl}
            from c join audience_members m using (audience_id) where not m.is_control
            for key share of m
            """;

        await using var connection = await database.OpenConnectionAsync(cancellation);
        var added = await connection.ExecuteAsync(
            Sql, new { now = clock.GetUtcNow() }, cancellation, timeoutSeconds: 0);
        if (added > 10_000)
        {
            // Otherwise the planner expects an empty campaign, and sorts all of it for each page of an export.
            await connection.ExecuteAsync("analyze campaign_members", null, cancellation, timeoutSeconds: 0);
        }

        return added > 0;
    }

    /// <summary>Removes a customer's id but keeps their part in results. It needs their orders.</summary>
    public Task AnonymiseAsync(NpgsqlConnection connection, string customerId, CancellationToken cancellation) =>
        connection.ExecuteAsync(
            $"{LeaveUnsent}; {CampaignResultStore.Anonymise} and m.customer_id = @customerId",
            new { customerId, now = clock.GetUtcNow() },
            cancellation);

    /// <summary>
    /// Moves a merged customer's places to the remaining id. If that has one already, its group counts, because
    /// preferring either group would give it more of the customers with two histories.
    /// </summary>
    public static Task MergeAsync(
        NpgsqlConnection connection, string customerId, DateTimeOffset now, CancellationToken cancellation)
    {
        const string Sql = $"""
            {LeaveUnsent};
            with moved as (
                delete from campaign_members m using merged_customers target
                where m.customer_id = @customerId and target.merged_id = @customerId
                returning m.campaign_id, target.customer_id, m.entered_at, m.is_control
            )
            insert into campaign_members (campaign_id, customer_id, entered_at, is_control)
            select campaign_id, customer_id, entered_at, is_control from moved on conflict do nothing
            """;

        return connection.ExecuteAsync(Sql, new { customerId, now }, cancellation);
    }
}
