using StackExchange.Redis;

namespace Ecom.ServiceDefaults.Storage;

/// <summary>
/// A second connection to Redis, for large writes. Redis answers each connection in order and takes turns between
/// them: on a shared one, a checkout would wait for thousands of a rebuild's commands.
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

    /// <summary>The second connection, which the first call opens; the service's own while it is not up.</summary>
    public IDatabase GetDatabase() =>
        (_opening.Value.IsCompleted && _second is { IsConnected: true } second ? second : _first).GetDatabase();

    /// <summary>Closes the second connection.</summary>
    public async ValueTask DisposeAsync()
    {
        if (_opening.IsValueCreated)
        {
            await (await _opening.Value).DisposeAsync();
        }
    }
}
