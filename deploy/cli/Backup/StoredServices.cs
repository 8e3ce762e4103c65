using Ecom.Cli.Services;
using Npgsql;

namespace Ecom.Cli.Backup;

/// <summary>Finds the services that have tables in a database. That of an older release lacks the newer ones.</summary>
internal static class StoredServices
{
    public static async Task<IReadOnlyList<ServiceDefinition>> ListAsync(
        NpgsqlConnection connection, CancellationToken cancellation)
    {
        await using var command = new NpgsqlCommand(
            "select array(select schemaname::text from pg_tables where tablename = 'outbox')", connection);
        var schemas = (string[])(await command.ExecuteScalarAsync(cancellation))!;
        return [.. ServiceDefinition.All.Where(service => schemas.Contains(service.Schema))];
    }
}
