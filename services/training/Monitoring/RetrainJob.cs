using System.Text.Json;
using Ecom.Storage.Jobs;
using Ecom.Training.Data;
using Ecom.Training.Tasks;
using Ecom.Training.Trainers;
using Microsoft.Extensions.Options;

namespace Ecom.Training.Monitoring;

/// <summary>Retrains champions when they are due, either by age or by the number of new rows.</summary>
internal sealed partial class RetrainJob(
    RetrainingStore retraining,
    IHttpClientFactory clients,
    IOptions<TrainingOptions> options,
    TimeProvider clock,
    Leases leases,
    ILogger<RetrainJob> logger) : LeasedJob("retrain", options.Value.RetrainCheckInterval, leases, logger)
{
    protected override async Task RunAsync(CancellationToken cancellation)
    {
        foreach (var model in await retraining.ListServedAsync(cancellation))
        {
            if (IsOld(model))
            {
                await retraining.QueueUnlessRecentAsync(model.Model, "schedule", "schedule", cancellation);
            }
            else if (await HasGrownAsync(model, cancellation))
            {
                await retraining.QueueUnlessRecentAsync(model.Model, "volume", "volume", cancellation);
            }
        }
    }

    private bool IsOld(ServedModel model) =>
        options.Value.RetrainAfter.TryGetValue(model.Model, out var after) && after > TimeSpan.Zero
            && clock.GetUtcNow() - model.RefreshedAt >= after;

    private async Task<bool> HasGrownAsync(ServedModel model, CancellationToken cancellation)
    {
        if (!options.Value.RetrainAtNewRows.TryGetValue(model.Model, out var rows) || rows <= 0
            || TrainerCatalogue.Find(model.Trainer) is not { } trainer)
        {
            return false;
        }

        var to = JsonSerializer.Deserialize<DataSet>(model.NewestDataSet, JsonSerializerOptions.Web)!.To;
        // Created only when needed, because the service's address is not required without this setting.
        var source = new DataSource(clients.CreateClient(trainer.Feed.Service), trainer.Feed);
        try
        {
            // Histories keep microseconds, and a range includes its start.
            return await source.CountAsync(to.AddMicroseconds(1), rows, cancellation) >= rows;
        }
        catch (TrainingException error)
        {
            LogCountFailed(model.Model, error.Message);
            return false;
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "New rows of {Model} could not be counted: {Reason}")]
    private partial void LogCountFailed(string model, string reason);
}
