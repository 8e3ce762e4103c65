using System.Net;
using System.Runtime.CompilerServices;
using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.Options;

namespace Ecom.Console.Sessions;

/// <summary>Limits sign-in attempts per IP address per minute, to slow down guessing.</summary>
/// <remarks>A PartitionedRateLimiter would wake the process ten times a second.</remarks>
internal sealed class LoginLimit(IMemoryCache counts, IOptions<ConsoleOptions> options)
{
    private static readonly TimeSpan _window = TimeSpan.FromMinutes(1);

    private readonly Lock _lock = new();

    /// <summary>Returns false if the address has reached its limit for this minute.</summary>
    public bool TryAcquire(IPAddress? address)
    {
        lock (_lock)
        {
            var attempts = counts.GetOrCreate(
                (this, address), _ => new StrongBox<long>(), new() { AbsoluteExpirationRelativeToNow = _window })!;
            return ++attempts.Value <= options.Value.LoginsPerMinute;
        }
    }
}
