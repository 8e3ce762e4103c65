using Ecom.Hosting;
using Ecom.Storage.Restores;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;

namespace Ecom.OnlineState;

/// <summary>Registers online state: data in Redis that can be rebuilt if it is lost.</summary>
public static class OnlineStateExtensions
{
    /// <summary>
    /// Adds the generations of a service's online state and the monitor that detects data loss in Redis. Requires
    /// AddPostgres, AddRedis and a table <c>generations</c>. Call it before AddMessaging, so that the generations are
    /// loaded before the first message. The service adds its own <see cref="RebuildJob"/> and reports its reads and
    /// writes to <see cref="RebuildThrottle"/>.
    /// </summary>
    /// <param name="builder">The service's builder.</param>
    /// <param name="definitions">Version of the definitions of the state.</param>
    public static WebApplicationBuilder AddOnlineState(
        this WebApplicationBuilder builder, ReplayedTable replayed, Func<IServiceProvider, string> definitions)
    {
        builder.Services.AddSingleton<Generations>().AddSingleton<IRestoreStep, GenerationRestoreStep>();
        builder.Services.AddSingleton<RebuildThrottle>();
        builder.Services.AddHealthChecks().AddCheck<RebuildCheck>("rebuild", tags: ["ready"]);
        builder.Services.AddHostedService<CountedEventsWatch>();
        builder.Services.AddSingleton(
            services => ActivatorUtilities.CreateInstance<GenerationWatch>(services, definitions(services)));
        builder.Services.AddHostedService(services => services.GetRequiredService<GenerationWatch>());
        builder.Services.AddHostedService<GenerationDropJob>();
        builder.Services.AddSingleton<CheckpointStore>();
        builder.Services.AddSingleton(replayed).AddHosted<GenerationCheckpoints>();
        return builder;
    }

    /// <summary>
    /// Adds a <see cref="RefillCheck"/> and a <see cref="CheckpointStore"/>, for a service that repairs its state in
    /// Redis by itself.
    /// </summary>
    public static void AddRefillCheck(this WebApplicationBuilder builder, string unit) => builder.Services
        .AddSingleton<CheckpointStore>()
        .AddSingleton(services => new RefillCheck(unit, services.GetRequiredService<TimeProvider>()))
        .AddHealthChecks().AddCheck<RefillCheck>("rebuild", tags: ["ready"]);
}
