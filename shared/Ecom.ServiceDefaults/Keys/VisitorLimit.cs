using System.Buffers.Binary;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Threading.RateLimiting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Ecom.ServiceDefaults.Keys;

/// <summary>
/// Refuses what one address sends with a public key beyond its number a second, so that one visitor does not use up the
/// key's rate for all others. Addresses are forgotten when they fall silent, and written nowhere.
/// </summary>
internal sealed class VisitorLimit : IDisposable
{
    // Its timer wakes the process ten times a second, and most services never see a public key.
    private readonly Lazy<PartitionedRateLimiter<HttpContext>> _limiter =
        new(() => PartitionedRateLimiter.Create<HttpContext, (string, UInt128)>(LimitOfVisitor));

    /// <summary>Whether the request may go on; one with a key that is not public always may.</summary>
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

    /// <summary>What counts as one visitor: an address; for IPv6 the /64 network of a household.</summary>
    internal static UInt128 VisitorOf(IPAddress? address)
    {
        if (address is null)
        {
            return default;
        }

        var whole = BinaryPrimitives.ReadUInt128BigEndian(address.MapToIPv6().GetAddressBytes());
        return address.AddressFamily == AddressFamily.InterNetwork || address.IsIPv4MappedToIPv6 ? whole : whole >> 64;
    }

    private static RateLimitPartition<(string, UInt128)> LimitOfVisitor(HttpContext context) =>
        RateLimitPartition.GetTokenBucketLimiter(
            (context.User.Identity?.Name ?? "", VisitorOf(context.Connection.RemoteIpAddress)),
            _ => ClientLimit.LimitOf(context.User.FindFirst(ApiKeyHandler.VisitorRateClaim) is { } claim
                ? int.Parse(claim.Value, CultureInfo.InvariantCulture)
                : context.RequestServices.GetRequiredService<IOptions<ApiKeyOptions>>().Value
                    .DefaultVisitorRequestsPerSecond));
}
