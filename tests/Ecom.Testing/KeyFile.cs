using System.Security.Cryptography;
using System.Text;
using System.Text.Json;

namespace Ecom.Testing;

/// <summary>A file of API keys for a service under test; its path goes into <c>Keys:Path</c>.</summary>
public sealed class KeyFile : IDisposable
{
    private readonly List<object> _keys = [];

    /// <summary>Gets the path of the file.</summary>
    public string Path { get; } = System.IO.Path.GetTempFileName();

    /// <summary>Adds a key whose plain text is the client's name.</summary>
    /// <param name="client">The client's name.</param>
    /// <param name="scopes">The key's scopes.</param>
    /// <param name="origins">The origins that may use the key, or null if it is not for pages.</param>
    /// <param name="visitorRequestsPerSecond">The rate limit per address, or null for the default.</param>
    public KeyFile With(string client, string[] scopes, string[]? origins = null, int? visitorRequestsPerSecond = null)
    {
        var sha256 = Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(client)));
        _keys.Add(new { client, sha256, scopes, origins, visitorRequestsPerSecond });
        File.WriteAllText(Path, JsonSerializer.Serialize(new { keys = _keys }));
        return this;
    }

    /// <summary>Deletes the file.</summary>
    public void Dispose() => File.Delete(Path);
}
