using System.Text.Json;
using Ecom.Hosting.Http;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Profiling.Audiences;

/// <summary>
/// Compares an audience's members with its control group from the time each entered, using the <c>audience_entries</c>
/// table.
/// </summary>
internal sealed class ControlGroupReader(NpgsqlDataSource database)
{
    /// <summary>Lists the audiences that had a control group in a period, newest first and without results.</summary>
    public Task<List<AudienceUplift>> ListAsync(TimeRange range, CancellationToken cancellation)
    {
        const string Sql = """
            select audience_id as id, name, created_at as started_at, retired_at as stopped_at
            from audiences
            where control_share > 0 and created_at < @to and (retired_at is null or retired_at >= @from)
            order by created_at desc, audience_id
            """;

        var (from, to) = range.GetBounds();
        return database.QueryAsync<AudienceUplift>(Sql, new { from, to }, cancellation);
    }

    /// <summary>Lists the audiences that refer to any of these, and so leave out their control groups.</summary>
    public Task<List<Guid>> ListDependentsAsync(Guid[] ids, CancellationToken cancellation) =>
        database.QueryAsync<Guid>(
            "select audience_id from audience_dependencies where depends_on = any(@ids)", new { ids }, cancellation);

    /// <summary>
    /// Returns the results of both groups, net of refunds. Former members are included, because a purchase is what
    /// removes many customers from an audience.
    /// </summary>
    public async Task<(GroupTotals Members, GroupTotals Control)> ReadAsync(
        Guid audienceId, TimeRange range, CancellationToken cancellation)
    {
        const string Sql = $"""
            with own as materialized (
                select m.is_control, kept.* from audience_entries m cross join lateral (
                    {GroupTotals.Kept} o.placed_at >= greatest(m.entered_at, @from) and o.placed_at < @to) kept
                where m.audience_id = @audienceId and m.entered_at < @to)
            {GroupTotals.Sums}
            """;

        var (from, to) = range.GetBounds();
        var found = await database.QueryAsync<(bool IsControl, string Sums)>(
            Sql, new { audienceId, from, to }, cancellation);
        return (Get(isControl: false), Get(isControl: true));

        GroupTotals Get(bool isControl) => JsonSerializer.Deserialize<GroupTotals>(
            found.Find(one => one.IsControl == isControl).Sums ?? "{}", JsonSerializerOptions.Web)!;
    }
}
