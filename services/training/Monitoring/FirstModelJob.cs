using Ecom.Storage.Jobs;
using Ecom.Training.Data;
using Ecom.Training.Runs;
using Ecom.Training.Tasks;
using Ecom.Training.Trainers.Recommenders;
using Microsoft.Extensions.Options;

namespace Ecom.Training.Monitoring;

/// <summary>Trains the first recommendation model of a shop that sends live events, once they suffice.</summary>
/// <remarks>After a run that produced no champion, it waits for twice the data, or for a day with new data.</remarks>
internal sealed partial class FirstModelJob(
    RetrainingStore retraining,
    RunStore runs,
    IHttpClientFactory clients,
    IOptions<TrainingOptions> options,
    TimeProvider clock,
    Leases leases,
    ILogger<FirstModelJob> logger) : LeasedJob("first-model", options.Value.RetrainCheckInterval, leases, logger)
{
    private const string Reason = "first-model";
    private const int MinVisitors = 30;
    private const int MaxTrackedVisitors = 100_000;
    private const double MaxLateShare = 0.1;

    private static readonly BlendTrainer _trainer = new();
    private static readonly BlendOptions _defaults = new();

    private DateTimeOffset _checkedAt = clock.GetUtcNow();
    private int _checkedRows;

    /// <summary>Queues the first run if it is due.</summary>
    public async Task CheckAsync(CancellationToken cancellation)
    {
        // The job also runs at startup, when the feature store may not be up yet.
        var now = clock.GetUtcNow();
        if (!options.Value.TrainFirstModel
            || now - _checkedAt < options.Value.RetrainCheckInterval / 2
            || await retraining.ReadFirstModelStateAsync(_trainer.Model, cancellation) is not (true, var triedAt)
            || await CountAsync(triedAt, cancellation) is not { } counts)
        {
            return;
        }

        // While the past is growing, a history is being imported, and the import will start its own runs.
        var isImporting = counts.BeforeCheck > _checkedRows * (1 + MaxLateShare);
        var isEnough = counts.Rows >= _defaults.MinimumInteractions && counts.Visitors >= MinVisitors;
        var hasDoubled = counts.Rows >= 2L * counts.BeforeRun;
        var isDailyRetry = counts.Rows > counts.BeforeRun && now - triedAt >= TimeSpan.FromDays(1);
        var isDue = hasDoubled || isDailyRetry;
        (_checkedAt, _checkedRows) = (now, counts.Rows);
        if (isEnough && isDue && !isImporting)
        {
            var run = NewRun.From(_trainer, Reason, Reason) with { TraceParent = null };
            await runs.QueueAsync(run, cancellation);
        }
    }

    protected override Task RunAsync(CancellationToken cancellation) => CheckAsync(cancellation);

    private async Task<Counts?> CountAsync(DateTimeOffset? triedAt, CancellationToken cancellation)
    {
        var (rows, beforeCheck, beforeRun) = (0, 0, 0);
        var (firstProducts, visitors) = (new Dictionary<string, string>(), new HashSet<string>());
        using var http = clients.CreateClient(_trainer.Feed.Service);
        var source = new DataSource(http, _trainer.Feed.Between(DateTimeOffset.UnixEpoch, clock.GetUtcNow()));
        try
        {
            await foreach (var line in source.ReadAsync<InteractionLine>(cancellation))
            {
                rows++;
                beforeCheck += line.At < _checkedAt ? 1 : 0;
                beforeRun += line.At < triedAt ? 1 : 0;
                if (firstProducts.Count == MaxTrackedVisitors)
                {
                    firstProducts.Clear();
                }

                if (visitors.Count < MinVisitors && !firstProducts.TryAdd(line.Visitor, line.ProductId)
                    && firstProducts[line.Visitor] != line.ProductId)
                {
                    visitors.Add(line.Visitor);
                }
            }
        }
        catch (TrainingException error)
        {
            LogCountFailed(error.Message);
            return null;
        }

        return new Counts(rows, beforeCheck, beforeRun, visitors.Count);
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "The data for a first model could not be counted: {Reason}")]
    private partial void LogCountFailed(string reason);

    /// <param name="Rows">All interactions.</param>
    /// <param name="BeforeCheck">Those that are older than the previous check.</param>
    /// <param name="BeforeRun">Those that are older than the last run.</param>
    /// <param name="Visitors">The visitors with two products, counted until there are enough.</param>
    private sealed record Counts(int Rows, int BeforeCheck, int BeforeRun, int Visitors);
}
