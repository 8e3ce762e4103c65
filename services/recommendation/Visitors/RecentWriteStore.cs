using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Recommendation.Visitors;

/// <summary>
/// Logs the visitors whose values were recently written to Redis, interleaved with checkpoint positions, in the table
/// <c>recent_writes</c>. A Redis that restarts with a position has everything sent before it, so only later visitors
/// can be missing.
/// </summary>
internal sealed class RecentWriteStore(NpgsqlDataSource database)
{
    /// <summary>Records the visitors <c>@Visitors</c>. Run it before their values are written.</summary>
    public const string Record = "insert into recent_writes (visitors) values (@Visitors)";

    /// <summary>Removes the visitors <c>@Visitors</c>.</summary>
    public const string Erase = """
        update recent_writes set visitors = array(select unnest(visitors) except select unnest(@Visitors))
        where visitors && @Visitors
        """;

    // A generous upper bound on the time between recording visitors and their values reaching Redis.
    private static readonly TimeSpan _inFlight = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan _positionRetention = TimeSpan.FromMinutes(2);

    /// <summary>Records visitors who are about to be queued in Redis until an import ends.</summary>
    public Task RecordImportedAsync(string[] visitors, CancellationToken cancellation) =>
        database.ExecuteAsync(
            "insert into recent_writes (visitors, imported) values (@visitors, true)", new { visitors }, cancellation);

    /// <summary>Adds a position, and deletes old positions and the rows that only they needed.</summary>
    public async Task<long> AddPositionAsync(CancellationToken cancellation)
    {
        const string Sql = """
            with old as (
                delete from recent_writes
                where at < now() - @Retention and (visitors is null or at < now() - @VisitorRetention))
            insert into recent_writes default values returning at
            """;

        var at = await database.ExecuteScalarAsync<DateTime>(
            Sql,
            new { Retention = _positionRetention, VisitorRetention = _positionRetention + _inFlight },
            cancellation);
        return at.Ticks;
    }

    /// <summary>
    /// Returns the visitors whose values may be missing from a Redis that restarted at the given position.
    /// </summary>
    /// <returns>
    /// Null if the position has expired, or if Redis may contain a visitor who has since been erased.
    /// </returns>
    public async Task<IReadOnlyList<RecentWrite>?> ReadSinceAsync(long position, CancellationToken cancellation)
    {
        const string Written = """
            select distinct unnest(visitors) as visitor, imported from recent_writes where at >= @At - @InFlight
            """;
        const string IsUsable = """
            select exists (select from recent_writes where at = @At and visitors is null)
                and not exists (select from erased_ids where erased_at >= @At - @InFlight)
            """;

        // The order matters: if the position still exists after the read, none of its rows had been deleted.
        var since = new { At = new DateTime(position, DateTimeKind.Utc), InFlight = _inFlight };
        var written = await database.QueryAsync<RecentWrite>(Written, since, cancellation);
        return await database.ExecuteScalarAsync<bool>(IsUsable, since, cancellation) ? written : null;
    }
}

/// <summary>A visitor for whom something was written to Redis.</summary>
/// <param name="Visitor">The visitor's key.</param>
/// <param name="Imported">
/// True if the visitor was queued until an import ends, and false if their list and state were written.
/// </param>
internal sealed record RecentWrite(string Visitor, bool Imported);
