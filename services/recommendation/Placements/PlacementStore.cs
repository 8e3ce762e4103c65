using System.Text.Json;
using Ecom.Storage.Audit;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Recommendation.Placements;

/// <summary>Stores placement settings in the table <c>placements</c>.</summary>
internal sealed class PlacementStore(NpgsqlDataSource database, ChangeStore changes, TimeProvider clock)
{
    private const string Kind = "placement";

    public static async Task<StoredPlacement?> FindAsync(
        NpgsqlConnection connection, string name, CancellationToken cancellation) =>
        (await ReadAsync(connection, "where name = @name", new { name }, cancellation)).SingleOrDefault();

    /// <summary>All placements by name.</summary>
    public async Task<IReadOnlyList<StoredPlacement>> ReadAllAsync(CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        return await ReadAsync(connection, "order by name", null, cancellation);
    }

    /// <summary>Adds or changes a placement.</summary>
    /// <param name="name">The placement name.</param>
    /// <param name="settings">The validated settings.</param>
    /// <param name="expected">The version that the change is based on, or null to overwrite any version.</param>
    /// <param name="who">The author of the change.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    /// <returns>The new version, or null on a version conflict.</returns>
    public Task<int?> PutAsync(
        string name, PlacementSettings settings, int? expected, string who, CancellationToken cancellation) =>
        changes.RunAsync(connection => PutAsync(connection, name, settings, expected, who, cancellation), cancellation);

    /// <summary>Adds or changes a placement within <see cref="ChangeStore.RunAsync"/>.</summary>
    public async Task<int?> PutAsync(
        NpgsqlConnection connection,
        string name,
        PlacementSettings settings,
        int? expected,
        string who,
        CancellationToken cancellation)
    {
        const string Newest = """
            select coalesce(max(version), 0) from changes where kind = @Kind and subject = @name
            """;
        const string Upsert = """
            insert into placements (name, version, settings, changed_by, changed_at)
            values (@name, @version, @settings::jsonb, @who, @now)
            on conflict (name) do update
            set version = excluded.version, settings = excluded.settings, changed_by = excluded.changed_by,
                changed_at = excluded.changed_at
            """;

        var before = await FindAsync(connection, name, cancellation);
        var current = before?.Version ?? 0;
        if (expected is { } version && version != current)
        {
            return null;
        }

        // A placement that is deleted and recreated continues its version numbers.
        var newest = await connection.ExecuteScalarAsync<int>(Newest, new { Kind, name }, cancellation);
        var next = Math.Max(current, newest) + 1;
        var body = JsonSerializer.SerializeToElement(settings, JsonSerializerOptions.Web);
        var now = clock.GetUtcNow();
        await connection.ExecuteAsync(
            Upsert, new { name, version = next, settings = body.GetRawText(), who, now }, cancellation);
        await ChangeStore.AddAsync(connection, Changed(name, next, "set", body, who, now), cancellation);
        await connection.AuditAsync($"{Kind}:{name}", before?.Settings, settings, cancellation);
        return next;
    }

    /// <returns>False when there is no such placement.</returns>
    public Task<bool> DeleteAsync(string name, string who, CancellationToken cancellation) =>
        changes.RunAsync(connection => DeleteAsync(connection, name, who, cancellation), cancellation);

    private async Task<bool> DeleteAsync(
        NpgsqlConnection connection, string name, string who, CancellationToken cancellation)
    {
        if (await FindAsync(connection, name, cancellation) is not { } before)
        {
            return false;
        }

        await connection.ExecuteAsync("delete from placements where name = @name", new { name }, cancellation);
        await ChangeStore.AddAsync(
            connection, Changed(name, before.Version + 1, "deleted", null, who, clock.GetUtcNow()), cancellation);
        await connection.AuditAsync($"{Kind}:{name}", before.Settings, null, cancellation);
        return true;
    }

    private static Change Changed(
        string name, int version, string action, JsonElement? body, string who, DateTimeOffset now) => new()
        {
            Kind = Kind,
            Subject = name,
            Version = version,
            Action = action,
            Body = body,
            ChangedBy = who,
            ChangedAt = now,
        };

    private static async Task<List<StoredPlacement>> ReadAsync(
        NpgsqlConnection connection, string where, object? parameters, CancellationToken cancellation)
    {
        var rows = await connection.QueryAsync<(string Name, int Version, string Json, string By, DateTimeOffset At)>(
            $"select name, version, settings::text, changed_by, changed_at from placements {where}",
            parameters,
            cancellation);
        return rows.ConvertAll(row => new StoredPlacement
        {
            Name = row.Name,
            Version = row.Version,

            // A built-in placement that nobody has saved follows the defaults of this release.
            Settings = row is { Version: 1, By: "default" } && DefaultPlacements.All.TryGetValue(row.Name, out var own)
                ? own with { }
                : JsonSerializer.Deserialize<PlacementSettings>(row.Json, JsonSerializerOptions.Web)!,
            ChangedBy = row.By,
            ChangedAt = row.At,
        });
    }
}
