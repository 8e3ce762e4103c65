using System.Text.Json;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Console.Demo;

/// <summary>Holds the status of the last demo.</summary>
internal sealed class DemoStore(NpgsqlDataSource database)
{
    public async Task<DemoStatus?> FindAsync(CancellationToken cancellation) =>
        await database.ExecuteScalarAsync<string>("select status from demo_status", null, cancellation) is { } stored
            ? JsonSerializer.Deserialize<DemoStatus>(stored)
            : null;

    /// <summary>Also returns null while PostgreSQL is down, because the status page must still open.</summary>
    public async Task<DemoStatus?> TryFindAsync(CancellationToken cancellation)
    {
        try
        {
            return await FindAsync(cancellation);
        }
        catch (NpgsqlException)
        {
            return null;
        }
    }

    public Task SaveAsync(DemoStatus status, CancellationToken cancellation) => database.ExecuteAsync(
        "insert into demo_status (status) values (@json::jsonb) on conflict (id) do update set status = @json::jsonb",
        new { json = JsonSerializer.Serialize(status) },
        cancellation);
}
