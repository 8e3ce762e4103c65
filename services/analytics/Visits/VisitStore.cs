using System.Text.Json;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Analytics.Visits;

/// <summary>Joins new parts of visits with the stored ones.</summary>
internal static class VisitStore
{
    /// <summary>The columns of a <see cref="Visit"/>, apart from its id and its browser.</summary>
    public const string Values = """
        started_at, ended_at, day, browsing_step, searched, customer_id, customer_at, channel, campaign,
        channel_at, landing_page, landing_page_at, country, device, recommendation_ids, click_times
        """;

    private const string Columns = $"anonymous_id, {Values}";

    private static readonly JsonSerializerOptions _json =
        new() { PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower };

    /// <summary>Starts, extends and joins visits in the open transaction.</summary>
    public static async Task<List<VisitorChange>> AddAsync(
        NpgsqlConnection connection, List<Visit> parts, CancellationToken cancellation)
    {
        const string Sql = $"""
            insert into visits (visit_id, step, {Columns}) overriding system value
            select visit_id, browsing_step, {Columns}
            from json_populate_recordset(null::visits, @json::json)
            on conflict (visit_id) do update
            set step = greatest(visits.step, excluded.step), ({Columns}) = (select {Columns} from (select excluded.*) e)
            """;

        var stored = await FindAdjacentAsync(connection, parts, cancellation);
        var visits = Visit.Join(stored.Values.Concat(parts.Where(part => !stored.ContainsKey(part.VisitId))));
        await AssignIdsAsync(connection, visits.FindAll(visit => visit.VisitId == 0), cancellation);
        await connection.ExecuteAsync(Sql, new { json = JsonSerializer.Serialize(visits, _json) }, cancellation);
        await DeleteJoinedAsync(connection, visits, cancellation);
        return visits.ConvertAll(visit => new VisitorChange(
            visit.AnonymousId, visit.CustomerId, visit.StartedAt, visit.Searched ? visit.VisitId : null));
    }

    // A visitor's visits do not overlap, so only the last one that started before a part can reach it.
    private static async Task<Dictionary<long, Visit>> FindAdjacentAsync(
        NpgsqlConnection connection, List<Visit> parts, CancellationToken cancellation)
    {
        const string Browser = "select * from visits where anonymous_id = browser";
        const string Customer = "select * from visits where customer_id = customer and anonymous_id is null";
        const string Before = "and started_at < first_at order by started_at desc limit 1";
        const string After = "and started_at >= first_at and started_at < last_at + interval '30 minutes'";
        const string Sql = $"""
            select visit_id, {Columns}
            from unnest(@Browsers, @Customers, @Starts, @Ends) as part (browser, customer, first_at, last_at),
                lateral (
                    ({Browser} {Before}) union all ({Browser} {After})
                    union all ({Customer} {Before}) union all ({Customer} {After})
                ) v
            where ended_at > first_at - interval '30 minutes'
            """;

        var arguments = new
        {
            Browsers = parts.Select(part => part.AnonymousId).ToArray(),
            Customers = parts.Select(part => part.AnonymousId is null ? part.CustomerId : null).ToArray(),
            Starts = parts.Select(part => part.StartedAt).ToArray(),
            Ends = parts.Select(part => part.EndedAt).ToArray(),
        };
        var found = await connection.QueryAsync<Visit>(Sql, arguments, cancellation);
        return found.DistinctBy(visit => visit.VisitId).ToDictionary(visit => visit.VisitId);
    }

    private static async Task AssignIdsAsync(
        NpgsqlConnection connection, List<Visit> visits, CancellationToken cancellation)
    {
        const string Sql = "select nextval('visits_visit_id_seq') from generate_series(1, @Count)";

        var ids = visits.Count == 0 ? [] : await connection.QueryAsync<long>(Sql, new { visits.Count }, cancellation);
        foreach (var (visit, id) in visits.Zip(ids))
        {
            visit.VisitId = id;
        }
    }

    private static async Task DeleteJoinedAsync(
        NpgsqlConnection connection, List<Visit> visits, CancellationToken cancellation)
    {
        const string Sql = """
            update searches set visit_id = (@kept)[array_position(@joined, visit_id)] where visit_id = any(@joined);
            delete from visits where visit_id = any(@joined)
            """;

        long[] joined = [.. visits.SelectMany(visit => visit.JoinedIds)];
        long[] kept = [.. visits.SelectMany(visit => visit.JoinedIds, (visit, _) => visit.VisitId)];
        if (joined.Length > 0)
        {
            await connection.ExecuteAsync(Sql, new { joined, kept }, cancellation);
        }
    }
}
