using System.Data.Common;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Storage.Settings;

/// <summary>Reads and writes the documents in a service's table <c>shared_settings</c>.</summary>
public static class SettingsStore
{
    private const string Select = "select value from shared_settings where name = @name";

    /// <summary>Returns a document, or null if it is not stored.</summary>
    public static Task<string?> ReadAsync(DbConnection connection, string name, CancellationToken cancellation) =>
        connection.ExecuteScalarAsync<string>(Select, new { name }, cancellation);

    /// <summary>Adds or replaces a document.</summary>
    public static Task WriteAsync(DbConnection connection, string name, string json, CancellationToken cancellation) =>
        connection.ExecuteAsync(
            """
            insert into shared_settings (name, value) values (@name, @json)
            on conflict (name) do update set value = excluded.value
            """,
            new { name, json },
            cancellation);

    /// <summary>Reads a document before the migrations, when the table or the server may still be missing.</summary>
    internal static string? TryRead(NpgsqlDataSource database, string name)
    {
        try
        {
            using var command = database.CreateCommand(Select);
            command.Parameters.AddWithValue(nameof(name), name);
            return (string?)command.ExecuteScalar();
        }
        catch (NpgsqlException)
        {
            return null;
        }
    }
}
