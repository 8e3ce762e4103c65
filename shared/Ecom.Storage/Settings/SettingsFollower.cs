using System.Diagnostics;
using System.Net;
using System.Text.Json;
using Ecom.Hosting.Jobs;
using Ecom.Hosting.Keys;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Storage.Settings;

/// <summary>
/// Long-polls the owner of shared settings. It saves each version in this service's schema, so that any replica can
/// start while the owner is unavailable.
/// </summary>
internal sealed class SettingsFollower(
    SharedSettings settings,
    string ownerAddress,
    NpgsqlDataSource database,
    IOptions<ApiKeyOptions> keys,
    JobWaker jobs,
    IServiceProvider services,
    ILogger<SettingsFollower> logger)
    : PollingCache($"{settings.Description} from the {settings.Owner} service", TimeSpan.FromSeconds(2), logger)
{
    // Services start and restart in any order, so a short absence of the owner is not reported.
    private static readonly TimeSpan _gracePeriod = TimeSpan.FromMinutes(2);

    private readonly HttpClient _http = new(new SocketsHttpHandler
    {
        ActivityHeadersPropagator = null,
        AllowAutoRedirect = false,
        ConnectTimeout = TimeSpan.FromSeconds(3),
        PooledConnectionLifetime = TimeSpan.FromMinutes(2),
    })
    {
        Timeout = SettingsPublisher.MaxWait + TimeSpan.FromSeconds(5),
    };

    private readonly string _unsampled = $"00-{ActivityTraceId.CreateRandom()}-{ActivitySpanId.CreateRandom()}-00";
    private long _reachedAt;
    private string? _saved;
    private volatile string? _version;

    /// <summary>The settings that this process has not received from their owner yet, or null.</summary>
    public SharedSettings? Pending => _version is null ? settings : null;

    // A cycle only waits for the owner.
    protected override bool IsBusy => false;

    protected override TimeSpan IdleInterval => TimeSpan.Zero;

    // A service that cannot read its copy must not start, because it would accept revoked keys.
    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        await using (var connection = await database.OpenConnectionAsync(cancellationToken))
        {
            _saved = await SettingsStore.ReadAsync(connection, settings.Name, cancellationToken);
        }

        if (_saved is not null)
        {
            settings.Apply(services, _saved);
        }

        _reachedAt = Stopwatch.GetTimestamp();
        await base.StartAsync(cancellationToken);
    }

    public override void Dispose()
    {
        base.Dispose();
        _http.Dispose();
    }

    protected override async Task RefreshAsync(CancellationToken cancellation)
    {
        using var response = await TrySendAsync(cancellation);

        // During an upgrade, the owner may be of a version that publishes nothing.
        if (response?.StatusCode is null or HttpStatusCode.NotModified or HttpStatusCode.NotFound)
        {
            return;
        }

        if (await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync(cancellation) is { Length: > 0 } json)
        {
            // New settings can restart the service, which then reads them from its copy.
            try
            {
                await SaveAsync(json, cancellation);
            }
            finally
            {
                settings.Apply(services, json);
                jobs.NotifyWritten();
            }
        }

        _version = response.Headers.ETag?.Tag;
    }

    private async Task<HttpResponseMessage?> TrySendAsync(CancellationToken cancellation)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, ownerAddress.TrimEnd('/') + settings.Path);
        request.Headers.Add("X-Api-Key", keys.Value.Own);
        request.Headers.Add("traceparent", _unsampled);

        // After a failure, an immediate response ends the warning sooner.
        if (_version is not null && Failure is null)
        {
            request.Headers.Add("If-None-Match", _version);
        }

        try
        {
            var response = await _http.SendAsync(request, cancellation);
            _reachedAt = Stopwatch.GetTimestamp();
            return response;
        }
        catch (Exception error) when (error is HttpRequestException or OperationCanceledException
            && Stopwatch.GetElapsedTime(_reachedAt) < _gracePeriod)
        {
            return null;
        }
    }

    private async Task SaveAsync(string json, CancellationToken cancellation)
    {
        if (json != _saved)
        {
            // A proxy's error page must not replace the last good copy.
            JsonDocument.Parse(json).Dispose();
            await using var connection = await database.OpenConnectionAsync(cancellation);
            await SettingsStore.WriteAsync(connection, settings.Name, json, cancellation);
            _saved = json;
        }
    }
}
