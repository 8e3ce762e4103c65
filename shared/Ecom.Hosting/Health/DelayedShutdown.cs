using System.Runtime.InteropServices;
using Ecom.Hosting.Settings;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Ecom.Hosting.Health;

/// <summary>
/// Keeps a service running for <see cref="ShutdownOptions.Delay"/> after SIGTERM, so that load balancers can remove it
/// before its port closes. SIGINT, SIGQUIT and a second SIGTERM stop it without the delay.
/// </summary>
internal sealed partial class DelayedShutdown(
    IHostApplicationLifetime lifetime, IOptions<ShutdownOptions> options, ILogger<DelayedShutdown> logger)
    : IHostLifetime, IHealthCheck, IStartupFilter, IDisposable
{
    private PosixSignalRegistration[] _signals = [];
    private volatile Timer? _delay;

    /// <summary>Replaces the framework's handling of signals if a delay is configured.</summary>
    public static void AddTo(WebApplicationBuilder builder)
    {
        var section = builder.Configuration.GetSection(ShutdownOptions.Section);
        builder.Services.AddOptions<ShutdownOptions>().BindSettings(ShutdownOptions.Section);
        if (section.Get<ShutdownOptions>()?.Delay > TimeSpan.Zero)
        {
            builder.Services.AddSingleton<DelayedShutdown>()
                .AddSingleton<IHostLifetime>(services => services.GetRequiredService<DelayedShutdown>())
                .AddSingleton<IStartupFilter>(services => services.GetRequiredService<DelayedShutdown>())
                .AddHealthChecks().AddCheck<DelayedShutdown>("shutdown", tags: ["ready"]);
        }
    }

    public Task WaitForStartAsync(CancellationToken cancellationToken)
    {
        PosixSignal[] signals = [PosixSignal.SIGTERM, PosixSignal.SIGINT, PosixSignal.SIGQUIT];
        _signals = Array.ConvertAll(signals, signal => PosixSignalRegistration.Create(signal, OnSignal));
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context, CancellationToken cancellationToken = default) => Task.FromResult(
        _delay is null ? HealthCheckResult.Healthy() : HealthCheckResult.Unhealthy("The service is shutting down."));

    /// <summary>Closes keep-alive connections during the delay, because a TCP load balancer cannot move them.</summary>
    public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) => app => next(
        app.Use(inner => context =>
        {
            if (_delay is not null && HttpProtocol.IsHttp11(context.Request.Protocol))
            {
                context.Response.Headers.Connection = "close";
            }

            return inner(context);
        }));

    public void Dispose()
    {
        Array.ForEach(_signals, signal => signal.Dispose());
        _delay?.Dispose();
    }

    private void OnSignal(PosixSignalContext context)
    {
        context.Cancel = true;
        var isServing = lifetime.ApplicationStarted.IsCancellationRequested;
        if (context.Signal == PosixSignal.SIGTERM && isServing && _delay is null)
        {
            LogDelaying(options.Value.Delay);
            _delay = new Timer(_ => lifetime.StopApplication(), null, options.Value.Delay, Timeout.InfiniteTimeSpan);
        }
        else
        {
            lifetime.StopApplication();
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "Received SIGTERM: no longer ready, stopping in {Delay}")]
    private partial void LogDelaying(TimeSpan delay);
}
