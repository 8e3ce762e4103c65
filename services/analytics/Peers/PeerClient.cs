using System.Globalization;
using System.Net;
using System.Text.Json;
using Ecom.Hosting.Http;
using Microsoft.Extensions.Http.Resilience;
using Microsoft.Extensions.Options;

namespace Ecom.Analytics.Peers;

/// <summary>Reads the facts that other services own. A failure is a result, so that a report can go on.</summary>
internal sealed partial class PeerClient(
    IHttpClientFactory clients, IOptions<AnalyticsOptions> options, ILogger<PeerClient> logger)
{
    private static readonly UriCreationOptions _exactPath = new()
    {
        DangerousDisablePathAndQueryCanonicalization = true,
    };

    public static void Register(WebApplicationBuilder builder)
    {
        builder.Services.AddSingleton<PeerClient>();
        foreach (var peer in Enum.GetNames<Peer>())
        {
            builder.AddServiceClient(peer);

            // A person is waiting, so a failed request is not retried.
            builder.Services.PostConfigure<HttpStandardResilienceOptions>(
                $"{peer}-standard", resilience => resilience.Retry.ShouldHandle = _ => ValueTask.FromResult(false));
        }
    }

    /// <summary>Reads JSON. The values in the path are escaped, so <c>$"v1/cases/{id}"</c> suits any id.</summary>
    public async Task<PeerResult<T>> GetAsync<T>(Peer peer, FormattableString path, CancellationToken cancellation)
        where T : class
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        timeout.CancelAfter(options.Value.PeerTimeout);
        try
        {
            var http = clients.CreateClient(peer.ToString());
            var escaped = string.Format(
                CultureInfo.InvariantCulture, path.Format, [.. path.GetArguments().Select(Escape)]);
            return new(await http.GetFromJsonAsync<T>(new Uri(http.BaseAddress + escaped, _exactPath), timeout.Token));
        }
        catch (HttpRequestException error) when (error.StatusCode == HttpStatusCode.NotFound)
        {
            return default;
        }
        catch (Exception error) when (!cancellation.IsCancellationRequested)
        {
            var service = JsonNamingPolicy.KebabCaseLower.ConvertName(peer.ToString());
            LogUnavailable(service, path.Format, error.Message);
            return new(null, service);
        }
    }

    private static string Escape(object? value) => value switch
    {
        DateOnly day => day.ToString("O", CultureInfo.InvariantCulture),
        DateTimeOffset time => Uri.EscapeDataString(time.UtcDateTime.ToString("O", CultureInfo.InvariantCulture)),
        "." => "%2E",
        ".." => "%2E%2E",
        _ => Uri.EscapeDataString(Convert.ToString(value, CultureInfo.InvariantCulture) ?? ""),
    };

    [LoggerMessage(LogLevel.Warning, "A report is incomplete because {Service} did not return {Route}: {Reason}")]
    private partial void LogUnavailable(string service, string route, string reason);
}
