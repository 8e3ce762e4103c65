using Ecom.Hosting.Telemetry;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Ecom.UnitTests.Hosting;

/// <summary>
/// A service with only telemetry. Telemetry listens to the entire process, so its tests do not run in parallel.
/// </summary>
[CollectionDefinition(nameof(TracedService), DisableParallelization = true)]
public sealed class TracedService
{
    /// <summary>Starts a service that samples no new traces.</summary>
    internal static async Task<WebApplication> StartAsync(Action<WebApplication>? map = null, string slow = "01:00:00")
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Configuration["OTEL_EXPORTER_OTLP_ENDPOINT"] = string.Empty;
        builder.Configuration["Telemetry:SampleRatio"] = "0";
        builder.Configuration["Telemetry:SlowRequest"] = slow;
        builder.Configuration["Telemetry:SlowWork"] = slow;
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        builder.Services.AddSingleton(TimeProvider.System).AddProblemDetails();
        builder.AddTelemetry("traced");
        builder.Logging.SetMinimumLevel(LogLevel.Critical).AddFilter("Microsoft.AspNetCore", LogLevel.Critical);
        var app = builder.Build();
        app.UseExceptionHandler();
        map?.Invoke(app);
        await app.StartAsync();
        return app;
    }
}
