using System.Buffers.Binary;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Threading.RateLimiting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Ecom.Hosting.Keys;

/// <summary>
/// Limits the request rate of each IP address that uses a public key, so that one visitor cannot exhaust the key's
/// limit for everyone. Addresses are dropped when idle and are never stored.
/// </summary>
internal sealed class VisitorRateLimiter : IDisposable
{
    // Created lazily, because its timer wakes the process ten times a second and most services never see a public key.
    private readonly Lazy<PartitionedRateLimiter<HttpContext>> _limiter =
        new(() => PartitionedRateLimiter.Create<HttpContext, (string, UInt128)>(GetPartition));

    /// <summary>Returns whether the request is within the limit. Requests with a non-public key always are.</summary>
    public bool Allows(HttpContext context)
    {
        if (!context.User.HasClaim(Scopes.ClaimType, Scopes.Collect))
        {
            return true;
        }

        using var lease = _limiter.Value.AttemptAcquire(context);
        return lease.IsAcquired;
    }

    public void Dispose()
    {
        if (_limiter.IsValueCreated)
        {
            _limiter.Value.Dispose();
        }
    }

    /// <summary>
    /// Returns the key that identifies a visitor: the IPv4 address, or the /64 network of an IPv6 address.
    /// </summary>
    internal static UInt128 GetVisitorKey(IPAddress? address)
    {
        if (address is null)
        {
            return default;
        }

        var bits = BinaryPrimitives.ReadUInt128BigEndian(address.MapToIPv6().GetAddressBytes());
        return address.AddressFamily == AddressFamily.InterNetwork || address.IsIPv4MappedToIPv6 ? bits : bits >> 64;
    }

    private static RateLimitPartition<(string, UInt128)> GetPartition(HttpContext context) =>
        RateLimitPartition.GetTokenBucketLimiter(
            (context.User.Identity?.Name ?? "", GetVisitorKey(context.Connection.RemoteIpAddress)),
            _ => ClientRateLimiter.CreateOptions(context.User.FindFirst(ApiKeyHandler.VisitorRateClaim) is { } claim
                ? int.Parse(claim.Value, CultureInfo.InvariantCulture)
                : context.RequestServices.GetRequiredService<IOptions<ApiKeyOptions>>().Value
                    .DefaultVisitorRequestsPerSecond));
}
