using System.Diagnostics;
using Ecom.Algorithms.Customers;
using Ecom.Messaging.Pages;
using Ecom.Profiling.Audiences;
using Ecom.Profiling.Predictions;
using Ecom.Profiling.Profiles;

namespace Ecom.Profiling.Refresh;

/// <summary>
/// Scores all customers again when the model changes, an import ends or the last run is old, so that they can be sorted
/// and used in audiences. It works in short steps, so that events are still processed in between.
/// </summary>
internal sealed partial class ScoringPass(
    PredictionStore store,
    ProspectReader prospects,
    MarginReader margins,
    ScoredCustomerStore scored,
    CustomerScoreWriter scores,
    CurrentPurchases purchases,
    CurrentScoring scorings,
    AudienceClockStore audiences,
    ArrivingHistoryStore history,
    ChangedCustomerStore changed,
    TimeProvider clock,
    ILogger<ScoringPass> logger)
{
    private const int PageSize = 5_000;
    private const int MaxSampleSize = 20_000;
    // How often the predictions of all customers are recomputed.
    private static readonly TimeSpan _predictionInterval = TimeSpan.FromHours(1);

    private static readonly TimeSpan _step = TimeSpan.FromMilliseconds(400);

    // A shop may soon have enough buyers to fit a model. Many customers without an order make it wait longer.
    private TimeSpan _retryInterval = TimeSpan.FromMinutes(1);

    private Pass? _current;

    /// <summary>Runs one step, if any work is due.</summary>
    /// <returns>Whether more work is waiting.</returns>
    public async Task<bool> StepAsync(CancellationToken cancellation)
    {
        _current ??= await BeginAsync(cancellation);
        if (_current is not { } pass)
        {
            return false;
        }

        var started = Stopwatch.GetTimestamp();
        while (Stopwatch.GetElapsedTime(started) < _step)
        {
            if (await scores.ScoreNextAsync(pass.After, PageSize, cancellation) is not ({ } last, var count))
            {
                await EndAsync(pass, cancellation);
                _current = null;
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
        var import = await history.ReadStateAsync(cancellation);
        var isDue = import switch
        {
            // The buyers are sampled from the profiles.
            ImportState.Ended => !await changed.IsAnyImportedAsync(cancellation),
            ImportState.Arriving => last?.ModelVersion != version,
            _ => last?.ModelVersion != version || IsOld(last, now),
        };
        if (!isDue)
        {
            return null;
        }

        if (import == ImportState.Ended)
        {
            await history.ClearAsync(cancellation);
        }

        var started = Stopwatch.GetTimestamp();
        var buyers = await store.SampleBuyersAsync(MaxSampleSize, cancellation);
        var repeats = RepeatModel.Fit(buyers, now.ToUnixTimeMilliseconds());
        var scoring = new Scoring
        {
            ScoredAt = now,
            RepeatModel = repeats,
            FirstOrderModel = FirstOrderModel.Fit(
                await prospects.SampleAsync(now, cancellation), now.ToUnixTimeMilliseconds()),
            Margin = await margins.ReadShopAsync(cancellation),
        };

        // Saved without a version, so that the run starts again after a crash.
        await scored.SaveLastAsync(scoring, cancellation);
        scorings.Update(scoring);
        return new Pass(scoring with { ModelVersion = version }, last?.ModelVersion, started);
    }

    private bool IsOld(Scoring? last, DateTimeOffset now)
    {
        var interval = last?.RepeatModel?.FitError is not null ? _retryInterval : _predictionInterval;
        return last?.RepeatModel is null || now - last.ScoredAt >= interval;
    }

    private async Task EndAsync(Pass pass, CancellationToken cancellation)
    {
        await audiences.ApplyPredictionsAsync(
            pass.Scoring.ModelVersion == pass.VersionBefore ? "time" : "model", cancellation);
        await scored.SaveLastAsync(pass.Scoring, cancellation);
        _retryInterval = TimeSpan.FromMinutes(1 + (pass.Customers / MaxSampleSize));
        if (pass.Customers > 0)
        {
            LogScored(pass.Customers, Stopwatch.GetElapsedTime(pass.Started));
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "{Customers} customers predicted in {Elapsed}")]
    private partial void LogScored(int customers, TimeSpan elapsed);

    private sealed record Pass(Scoring Scoring, int? VersionBefore, long Started)
    {
        /// <summary>The id of the last customer scored.</summary>
        public string After { get; set; } = "";

        public int Customers { get; set; }
    }
}
