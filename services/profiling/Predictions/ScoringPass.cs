using System.Diagnostics;
using Ecom.Profiling.Storage;
using Microsoft.Extensions.Options;

namespace Ecom.Profiling.Predictions;

/// <summary>
/// Scores all customers again when the model changes or the last run is old, so that they can be sorted and used in
/// audiences. It works in short steps, so that events are still processed in between.
/// </summary>
internal sealed partial class ScoringPass(
    PredictionStore store,
    ScoredCustomers scored,
    CustomerScores scores,
    CurrentPurchases purchases,
    CurrentLifetimes lifetimes,
    AudienceClock audiences,
    IOptions<ProfilingOptions> options,
    TimeProvider clock,
    ILogger<ScoringPass> logger)
{
    private const int PageSize = 5_000;
    private const int MostLearntFrom = 50_000;
    private static readonly TimeSpan _step = TimeSpan.FromMilliseconds(400);

    // A run over few customers is cheap, and there may soon be enough to fit a model.
    private static readonly TimeSpan _untilEnough = TimeSpan.FromMinutes(1);

    private Pass? _open;

    /// <summary>Runs one step, if any work is due.</summary>
    /// <returns>Whether more work is waiting.</returns>
    public async Task<bool> GoOnAsync(CancellationToken cancellation)
    {
        _open ??= await BeginAsync(cancellation);
        if (_open is not { } pass)
        {
            return false;
        }

        var begun = Stopwatch.GetTimestamp();
        while (Stopwatch.GetElapsedTime(begun) < _step)
        {
            if (await scores.ScoreNextAsync(pass.After, PageSize, cancellation) is not ({ } last, var count))
            {
                await EndAsync(pass, cancellation);
                _open = null;
                return false;
            }

            (pass.After, pass.Customers) = (last, pass.Customers + count);
        }

        return true;
    }

    private async Task<Pass?> BeginAsync(CancellationToken cancellation)
    {
        var last = await scored.ReadLastAsync(cancellation);
        var (version, now) = (purchases.Served?.Version, clock.GetUtcNow());
        var interval = last?.IsTooFew == true && options.Value.PredictionInterval > _untilEnough
            ? _untilEnough : options.Value.PredictionInterval;
        if (last is not null && last.ModelVersion == version && now - last.ScoredAt < interval)
        {
            return null;
        }

        var begun = Stopwatch.GetTimestamp();
        var customers = await store.ReadBuyingDaysAsync(MostLearntFrom, cancellation);
        var (models, fault) = LifetimeModels.Fit(customers, (int)(now.ToUnixTimeSeconds() / 86_400));
        var scoring = new Scoring { ScoredAt = now, Lifetime = models?.Parameters(), LifetimeFault = fault };

        // Saved without a version, so that the run starts again after a crash.
        await scored.SaveLastAsync(scoring, cancellation);
        lifetimes.Take(scoring);
        return new Pass(scoring with { ModelVersion = version }, last?.ModelVersion, begun);
    }

    private async Task EndAsync(Pass pass, CancellationToken cancellation)
    {
        await audiences.FollowPredictionsAsync(
            pass.Scoring.ModelVersion == pass.VersionBefore ? "time" : "model", cancellation);
        await scored.SaveLastAsync(pass.Scoring, cancellation);
        if (pass.Customers > 0)
        {
            LogScored(pass.Customers, Stopwatch.GetElapsedTime(pass.Begun));
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "{Customers} customers predicted in {Elapsed}")]
    private partial void LogScored(int customers, TimeSpan elapsed);

    private sealed record Pass(Scoring Scoring, int? VersionBefore, long Begun)
    {
        /// <summary>The id of the last customer scored.</summary>
        public string After { get; set; } = "";

        public int Customers { get; set; }
    }
}
