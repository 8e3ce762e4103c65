using System.Text.Json;
using Ecom.Hosting.Http;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Diagnostics.HealthChecks;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Ecom.Hosting.Health;

internal static class HealthEndpoints
{
    private static readonly JsonSerializerOptions _json = new(JsonSerializerDefaults.Web) { WriteIndented = true };

    /// <summary>
    /// Adds health checks. A failure is logged once instead of on every request, as the framework would do.
    /// </summary>
    public static void AddHealth(this WebApplicationBuilder builder)
    {
        builder.Services.AddHealthChecks().AddCheck<JobCheck>("jobs", tags: ["ready"]);
        builder.Services.AddSingleton<HealthChangeLogger>().AddHostedService<HealthJob>();
        builder.Services.PostConfigure<HealthCheckServiceOptions>(options =>
        {
            // A report that takes 30 seconds is not published, so a hanging check would leave the metrics healthy.
            foreach (var check in options.Registrations.Where(check => check.Timeout == Timeout.InfiniteTimeSpan))
            {
                check.Timeout = TimeSpan.FromSeconds(25);
            }
        });
        builder.Services.Configure<HealthCheckPublisherOptions>(
            options => options.Predicate = check => IsShown(check) && !check.Tags.Contains("masstransit"));
        builder.Logging.AddFilter("Microsoft.Extensions.Diagnostics.HealthChecks", LogLevel.None);
    }

    /// <summary>
    /// Maps <c>/health/live</c> (the process responds) and <c>/health/ready</c> (its dependencies are available). The
    /// latter lists every check, but only checks tagged "ready" decide the status. With <c>brief=true</c> it runs only
    /// those, because counting the queues of a service with a backlog takes longer than a load balancer waits.
    /// </summary>
    public static void MapHealth(this WebApplication app)
    {
        app.MapHealthChecks("/health/live", new HealthCheckOptions { Predicate = _ => false }).AllowAnonymous();
        app.Map("/health/ready", WriteReadinessAsync).AllowAnonymous().IgnoreUnknownParameters();
    }

    private static bool IsShown(HealthCheckRegistration check) =>
        check.Tags.Contains("ready") || check.Tags.Contains("watch");

    private static bool AffectsReadiness(IEnumerable<string> tags) =>
        tags.Contains("ready") && !tags.Contains("masstransit");

    private static async Task WriteReadinessAsync(HttpContext context)
    {
        var isBrief = context.Request.Query["brief"] == "true";
        var report = await context.RequestServices.GetRequiredService<HealthCheckService>()
            .CheckHealthAsync(check => isBrief ? AffectsReadiness(check.Tags) : IsShown(check), context.RequestAborted);
        context.Response.Headers.CacheControl = "no-store, no-cache";
        var blocking = report.Entries.Where(IsBlocking).ToArray();
        context.Response.StatusCode = blocking.Length == 0
            ? StatusCodes.Status200OK
            : StatusCodes.Status503ServiceUnavailable;
        var identity = context.RequestServices.GetService<ServiceIdentity>();
        var body = new
        {
            status = blocking.Length == 0 ? "ready" : "unready",
            publicUrl = context.RequestServices.GetRequiredService<IOptions<ProxyOptions>>().Value.PublicUrl,
            checks = report.Entries.Select(entry => new
            {
                name = entry.Key,
                status = entry.Value.Status.ToString(),
                description = entry.Value.Description ?? entry.Value.Exception?.Message,
                data = entry.Value.Data,
            }),
            service = identity?.Name,

            // The rest of the instance's name would tell anyone the host's name.
            replica = identity?.Instance[^12..],
        };
        await context.Response.WriteAsJsonAsync(body, _json, "application/json", context.RequestAborted);
    }

    private static bool IsBlocking(KeyValuePair<string, HealthReportEntry> entry) =>
        entry.Value.Status == HealthStatus.Unhealthy && AffectsReadiness(entry.Value.Tags);
}
