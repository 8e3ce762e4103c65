using Ecom.Analytics.Peers;
using Ecom.Analytics.Stats;
using Ecom.Analytics.Stats.Blocks;
using Ecom.Analytics.Value;
using Ecom.Hosting;
using Ecom.Hosting.Settings;
using Ecom.Messaging;
using Ecom.Storage.Postgres;

namespace Ecom.Analytics;

/// <summary>Registers the service's components and endpoints.</summary>
internal static class Composition
{
    public static void AddAnalytics(this WebApplicationBuilder builder)
    {
        builder.AddServiceDefaults("analytics");
        builder.AddPostgres(typeof(Composition).Assembly);
        builder.Services.AddOptions<AnalyticsOptions>()
            .BindSettings(AnalyticsOptions.Section).ValidateDataAnnotations().ValidateOnStart();
        builder.AddMessaging(typeof(Composition).Assembly);
        PeerClient.Register(builder);
        builder.Services.AddSingleton<StatsReader>().AddSingleton<BlockWriter>().AddHostedService<BlockJob>();
    }

    public static void MapAnalytics(this WebApplication app)
    {
        app.MapServiceDefaults();
        app.MapStats();
        app.MapValue();
    }
}
