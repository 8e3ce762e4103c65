using System.Net;
using System.Threading.RateLimiting;
using Microsoft.Extensions.Options;

namespace Ecom.Console.Sessions;

/// <summary>Limits sign-in attempts per IP address per minute, to slow down guessing.</summary>
internal sealed class LoginLimit(IOptions<ConsoleOptions> options) : IDisposable
{
    private readonly PartitionedRateLimiter<IPAddress> _limiter = PartitionedRateLimiter.Create<IPAddress, IPAddress>(
        address => RateLimitPartition.GetFixedWindowLimiter(address, _ => new FixedWindowRateLimiterOptions
        {
            PermitLimit = options.Value.LoginsPerMinute,
            Window = TimeSpan.FromMinutes(1),
        }));

    /// <summary>Returns false if the address has reached its limit for this minute.</summary>
    public bool TryAcquire(IPAddress? address)
    {
        using var lease = _limiter.AttemptAcquire(address ?? IPAddress.None);
        return lease.IsAcquired;
    }

    public void Dispose() => _limiter.Dispose();
}
