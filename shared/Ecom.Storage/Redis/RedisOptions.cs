namespace Ecom.Storage.Redis;

/// <summary>The settings for Redis besides its connection string.</summary>
internal sealed class RedisOptions
{
    public const string Section = "Redis";

    /// <summary>Confirms that a Redis that does not report its policy never evicts keys.</summary>
    public bool AssumeNoEviction { get; set; }
}
