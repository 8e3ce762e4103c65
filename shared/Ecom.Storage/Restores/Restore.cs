using System.Text;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Storage.Restores;

/// <summary>A restore from which the service is recovering.</summary>
/// <param name="Connection">The connection with the recovery's transaction.</param>
/// <param name="BackupAt">When the backup was taken.</param>
public sealed record Restore(NpgsqlConnection Connection, DateTimeOffset BackupAt)
{
    /// <summary>How long before a backup a message may have been published and still be waiting in RabbitMQ.</summary>
    public static TimeSpan MaxMessageAge { get; } = TimeSpan.FromDays(3);

    /// <summary>Returns a chunk of a file that the restore left for this service, or null after the last one.</summary>
    public Task<byte[]?> ReadChunkAsync(string name, int number, CancellationToken cancellation) =>
        Connection.ExecuteScalarAsync<byte[]>(
            "select content from restore_files where name = @name and number = @number",
            new { name, number },
            cancellation);

    /// <summary>Returns a small file that the restore left for this service, or null if there is none.</summary>
    public Task<byte[]?> ReadFileAsync(string name, CancellationToken cancellation) =>
        Connection.ExecuteScalarAsync<byte[]>(
            "select string_agg(content, ''::bytea order by number) from restore_files where name = @name",
            new { name },
            cancellation);

    /// <summary>
    /// Returns the rows that a table with the comment <c>ecom:keep-on-restore</c> had before the restore, as a JSON
    /// array. It is empty unless the backup replaced the same shop.
    /// </summary>
    public async Task<string> ReadKeptRowsAsync(string table, CancellationToken cancellation) =>
        await ReadFileAsync($"kept/{table}", cancellation) is { } rows ? Encoding.UTF8.GetString(rows) : "[]";
}
