using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Storage.Artefacts;

/// <summary>The table that holds the newest promotion of a model.</summary>
/// <param name="Name">The name of the table.</param>
/// <param name="Model">The value of its column <c>model</c>, or null if the table has only one row.</param>
public sealed record ModelTable(string Name, string? Model = null);

/// <summary>Stores which version of a model is promoted, and where its artefact is.</summary>
public sealed class PromotedModelStore(NpgsqlDataSource database)
{
    internal Task PromoteAsync(
        ModelTable table, int version, string path, string sha256, DateTimeOffset at, CancellationToken cancellation)
    {
        var (key, value) = table.Model is null ? ("only_row", "default") : ("model", "@Model");
        var sql = $"""
            insert into {table.Name} ({key}, model_version, artefact_path, artefact_sha256, promoted_at)
            values ({value}, @version, @path, @sha256, @at)
            on conflict ({key}) do update
            set model_version = excluded.model_version, artefact_path = excluded.artefact_path,
                artefact_sha256 = excluded.artefact_sha256, promoted_at = excluded.promoted_at
            where {table.Name}.promoted_at < excluded.promoted_at
            """;

        return database.ExecuteAsync(sql, new { table.Model, version, path, sha256, at }, cancellation);
    }

    /// <returns>No row before the first promotion, and one after it.</returns>
    internal Task<List<(int Version, string Path, string Sha256)>> ReadAsync(
        ModelTable table, CancellationToken cancellation)
    {
        var where = table.Model is null ? "" : "where model = @Model";
        return database.QueryAsync<(int, string, string)>(
            $"select model_version, artefact_path, artefact_sha256 from {table.Name} {where}", table, cancellation);
    }
}
