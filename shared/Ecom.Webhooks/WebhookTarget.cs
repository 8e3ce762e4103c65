using System.Net;
using System.Net.Sockets;

namespace Ecom.Webhooks;

/// <summary>
/// Restricts webhook targets, so that a subscriber cannot use this service to reach internal addresses (server-side
/// request forgery).
/// </summary>
/// <remarks>
/// The handler of Microsoft.Security.AntiSSRF cannot switch off proxies and spans, whose URLs would hold secrets, and
/// cannot check an address without calling it.
/// </remarks>
public static class WebhookTarget
{
    private const int MaxUrlLength = 2_000;

    // Non-public IPv4 and IPv6 ranges. Mapped and translated addresses can hide other addresses.
    private static readonly IPNetwork[] _private =
    [
        IPNetwork.Parse("10.0.0.0/8"), IPNetwork.Parse("172.16.0.0/12"), IPNetwork.Parse("192.168.0.0/16"),
        IPNetwork.Parse("fc00::/7"),
    ];

    private static readonly IPNetwork[] _special =
    [
        IPNetwork.Parse("0.0.0.0/8"), IPNetwork.Parse("100.64.0.0/10"), IPNetwork.Parse("169.254.0.0/16"),
        IPNetwork.Parse("192.0.0.0/24"), IPNetwork.Parse("198.18.0.0/15"), IPNetwork.Parse("224.0.0.0/3"),
        IPNetwork.Parse("::/128"), IPNetwork.Parse("64:ff9b::/32"), IPNetwork.Parse("2001::/32"),
        IPNetwork.Parse("2002::/16"), IPNetwork.Parse("fe80::/10"), IPNetwork.Parse("ff00::/8"),
    ];

    /// <summary>Returns why a URL is not allowed, or null if it is valid.</summary>
    public static string? Validate(string? url, WebhookOptions options)
    {
        if (url is not { Length: > 0 and <= MaxUrlLength } || !Uri.TryCreate(url, UriKind.Absolute, out var uri))
        {
            return $"Required: an absolute URL of at most {MaxUrlLength} characters.";
        }

        if (uri.Scheme != Uri.UriSchemeHttps
            && !(uri.Scheme == Uri.UriSchemeHttp && uri.IsLoopback && options.AllowLoopback))
        {
            return "Must begin with https://.";
        }

        if (uri.UserInfo.Length > 0 || uri.Fragment.Length > 0)
        {
            return "Must have no user name and no fragment.";
        }

        var isInternal = uri.IsLoopback
            ? !options.AllowLoopback
            : IPAddress.TryParse(uri.DnsSafeHost, out var address) && !IsAllowed(address, options);
        return isInternal ? "Must be a public address." : null;
    }

    /// <summary>Creates a handler that connects only to allowed addresses, without redirects or a proxy.</summary>
    public static SocketsHttpHandler CreateHandler(WebhookOptions options) => new()
    {
        AllowAutoRedirect = false,
        UseProxy = false,
        UseCookies = false,
        MaxResponseHeadersLength = 16,
        ConnectCallback = (context, cancellation) => ConnectAsync(context.DnsEndPoint, options, cancellation),
    };

    /// <summary>Returns whether a resolved IP address may be connected to.</summary>
    internal static bool IsAllowed(IPAddress address, WebhookOptions options)
    {
        var real = address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address;
        return IPAddress.IsLoopback(real) ? options.AllowLoopback
            : !_special.Any(network => network.Contains(real))
                && (options.AllowPrivateNetworks || !_private.Any(network => network.Contains(real)));
    }

    /// <summary>
    /// Resolves a host and connects to one of its allowed addresses. Resolving here prevents DNS rebinding after the
    /// check.
    /// </summary>
    /// <exception cref="HttpRequestException">The host has no allowed address.</exception>
    internal static async ValueTask<Stream> ConnectAsync(
        DnsEndPoint target, WebhookOptions options, CancellationToken cancellation)
    {
        var found = await Dns.GetHostAddressesAsync(target.Host, cancellation);
        var allowed = found.Where(address => IsAllowed(address, options)).ToArray();
        if (allowed.Length == 0)
        {
            throw new HttpRequestException($"{target.Host} has no public address.");
        }

        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(allowed, target.Port, cancellation);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }
}
