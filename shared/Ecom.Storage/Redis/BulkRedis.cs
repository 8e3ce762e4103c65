using StackExchange.Redis;

namespace Ecom.Storage.Redis;

/// <summary>
/// A second Redis connection for large writes. Redis serves each connection in order and alternates between
/// connections, so on a shared one a checkout would wait behind thousands of rebuild commands.
/// </summary>
public sealed class BulkRedis : IAsyncDisposable
{
    private readonly IConnectionMultiplexer _first;
    private readonly Lazy<Task<ConnectionMultiplexer>> _opening;
    private volatile ConnectionMultiplexer? _second;

    internal BulkRedis(IConnectionMultiplexer first, ConfigurationOptions second)
    {
        _first = first;
        _opening = new(async () => _second = await ConnectionMultiplexer.ConnectAsync(second));
    }

    /// <summary>
    /// Returns the second connection's database, or the main connection's while the second is not connected. The first
    /// call opens it.
    /// </summary>
    public IDatabase GetDatabase() =>
        (_opening.Value.IsCompleted && _second is { IsConnected: true } second ? second : _first).GetDatabase();

    /// <summary>Closes the second connection.</summary>
    public async ValueTask DisposeAsync()
    {
        if (_opening.IsValueCreated)
        {
            // With Sentinel, opening fails while there is no primary.
            await ((Task)_opening.Value).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await (_second?.DisposeAsync() ?? ValueTask.CompletedTask);
        }
    }
}
