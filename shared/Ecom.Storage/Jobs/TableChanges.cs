using Ecom.Hosting.Jobs;

namespace Ecom.Storage.Jobs;

/// <summary>Compares the versions of the watched tables with the previous ones, and wakes the jobs.</summary>
internal sealed class TableChanges(JobWaker jobs)
{
    /// <summary>Selects a name and a version for each table. The parameter is this replica's name.</summary>
    /// <remarks>
    /// Two tables have no triggers, because they are written all the time. The outbox counts as changed while it has
    /// rows. The leases count as changed when another replica has taken or lost one.
    /// </remarks>
    public const string Versions = """
        select table_name, sum(extract(epoch from changed_at))::text from table_changes group by table_name
        union all
        select 'outbox', now()::text where (select max(position) from outbox) is not null
        union all
        select 'leases', coalesce(string_agg(name, ',' order by name), '')
        from leases where owner <> @Instance and expires_at >= now()
        """;

    private HashSet<(string Table, string Version)> _known = [];

    /// <summary>Whether another replica holds a lease.</summary>
    public bool HasOtherReplicas => _known.Any(one => one is ("leases", not ""));

    /// <returns>Whether a table has changed.</returns>
    public bool Apply(IEnumerable<(string Table, string Version)> versions)
    {
        var differing = _known;
        _known = [.. versions];
        differing.SymmetricExceptWith(_known);
        var tables = differing.Select(one => one.Table).ToHashSet();
        if (tables.Contains("leases"))
        {
            jobs.WakeAll();
        }
        else if (tables.Count > 0)
        {
            jobs.Wake(tables);
        }

        return tables.Count > 0;
    }

    /// <summary>Lets every job find out for itself, while the versions cannot be read and once afterwards.</summary>
    public void Reset()
    {
        _known = [];
        jobs.WakeAll();
    }
}
