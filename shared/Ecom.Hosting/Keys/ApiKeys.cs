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
    : PollingCache("the key file", TimeSpan.FromSeconds(2), logger)
{
    /// <summary>Name of the authentication scheme that reads keys from requests.</summary>
    public const string Scheme = "ApiKey";

    private readonly Lock _lock = new();
    private IReadOnlyList<StoredKey> _stored = [];
    private volatile IReadOnlyList<StoredKey> _fileKeys = [];
    private volatile IReadOnlyList<ApiKey> _keys = [];
    private volatile string? _badEntries;
    private string? _loadedText;

    /// <summary>
    /// Reports that the file cannot be read or names its invalid entries. Null if there is no problem.
    /// </summary>
    public override string? Failure => base.Failure ?? _badEntries;

    /// <inheritdoc />
    protected override TimeSpan IdleInterval => TimeSpan.Zero;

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
        foreach (var candidate in _keys)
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
    public bool AllowOrigin(string origin) => _keys.Any(key => IsValid(key) && key.Origins?.Allow(origin) is true);

    /// <summary>
    /// Returns whether all of a client's keys are public, in which case anyone may have sent its data.
    /// </summary>
    public bool IsPublic(string client)
    {
        var keys = _keys.Where(key => key.Client == client).ToArray();

        // The name of a revoked key can be given to a key with other scopes.
        keys = keys.Any(IsValid) ? Array.FindAll(keys, IsValid) : keys;
        return keys.Length > 0 && keys.All(key => !key.Principal.HasScope(Hosting.Keys.Scopes.Ingest));
    }

    /// <summary>
    /// Counts the clients that have the scope or admin, to decide whether a second client could approve a change.
    /// </summary>
    public int CountClients(string scope) => _keys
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
        // The content is compared because a symbolic link keeps its timestamp when its target changes.
        // Reading such a small file asynchronously would cost more, since each step wakes another thread.
        var path = options.Value.Path ?? throw new InvalidOperationException("Keys:Path is not set.");
        var text = File.ReadAllText(path);
        if (text != _loadedText)
        {
            Load(JsonSerializer.Deserialize<KeyFile>(text, JsonSerializerOptions.Web)?.Keys
                ?? throw new JsonException($"{path} has no list \"keys\"."));
            _loadedText = text;
        }

        return Task.CompletedTask;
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
        lock (_lock)
        {
            _fileKeys = [.. entries.Select(Read).OfType<StoredKey>()];
            SetStored(_stored);
        }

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
