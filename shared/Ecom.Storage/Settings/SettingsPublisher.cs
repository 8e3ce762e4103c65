using System.Security.Cryptography;
using System.Text;
using Ecom.Hosting.Jobs;
using Ecom.Hosting.Keys;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Ecom.Storage.Settings;

/// <summary>Applies shared settings in the service that owns them, and serves them to the other services.</summary>
public abstract class SettingsPublisher(SharedSettings settings, IServiceProvider services, ILogger logger)
    : PollingCache(settings.Description, TimeSpan.FromSeconds(2), logger)
{
    /// <summary>How long a request waits for a version other than the one that its caller has.</summary>
    internal static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(25);

    private readonly SemaphoreSlim _reloading = new(1);
    private volatile Snapshot _current = new("");

    /// <summary>The version in effect, or an empty text if none is stored.</summary>
    protected string Json => _current.Json;

    /// <summary>Reads the settings. The service does not start without them.</summary>
    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        await ReloadAsync(cancellationToken);
        await base.StartAsync(cancellationToken);
    }

    /// <summary>Maps the route that the other services poll.</summary>
    public void Map(IEndpointRouteBuilder app) => app.MapGet(settings.Path, ServeAsync).WithName(settings.Path)
        .RequireScope(Scopes.Service).ExcludeFromDescription().DisableHttpMetrics();

    /// <summary>Applies and publishes the stored version. Call it after a change, to skip the wait.</summary>
    public async Task ReloadAsync(CancellationToken cancellation)
    {
        await _reloading.WaitAsync(cancellation);
        try
        {
            var previous = _current;
            if (await ReadAsync(cancellation) is { } json && json != previous.Json)
            {
                settings.Apply(services, json);
                _current = new Snapshot(json);
                previous.Replaced.SetResult();
            }
        }
        finally
        {
            _reloading.Release();
        }
    }

    /// <summary>Returns the stored document, or null if there is none.</summary>
    protected abstract Task<string?> ReadAsync(CancellationToken cancellation);

    /// <inheritdoc />
    protected override Task RefreshAsync(CancellationToken cancellation) => ReloadAsync(cancellation);

    private async Task<IResult> ServeAsync(HttpContext context, CancellationToken cancellation)
    {
        var known = context.Request.Headers.IfNoneMatch;
        if (_current is var seen && seen.Version == known)
        {
            var stopping = services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping;
            await seen.Replaced.Task.WaitAsync(MaxWait, stopping)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
        else
        {
            // The caller may have a newer version from another replica, and must never get an older one.
            await ReloadAsync(cancellation);
        }

        var current = _current;
        context.Response.Headers.ETag = current.Version;
        return current.Version == known
            ? Results.StatusCode(StatusCodes.Status304NotModified)
            : Results.Text(current.Json, "application/json");
    }

    private sealed record Snapshot(string Json)
    {
        public string Version { get; } = $"\"{Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(Json)))}\"";

        public TaskCompletionSource Replaced { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
