using System.Collections.Concurrent;
using System.Globalization;
using System.Text.Json;
using RabbitMQ.Client;

namespace Ecom.Testing.Infrastructure;

/// <summary>
/// A pooled virtual host that successive tests reuse for the same service. It has no messages and only the service's
/// queues, which take the broker longer to create than most tests' messages take to deliver.
/// </summary>
public sealed class PooledVirtualHost : IDisposable
{
    private const string Prefix = "lent-";
    private static readonly ConcurrentDictionary<string, ConcurrentQueue<Uri>> _free = [];
    private static int _created;
    private ConcurrentQueue<Uri>? _pool;

    private PooledVirtualHost(Uri address, ConcurrentQueue<Uri> pool) => (Address, _pool) = (address, pool);

    /// <summary><c>amqp://user:password@host:port/vhost</c></summary>
    public Uri Address { get; }

    /// <summary>Returns the virtual host to the pool. Everything that used it must have stopped.</summary>
    public void Dispose() => Interlocked.Exchange(ref _pool, null)?.Enqueue(Address);

    internal static async Task<PooledVirtualHost> TakeAsync(
        string service, HttpClient management, Func<string, Task<Uri>> create)
    {
        var pool = _free.GetOrAdd(service, _ => []);
        if (pool.TryDequeue(out var address))
        {
            await EmptyAsync(address, service, management);
            return new PooledVirtualHost(address, pool);
        }

        var number = Interlocked.Increment(ref _created);
        if (number == 1)
        {
            await RemoveLeftOverAsync(management);
        }

        return new PooledVirtualHost(await create($"{Prefix}{Environment.ProcessId}-{Guid.NewGuid():n}"), pool);
    }

    // Delay queues first: their messages move on to the others.
    private static async Task EmptyAsync(Uri address, string service, HttpClient management)
    {
        var queues = await NamesAsync(management, $"api/queues{address.AbsolutePath}");
        await using var connection = await new ConnectionFactory { Uri = address }.CreateConnectionAsync();
        await using var channel = await connection.CreateChannelAsync();
        foreach (var queue in queues.OrderByDescending(name => name.Contains("_retry_", StringComparison.Ordinal)))
        {
            if (!queue.StartsWith(service, StringComparison.Ordinal))
            {
                await channel.QueueDeleteAsync(queue, ifUnused: false, ifEmpty: false);
            }
            else if (await channel.QueueDeclarePassiveAsync(queue) is { ConsumerCount: > 0 })
            {
                throw new InvalidOperationException($"An earlier test left a consumer of {queue} running.");
            }
            else
            {
                await channel.QueuePurgeAsync(queue);
            }
        }
    }

    // Removes the virtual hosts of earlier runs, because the last test of a run cannot know that it is the last.
    private static async Task RemoveLeftOverAsync(HttpClient management)
    {
        foreach (var name in await NamesAsync(management, "api/vhosts"))
        {
            if (name.StartsWith(Prefix, StringComparison.Ordinal)
                && !Directory.Exists($"/proc/{int.Parse(name.Split('-')[1], CultureInfo.InvariantCulture)}"))
            {
                using var deleted = await management.DeleteAsync($"api/vhosts/{name}");
            }
        }
    }

    private static async Task<string[]> NamesAsync(HttpClient management, string path) =>
    [
        .. (await management.GetFromJsonAsync<JsonElement>($"{path}?columns=name")).EnumerateArray()
            .Select(item => item.GetProperty("name").GetString()!),
    ];
}
