using Ecom.Recommendation.Experiments;
using Ecom.Recommendation.Responses;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Recommendation.Rollouts;

/// <summary>Stores each visitor's group and whether they clicked, in the table <c>rollout_visitors</c>.</summary>
internal sealed class RolloutVisitorStore(NpgsqlDataSource database, ErasedIds erased)
{
    /// <summary>Adds the visitors of responses, in the connection's transaction.</summary>
    public async Task AddAsync(
        NpgsqlConnection connection, IReadOnlyList<ServedResponse> responses, CancellationToken cancellation)
    {
        const string Sql = """
            insert into rollout_visitors (rollout, unit, is_new_version)
            select distinct * from unnest(@Rollouts, @Units, @Groups)
            order by 1, 2
            on conflict (rollout, unit) do update set is_new_version = excluded.is_new_version
            where rollout_visitors.is_new_version is null
            """;

        var assigned = responses.Where(response => response.Rollout is not null).ToList();
        if (assigned.Count == 0)
        {
            return;
        }

        var erasedIds = await erased.FindAsync(connection, assigned.SelectMany(one => one.Visitors), cancellation);
        assigned.RemoveAll(response => response.Visitors.Any(erasedIds.Contains));
        await connection.ExecuteAsync(
            Sql,
            new
            {
                Rollouts = assigned.Select(response => response.Rollout!.Value.Rollout).ToArray(),
                Units = assigned.Select(response => response.Id.Unit).ToArray(),
                Groups = assigned.Select(response => response.Rollout!.Value.IsNewVersion).ToArray(),
            },
            cancellation);
    }

    /// <summary>Records the clicks on responses of the running rollout, in the connection's transaction.</summary>
    public static Task CreditAsync(
        NpgsqlConnection connection, IEnumerable<Credit> credits, CancellationToken cancellation)
    {
        const string Sql = """
            insert into rollout_visitors (rollout, unit, clicked)
            select distinct number, unit, true
            from rollouts, unnest(@Units, @Times) as click (unit, served_at)
            where ended_at is null and served_at >= date_trunc('milliseconds', started_at)
            order by 1, 2
            on conflict (rollout, unit) do update set clicked = true where not rollout_visitors.clicked
            """;

        var clicks = credits.Where(credit => credit is { Clicks: > 0, Response.Unit: not 0 }).ToArray();
        return clicks.Length == 0
            ? Task.CompletedTask
            : connection.ExecuteAsync(
                Sql,
                new
                {
                    Units = Array.ConvertAll(clicks, click => click.Response.Unit),
                    Times = Array.ConvertAll(clicks, click => click.Response.ServedAt),
                },
                cancellation);
    }

    /// <summary>Updates the totals of the running rollout, and deletes a batch of the visitors of ended ones.</summary>
    /// <remarks>Equal totals are not written, because the change would wake this job again.</remarks>
    public Task CountAsync(CancellationToken cancellation) => database.ExecuteAsync(
        """
        with counted (rollout, seen, clicks, previous_seen, previous_clicks) as (
            select number, totals.* from rollouts, lateral (
                select count(*) filter (where is_new_version), count(*) filter (where is_new_version and v.clicked),
                    count(*) filter (where not is_new_version), count(*) filter (where not is_new_version and v.clicked)
                from rollout_visitors v where rollout = number) totals
            where ended_at is null and state = 'running')
        update rollouts
        set (visitors, clicked, previous_visitors, previous_clicked) = (seen, clicks, previous_seen, previous_clicks)
        from counted
        where number = rollout and ended_at is null and state = 'running'
            and (visitors, clicked, previous_visitors, previous_clicked)
                is distinct from (seen, clicks, previous_seen, previous_clicks);
        delete from rollout_visitors where ctid = any(array(
            select ctid from rollout_visitors
            where rollout < coalesce(
                (select number from rollouts where ended_at is null and state = 'running'), 2147483647)
            order by rollout, unit limit 5000 for update skip locked))
        """,
        null,
        cancellation);

    public Task EraseAsync(IReadOnlyCollection<string> visitors, CancellationToken cancellation) =>
        database.ExecuteAsync(
            "delete from rollout_visitors where unit = any(@Units)",
            new { Units = visitors.Select(RunningExperiment.GetUnit).ToArray() },
            cancellation);
}
