using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;

namespace Ecom.ServiceDefaults.Online;

/// <summary>State in Redis that cannot be lost, because it can be rebuilt.</summary>
public static class OnlineStateExtensions
{
    /// <summary>
    /// Adds the generations of a service's online state and the watch that notices when Redis lost them. Needs
    /// AddPostgres, AddRedis and a table <c>generations</c>; call it before AddMessaging: the first message must find
    /// the generations known. The service adds its own <see cref="RebuildJob"/>, and tells
    /// <see cref="RebuildPace"/> of its reads and writes.
    /// </summary>
    /// <param name="builder">The service's builder.</param>
    /// <param name="definitions">Version of the definitions of the state.</param>
    public static WebApplicationBuilder AddOnlineState(
        this WebApplicationBuilder builder, Func<IServiceProvider, string> definitions)
    {
        builder.Services.AddSingleton<Generations>();
        builder.Services.AddSingleton<RebuildPace>();
        builder.Services.AddHealthChecks().AddCheck<RebuildCheck>("rebuild", tags: ["ready"]);
        builder.Services.AddHostedService<CountedEventsWatch>();
        builder.Services.AddSingleton(
            services => ActivatorUtilities.CreateInstance<GenerationWatch>(services, definitions(services)));
        builder.Services.AddHostedService(services => services.GetRequiredService<GenerationWatch>());
        builder.Services.AddHostedService<GenerationDropJob>();
        builder.Services.AddSingleton<CheckpointStore>();
        builder.Services.AddHosted<GenerationCheckpoints>();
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
