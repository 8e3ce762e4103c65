using Ecom.Algorithms.Trees;
using Ecom.Hosting;
using Ecom.Hosting.Http;
using Ecom.Hosting.Settings;
using Ecom.Messaging;
using Ecom.Storage.Postgres;
using Ecom.Storage.Restores;
using Ecom.Storage.Retention;
using Ecom.Training.Data;
using Ecom.Training.Drift;
using Ecom.Training.Models;
using Ecom.Training.Monitoring;
using Ecom.Training.Runs;
using Ecom.Training.Trainers;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Ecom.Training;

/// <summary>Registers the service's components and endpoints.</summary>
internal static class Composition
{
    public static WebApplicationBuilder AddTraining(this WebApplicationBuilder builder)
    {
        builder.AddServiceDefaults("training");
        builder.AddPostgres(typeof(Composition).Assembly);
        builder.AddRetention<ArtefactRetentionStore>(
            new DataClass("model-files", "Files of recommendation models, after their last use")
            {
                RecommendedDays = 90,
                MinDays = 30,
            },
            (store, before, cancellation) => store.PruneAsync(before, cancellation));
        builder.AddMessaging(typeof(Composition).Assembly);

        builder.Services.AddOptions<TrainingOptions>().BindSettings(TrainingOptions.Section);
        builder.Services.AddOptions<StorageOptions>().BindSettings(StorageOptions.Section);
        builder.Services.AddSingleton<RunStore>().AddSingleton<AutomaticAuditWriter>();
        builder.Services.AddSingleton<QualityStore>();
        builder.AddServiceClient<MessageLog>("Ingestion");
        builder.Services.AddSingleton<ArtefactFolder>().AddSingleton<ArtefactStore>().AddHosted<ArtefactJob>();
        builder.Services.AddSingleton<IRestoreStep, ArtefactStore>().AddSingleton<IRestoreStep, ChampionStore>();
        builder.Services.AddSingleton<ModelStore>();
        builder.Services.AddSingleton<ChampionStore>();
        builder.Services.AddSingleton<VersionWriter>();
        builder.Services.AddSingleton<RetrainingStore>();
        builder.Services.AddSingleton<TrainingProcess>();
        builder.Services.AddSingleton<RunExecution>().AddSingleton<PlacementSource>();
        builder.AddServiceClient(PlacementSource.Service);
        builder.Services.AddHostedService<RunQueue>();
        foreach (var service in DataFeed.Services)
        {
            builder.AddServiceClient(service);
        }

        builder.Services.AddHostedService<RetrainJob>().AddHostedService<FirstModelJob>();
        builder.Services.AddSingleton<DriftStore>().AddSingleton<ModelMonitor>().AddHostedService<MonitorJob>();
        builder.Services.AddHealthChecks().AddCheck(
            "lightgbm", () => HealthCheckResult.Healthy(LightGbmRuntime.Notice), tags: ["ready"]);
        builder.Services.AddSingleton<TorchCheck>().AddHealthChecks().AddCheck<TorchCheck>("libtorch", tags: ["watch"]);
        return builder;
    }

    public static WebApplication MapTraining(this WebApplication app)
    {
        app.MapServiceDefaults();
        app.MapTrainers();
        app.MapRuns();
        app.MapModels();
        app.MapChampions();
        app.MapMonitoring();
        return app;
    }
}
