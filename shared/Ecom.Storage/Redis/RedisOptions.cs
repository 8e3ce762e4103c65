namespace Ecom.Storage.Redis;

/// <summary>The settings for Redis besides its connection string.</summary>
internal sealed class RedisOptions
{
    public const string Section = "Redis";

    /// <summary>Whether a server that does not report its policy is known never to evict keys.</summary>
    public bool AssumeNoEviction { get; set; }
}
