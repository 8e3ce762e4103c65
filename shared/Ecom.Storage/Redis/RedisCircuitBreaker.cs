using Microsoft.Extensions.Hosting;
using StackExchange.Redis;

namespace Ecom.Storage.Redis;

/// <summary>Lets callers fail at once while Redis is down or hangs, instead of each waiting for a timeout.</summary>
/// <remarks>Polly's breaker probes with a caller's request, which would make a payment wait in each pause.</remarks>
public sealed class RedisCircuitBreaker(
    IConnectionMultiplexer redis, RedisEpoch epochs, IHostApplicationLifetime lifetime)
{
    private static readonly TimeSpan _probeInterval = TimeSpan.FromMilliseconds(100);

    private readonly Lock _opening = new();
    private volatile Task _recovery = Task.CompletedTask;

    // Incomplete while the circuit is open.
    private Task Recovery =>
        Array.Exists(redis.GetServers(), server => server.IsConnected && !server.IsReplica) ? _recovery : Open();

    /// <exception cref="RedisException">Redis is known to be unavailable.</exception>
    public void ThrowIfOpen()
    {
        if (!Recovery.IsCompleted)
        {
            throw new RedisException("Redis is unavailable.");
        }
    }

    /// <summary>Waits until the circuit is closed, or for the connection's timeout.</summary>
    public async Task WaitAsync(CancellationToken cancellation) =>
        await Recovery.WaitAsync(TimeSpan.FromMilliseconds(redis.TimeoutMilliseconds), cancellation)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    /// <summary>Runs an operation unless the circuit is open. A timeout or a lost connection opens it.</summary>
    /// <returns>False if it did not succeed in time. It may still take effect later.</returns>
    public async Task<bool> TryRunAsync(Func<Task> operation, TimeSpan timeout)
    {
        if (!Recovery.IsCompleted)
        {
            return false;
        }

        try
        {
            await operation().WaitAsync(timeout);
            return true;
        }
        catch (Exception error) when (error is RedisException or RedisCommandException or TimeoutException)
        {
            if (error is not RedisServerException)
            {
                _ = Open();
            }

            return false;
        }
    }

    private Task Open()
    {
        lock (_opening)
        {
            return _recovery.IsCompleted ? _recovery = ProbeAsync() : _recovery;
        }
    }

    private async Task ProbeAsync()
    {
        while (await epochs.TryReadAsync() is null)
        {
            await Task.Delay(_probeInterval, lifetime.ApplicationStopped);
        }
    }
}
