using System.Runtime.Intrinsics;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Ecom.Hosting.Jobs;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Ecom.Hosting.Keys;

/// <summary>
/// The keys that this service accepts: those of the key file, which is reloaded when it changes, and those that the
/// console has stored.
/// </summary>
public sealed partial class ApiKeys(IOptions<ApiKeyOptions> options, TimeProvider clock, ILogger<ApiKeys> logger)
    : PollingCache("the key file", _maxAge, logger)
{
    /// <summary>Name of the authentication scheme that reads keys from requests.</summary>
    public const string Scheme = "ApiKey";

    private static readonly TimeSpan _maxAge = TimeSpan.FromSeconds(2);

    private readonly Lock _lock = new();
    private IReadOnlyList<StoredKey> _stored = [];
    private volatile IReadOnlyList<StoredKey> _fileKeys = [];
    private volatile IReadOnlyList<ApiKey> _keys = [];
    private volatile string? _badEntries;
    private string? _loadedText;
    private long _readAt;

    /// <summary>
    /// Reports that the file cannot be read or names its invalid entries. Null if there is no problem.
    /// </summary>
    public override string? Failure => base.Failure ?? _badEntries;

    // An idle process does not poll the file, so the first request after a pause reads it.
    private IReadOnlyList<ApiKey> Keys
    {
        get
        {
            try
            {
                if (clock.GetElapsedTime(Volatile.Read(ref _readAt)) > _maxAge)
                {
                    ReadFile();
                }
            }
            catch (Exception error) when (error is IOException or UnauthorizedAccessException or JsonException)
            {
                // The job reports it, and the last valid keys stay in effect.
                Wake();
            }

            return _keys;
        }
    }

    /// <summary>Finds a key in constant time, regardless of which hash matches.</summary>
    /// <returns>Null if no client has this key.</returns>
    public ApiKey? Find(string key) => FindByHash(SHA256.HashData(Encoding.UTF8.GetBytes(key)));

    /// <summary>
    /// Finds a key by its SHA-256 hash, to check whether a session that started with it may continue.
    /// </summary>
    /// <returns>Null if the key is no longer accepted.</returns>
    public ApiKey? FindByHash(ReadOnlySpan<byte> hash)
    {
        ApiKey? found = null;
        foreach (var candidate in Keys)
        {
            if (AreEqual(candidate.Hash, hash) && IsValid(candidate))
            {
                found = candidate;
            }
        }

        return found;

        // A comparison in constant time. FixedTimeEquals is never optimised, and this runs for each key and request.
        static bool AreEqual(ReadOnlySpan<byte> one, ReadOnlySpan<byte> other) =>
            one.Length == SHA256.HashSizeInBytes && other.Length == SHA256.HashSizeInBytes
            && ((Vector128.Create(one) ^ Vector128.Create(other))
                | (Vector128.Create(one[16..]) ^ Vector128.Create(other[16..]))) == Vector128<byte>.Zero;
    }

    /// <summary>
    /// Returns whether any key allows the origin. The specific key is checked when the request presents it.
    /// </summary>
    public bool AllowOrigin(string origin) => Keys.Any(key => IsValid(key) && key.Origins?.Allow(origin) is true);

    /// <summary>
    /// Returns whether all of a client's keys are public, in which case anyone may have sent its data.
    /// </summary>
    public bool IsPublic(string client)
    {
        var keys = Keys.Where(key => key.Client == client).ToArray();

        // The name of a revoked key can be given to a key with other scopes.
        keys = keys.Any(IsValid) ? Array.FindAll(keys, IsValid) : keys;
        return keys.Length > 0 && keys.All(key => !key.Principal.HasScope(Hosting.Keys.Scopes.Ingest));
    }

    /// <summary>
    /// Counts the clients that have the scope or admin, to decide whether a second client could approve a change.
    /// </summary>
    public int CountClients(string scope) => Keys
        .Where(IsValid)
        .Where(key => key.Scopes.Contains(scope) || key.Scopes.Contains(Hosting.Keys.Scopes.Admin))
        .Select(key => key.Client)
        .Distinct(StringComparer.Ordinal)
        .Count();

    /// <summary>Replaces the stored keys.</summary>
    public void SetStored(IReadOnlyList<StoredKey> stored)
    {
        lock (_lock)
        {
            _keys = [.. Merge(stored).Select(key => key.ToApiKey())];
            _stored = stored;
        }
    }

    /// <summary>Combines stored keys with those of the file. If both have a key, the stored values apply.</summary>
    public IReadOnlyList<StoredKey> Merge(IReadOnlyList<StoredKey> stored)
    {
        var file = _fileKeys;
        var inFile = file.Select(key => key.Sha256).ToHashSet();
        var inStore = stored.Select(key => key.Sha256).ToHashSet();
        return
        [
            .. file.Where(key => !inStore.Contains(key.Sha256)),
            .. stored.Where(key => !key.FromFile || inFile.Contains(key.Sha256)),
        ];
    }

    /// <inheritdoc />
    protected override Task RefreshAsync(CancellationToken cancellation)
    {
        ReadFile();
        return Task.CompletedTask;
    }

    private void ReadFile()
    {
        var path = options.Value.Path ?? throw new IOException("Keys:Path is not set.");
        lock (_lock)
        {
            try
            {
                // The content is compared because a symbolic link keeps its timestamp when its target changes.
                if (File.ReadAllText(path) is var text && text != _loadedText)
                {
                    Load(JsonSerializer.Deserialize<KeyFile>(text, JsonSerializerOptions.Web)?.Keys
                        ?? throw new JsonException($"{path} has no list \"keys\"."));
                    _loadedText = text;
                }
            }
            finally
            {
                Volatile.Write(ref _readAt, clock.GetTimestamp());
            }
        }
    }

    private static string DescribeEntry(JsonElement entry, int index) =>
        entry.ValueKind == JsonValueKind.Object
        && entry.TryGetProperty("client", out var client) && client.ValueKind == JsonValueKind.String
            ? $"entry {index + 1} ({client})"
            : $"entry {index + 1}";

    private bool IsValid(ApiKey key) => key.ExpiresAt is not { } end || clock.GetUtcNow() < end;

    private void Load(IReadOnlyList<JsonElement> entries)
    {
        var bad = new List<string>();
        _fileKeys = [.. entries.Select(Read).OfType<StoredKey>()];
        SetStored(_stored);
        _badEntries = bad.Count == 0 ? null : $"The key file has mistakes in {string.Join(", ", bad.Distinct())}.";
        LogLoaded(_fileKeys.Count);

        StoredKey? Read(JsonElement entry, int index) => KeyEntry.Read(entry, mistake =>
        {
            var name = DescribeEntry(entry, index);
            bad.Add(name);
            LogBadEntry(name, mistake);
        });
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "{Count} API keys loaded")]
    private partial void LogLoaded(int count);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Key file, {Entry}: {Mistake}")]
    private partial void LogBadEntry(string entry, string mistake);

    private sealed record KeyFile(IReadOnlyList<JsonElement>? Keys);
}
