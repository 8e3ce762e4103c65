using System.Net;
using Ecom.Shops.Privacy;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Options;

namespace Ecom.Hosting.Http;

/// <summary>Names the private addresses that keep forwarding requests without being trusted.</summary>
/// <remarks>Public addresses are left out, because any visitor can send the header.</remarks>
internal sealed class UntrustedProxyCheck(IOptions<ProxyOptions> options, TimeProvider clock) : IHealthCheck
{
    private const int MinRequests = 10;
    private const int MaxSenders = 20;

    private static readonly TimeSpan _maxPause = TimeSpan.FromHours(1);

    private readonly IPNetwork[] _trusted = options.Value.GetTrustedNetworks();
    private readonly Dictionary<string, (long Requests, DateTimeOffset LastAt)> _senders = [];
    private readonly Lock _lock = new();

    /// <summary>Counts a request whose sender named another client, which was not accepted.</summary>
    public void Count(IPAddress sender)
    {
        var address = sender.IsIPv4MappedToIPv6 ? sender.MapToIPv4() : sender;
        var name = address.ToString();
        var isPrivate = IPAddress.IsLoopback(address) || PersonalData.IsPrivateAddress(name);
        if (!isPrivate || Array.Exists(_trusted, network => network.Contains(address)))
        {
            return;
        }

        lock (_lock)
        {
            if (_senders.TryGetValue(name, out var seen) || _senders.Count < MaxSenders)
            {
                _senders[name] = (seen.Requests + 1, clock.GetUtcNow());
            }
        }
    }

    public Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context, CancellationToken cancellationToken = default) =>
        Task.FromResult(FindProxies() is [_, ..] proxies
            ? HealthCheckResult.Degraded(
                $"X-Forwarded-For from {string.Join(", ", proxies)} is ignored, so the visitors behind that proxy "
                + "share one rate limit. If it is yours, add it to Proxy:Trusted.")
            : HealthCheckResult.Healthy());

    private string[] FindProxies()
    {
        lock (_lock)
        {
            foreach (var silent in _senders.Where(sender => clock.GetUtcNow() - sender.Value.LastAt > _maxPause))
            {
                _senders.Remove(silent.Key);
            }

            return [.. _senders.Where(sender => sender.Value.Requests >= MinRequests).Select(sender => sender.Key)];
        }
    }
}
