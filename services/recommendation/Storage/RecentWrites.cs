using Ecom.ServiceDefaults.Messaging;
using Ecom.ServiceDefaults.Storage;
using Npgsql;

namespace Ecom.Recommendation.Storage;

/// <summary>
/// Whose values were written to Redis lately, and positions in between: table <c>recent_writes</c>. A Redis that comes
/// back with a position has all that it was sent before, so only later visitors can be missing.
/// </summary>
internal sealed class RecentWrites
{
    /// <summary>Notes the visitors <c>@Visitors</c>; run it before their values are written.</summary>
    public const string Note = "insert into recent_writes (visitors) values (@Visitors)";

    /// <summary>Takes the visitors <c>@Visitors</c> out.</summary>
    public const string Erase = """
        update recent_writes set visitors = array(select unnest(visitors) except select unnest(@Visitors))
        where visitors && @Visitors
        """;

    private const int MostMessages = 256;

    // From noting visitors until their values reach Redis: several times as long as a write may take.
    private static readonly TimeSpan _underWay = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan _positionsKept = TimeSpan.FromMinutes(2);

    private readonly NpgsqlDataSource _database;
    private readonly MessageGroups<IReadOnlyCollection<string>> _imports;

    public RecentWrites(NpgsqlDataSource database)
    {
        _database = database;
        _imports = new MessageGroups<IReadOnlyCollection<string>>(MostMessages, NoteImportsAsync);
    }

    /// <summary>Notes visitors who are about to wait in Redis for the end of an import.</summary>
    public Task NoteImportedAsync(IReadOnlyCollection<string> visitors, CancellationToken cancellation) =>
        _imports.WriteAsync(visitors, cancellation);

    /// <summary>Adds a position, and deletes old ones with what only they needed.</summary>
    public async Task<long> AddPositionAsync(CancellationToken cancellation)
    {
        const string Sql = """
            with old as (
                delete from recent_writes where at < now() - @Kept and (visitors is null or at < now() - @KeptVisitors))
            insert into recent_writes default values returning at
            """;

        var at = await _database.ExecuteScalarAsync<DateTime>(
            Sql, new { Kept = _positionsKept, KeptVisitors = _positionsKept + _underWay }, cancellation);
        return at.Ticks;
    }

    /// <summary>Whose values a Redis that came back with a position may lack.</summary>
    /// <returns>Null if that is not known any more, or if it may hold a visitor who was erased since.</returns>
    public async Task<IReadOnlyList<RecentWrite>?> ReadSinceAsync(long position, CancellationToken cancellation)
    {
        const string Written = """
            select distinct unnest(visitors) as visitor, imported from recent_writes where at >= @At - @UnderWay
            """;
        const string IsUsable = """
            select exists (select from recent_writes where at = @At and visitors is null)
                and not exists (select from erased_ids where erased_at >= @At - @UnderWay)
            """;

        // In this order: a position that is there afterwards lost none of its rows.
        var since = new { At = new DateTime(position, DateTimeKind.Utc), UnderWay = _underWay };
        var written = await _database.QueryAsync<RecentWrite>(Written, since, cancellation);
        return await _database.ExecuteScalarAsync<bool>(IsUsable, since, cancellation) ? written : null;
    }

    private Task NoteImportsAsync(IReadOnlyList<IReadOnlyCollection<string>> group, CancellationToken cancellation) =>
        _database.ExecuteAsync(
            "insert into recent_writes (visitors, imported) values (@Visitors, true)",
            new { Visitors = group.SelectMany(visitors => visitors).Distinct().ToArray() },
            cancellation);
}

/// <summary>A visitor about whom something was written to Redis.</summary>
/// <param name="Visitor">Who.</param>
/// <param name="Imported">True: that the visitor waits for the end of an import. False: list and state.</param>
internal sealed record RecentWrite(string Visitor, bool Imported);
