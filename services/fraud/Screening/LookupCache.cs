using System.Net;
using System.Text.Json;
using Ecom.Hosting.Jobs;
using Ecom.Shops.Lookups;
using Ecom.Storage.Postgres;
using Ecom.Storage.Settings;
using Npgsql;

namespace Ecom.Fraud.Screening;

/// <summary>
/// Loads the look-up files that ingestion announces. It stores copies, so that any replica can start without ingestion.
/// </summary>
internal sealed class LookupCache(
    PaymentLookups lookups, NpgsqlDataSource database, IHttpClientFactory clients, ILogger<LookupCache> logger)
    : PollingCache("the look-up files", TimeSpan.FromSeconds(2), logger)
{
    public const string Owner = "Ingestion";

    private volatile Dictionary<string, string>? _announced;
    private Dictionary<string, string>? _applied;

    public override IReadOnlyList<string> Tables => ["shared_settings"];

    /// <summary>The document with the current version of each file.</summary>
    public static SharedSettings Versions { get; } = SharedSettings.Lookups with
    {
        Apply = (services, json) => services.GetRequiredService<LookupCache>()._announced =
            JsonSerializer.Deserialize<Dictionary<string, string>>(json),
    };

    protected override async Task RefreshAsync(CancellationToken cancellation)
    {
        if (_announced is not { } announced)
        {
            return;
        }

        // At the start, an older copy is better than none while ingestion is unavailable.
        if (_applied is null)
        {
            var copies = await database.QueryAsync<(string, string)>(
                "select name, version from lookup_copies", null, cancellation);
            _applied = copies.ToDictionary();
            await lookups.UpdateAsync(_applied, (name, version) => ReadCopyAsync(name, version, cancellation));
        }

        await lookups.UpdateAsync(announced, async (name, version) =>
            await ReadCopyAsync(name, version, cancellation) ?? await DownloadAsync(name, version, cancellation));
        foreach (var name in _applied.Keys.Except(announced.Keys))
        {
            await database.ExecuteAsync("delete from lookup_copies where name = @name", new { name }, cancellation);
        }

        _applied = announced;
    }

    private Task<byte[]?> ReadCopyAsync(string name, string version, CancellationToken cancellation) =>
        database.ExecuteScalarAsync<byte[]>(
            "select content from lookup_copies where name = @name and encode(sha256(content), 'hex') = @version",
            new { name, version },
            cancellation);

    private async Task<byte[]?> DownloadAsync(string name, string version, CancellationToken cancellation)
    {
        const string Sql = """
            insert into lookup_copies (name, version, content)
            select @name, @version, @content where encode(sha256(@content), 'hex') = @version
            on conflict (name) do update set version = excluded.version, content = excluded.content
            """;

        try
        {
            var content = await clients.CreateClient(Owner)
                .GetByteArrayAsync($"v1/shared-settings/lookups/{name}/{version}", cancellation);
            await database.ExecuteAsync(Sql, new { name, version, content }, cancellation);
            return content;
        }
        catch (HttpRequestException error) when (error.StatusCode == HttpStatusCode.NotFound)
        {
            return null;
        }
    }
}
