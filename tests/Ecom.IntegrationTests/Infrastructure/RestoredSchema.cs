using System.Security.Cryptography;
using Ecom.Cli.Backup;
using Ecom.Cli.Infrastructure;
using Npgsql;

namespace Ecom.IntegrationTests.Infrastructure;

/// <summary>Leaves a service's schema as a restore does.</summary>
internal static class RestoredSchema
{
    public static async Task MarkAsync(
        string connectionString, string schema, DateTimeOffset backupAt, params (string Name, byte[] Content)[] files)
    {
        var owner = new NpgsqlConnectionStringBuilder(connectionString);
        await using var database = await DatabaseSession.OpenAsync(connectionString, owner.Database!, default);
        var marker = new RestoreMarker(database);
        await marker.CreateAsync(
            new SchemaOwner(schema, owner.Username!, ""), backupAt, Convert.ToBase64String(SHA256.HashData("test"u8)));
        foreach (var (name, content) in files)
        {
            await marker.AddFileAsync(schema, name, new MemoryStream(content), default);
        }

        await marker.ReleaseAsync();
    }
}
