using System.Diagnostics;
using Ecom.Cli.Demo;
using Ecom.Cli.Services;

namespace Ecom.Lab.Bench.Faults;

/// <summary>
/// Kills each component of a system under load, then verifies that no accepted event was lost or counted twice.
/// </summary>
/// <remarks>
/// The stream is split into one part per fault and one initial part. Each fault is injected during its part. The next
/// part starts when the system has recovered and the backlog is small, so that each recovery is measured separately.
/// </remarks>
internal sealed class FaultBench(FaultOptions options, TimeProvider clock)
{
    private const int SettledBacklog = 200;
    private const int QuietReads = 3;
    private const int SlowestRebuildPerSecond = 5_000;
    private static readonly TimeSpan _poll = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan _drainTimeout = TimeSpan.FromMinutes(4);

    private readonly TimeSpan _timeout = TimeSpan.FromSeconds(
        Math.Max(300, options.MaxSeconds ?? 0)
        + ((options.History + ((double)options.Events * options.Rounds)) / SlowestRebuildPerSecond));

    /// <summary>The event time at which the stream starts.</summary>
    public DateTimeOffset Start { get; init; } = clock.GetUtcNow();

    /// <summary>
    /// Starts a system, injects the faults, verifies it and removes it. Optionally repeats the run without faults.
    /// </summary>
    /// <exception cref="SetupException">The system does not start or does not become idle.</exception>
    public async Task<FaultReport> RunAsync(Action<string> report, CancellationToken cancellation)
    {
        var broken = await RunOnceAsync(report, cancellation);
        if (!options.Clean)
        {
            return broken;
        }

        report("once more, with nothing broken");
        var bench = new FaultBench(options with { Faults = [], Deliveries = 1, InboxOff = false }, clock)
        {
            Start = Start,
        };
        var clean = await bench.RunOnceAsync(line => report($"clean run: {line}"), cancellation);
        broken.Findings.AddAll(clean.Findings);
        return broken with { Comparison = DecisionComparison.Create(broken.Decisions, clean.Decisions) };
    }

    private async Task<FaultReport> RunOnceAsync(Action<string> report, CancellationToken cancellation)
    {
        try
        {
            report($"starting a system of its own in {options.Folder}");
            using var trial = await TrialSystem.StartAsync(options, _ => { }, cancellation);
            try
            {
                return await RunAsync(trial, report, cancellation);
            }
            finally
            {
                KeepLogs(trial);
            }
        }
        finally
        {
            if (!options.Keep)
            {
                report("removing the system");
                await EcomSystem.RemoveAsync(options.Folder, CancellationToken.None);
            }
        }
    }

    private async Task<FaultReport> RunAsync(
        TrialSystem trial, Action<string> report, CancellationToken cancellation)
    {
        var history = await TrialHistory.FillAsync(trial, options.History, report, cancellation);
        var watch = Stopwatch.StartNew();
        await BusTap.PrepareAsync(trial.Broker, cancellation);
        await new TrialModel(trial.Instance, trial.Broker, trial.Client, clock).ServeAsync(
            TrialModel.Create(options.Seed, Start, cancellation), cancellation);
        var ledger = new Ledger();
        using var sender = new EventSender(trial, ledger, options.Seed);
        var probes = new Probes(trial, sender, clock);
        await using var copies = new BusCopies(trial, options.Deliveries - 1, options.Seed);
        var stop = new TaskCompletionSource();
        var following = copies.RedeliverAsync(history.Cursor, stop.Task, cancellation);

        var stream = new ShopStream(
            options.Seed, options.Events * options.Rounds, options.Rate, Start, options.Imported);
        var share = options.Events / (options.Faults.Count + 1);
        var outcomes = new List<FaultOutcome>();
        for (var round = 1; round <= options.Rounds; round++)
        {
            report($"round {round}: {share:N0} events at {options.Rate:N0} a second, with nothing broken");
            await sender.OfferAsync(Batches(stream, share), options.Rate, cancellation);
            foreach (var fault in options.Faults.Select(name => Fault.All.Single(one => one.Name == name)))
            {
                await SettleAsync(trial, report, cancellation);
                var batches = Batches(stream, share);
                outcomes.Add(await BreakAsync(fault, trial, sender, probes, batches, report, cancellation));
            }
        }

        await copies.PoisonAsync(cancellation);
        stop.SetResult();
        await following;
        report($"{ledger.Sent:N0} events sent, {copies.Messages:N0} bus messages delivered {options.Deliveries} times");
        var findings = new Findings();
        await DrainAsync(trial, findings, report, cancellation);
        findings.AddAll(await new Oracle(trial, history, ledger, clock).CheckAsync(report, cancellation));
        await ParkedMessages.CheckAsync(trial, copies.Poison, findings, cancellation);
        return new FaultReport
        {
            Faults = FaultOutcome.GetMedians(outcomes),
            Findings = findings,
            Events = ledger.Sent,
            Rejected = ledger.Rejected,
            Retries = ledger.Retries,
            Messages = copies.Messages,
            Seconds = watch.Elapsed.TotalSeconds,
            Decisions = await history.ReadLaterDecisionsAsync(trial, cancellation),
        };
    }

    // Keep only the logs of the run with faults.
    private void KeepLogs(TrialSystem trial)
    {
        if (options.Faults.Count > 0)
        {
            trial.KeepLogs();
        }
    }

    private IReadOnlyList<IReadOnlyList<PlannedEvent>> Batches(ShopStream stream, int count) =>
        [.. stream.Take(count).Chunk(options.BatchSize)];

    private async Task<FaultOutcome> BreakAsync(
        Fault fault,
        TrialSystem trial,
        EventSender sender,
        Probes probes,
        IReadOnlyList<IReadOnlyList<PlannedEvent>> batches,
        Action<string> report,
        CancellationToken cancellation)
    {
        var load = sender.OfferAsync(batches, options.Rate, cancellation);
        await Task.Delay(TimeSpan.FromSeconds(Math.Min(2, options.Events / 4.0 / options.Rate)), cancellation);
        report($"{fault.Name}: killed");
        var watch = Stopwatch.StartNew();
        await trial.KillAsync(fault.Process, cancellation);
        if (fault.LosesData)
        {
            trial.DeleteRedisData();
        }

        var starting = trial.RestartAsync(fault.Process, cancellation);
        var serving = await MeasureAsync(watch, limit => probes.WaitAsync(fault, limit), cancellation);
        report($"{fault.Name}: {(serving is null ? "does not serve" : $"serves after {serving:N1} s")}");
        await starting;
        var recovery = new RecoveryProbe(trial.Client, "c-1", clock);
        var recovered = await MeasureAsync(watch, recovery.WaitAsync, cancellation) - RecoveryProbe.Stable.TotalSeconds;
        report($"{fault.Name}: {(recovered is null ? "did not recover" : $"recovered after {recovered:N1} s")}");
        await load;
        return new FaultOutcome
        {
            Fault = fault.Name,
            Seconds = Math.Round(serving ?? _timeout.TotalSeconds, 1),
            RecoveredSeconds = Math.Round(recovered ?? _timeout.TotalSeconds, 1),
            Failure = serving is null || recovered is null
                ? $"no recovery within {_timeout.TotalSeconds:N0} s.\n{trial.Instance.LogTail(fault.Process)}"
                : serving > options.MaxSeconds ? $"{serving:N1} s, allowed are {options.MaxSeconds}" : null,
        };
    }

    // Returns null on timeout.
    private async Task<double?> MeasureAsync(
        Stopwatch watch, Func<CancellationToken, Task> wait, CancellationToken cancellation)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(_timeout);
        try
        {
            await wait(limit.Token);
            return watch.Elapsed.TotalSeconds;
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            return null;
        }
    }

    private async Task SettleAsync(TrialSystem trial, Action<string> report, CancellationToken cancellation)
    {
        var backlog = new Backlog(trial.Client);
        var watch = Stopwatch.StartNew();
        while (watch.Elapsed < _timeout && await backlog.CountAsync(cancellation) > SettledBacklog)
        {
            await Task.Delay(_poll, cancellation);
            report(await BacklogReport.DescribeAsync(trial, cancellation));
        }
    }

    private static async Task DrainAsync(
        TrialSystem trial, Findings findings, Action<string> report, CancellationToken cancellation)
    {
        var backlog = new Backlog(trial.Client);
        var watch = Stopwatch.StartNew();
        for (var quiet = 0; quiet < QuietReads;)
        {
            var left = await backlog.CountAsync(cancellation);
            quiet = left == 0 ? quiet + 1 : 0;
            if (watch.Elapsed > _drainTimeout)
            {
                var where = await BacklogReport.DescribeAsync(trial, cancellation);
                findings.Add(Findings.Lost, Math.Max(1, left), () => $"still in flight: {where}");
                return;
            }

            await Task.Delay(_poll, cancellation);
            if (left > 0)
            {
                report(await BacklogReport.DescribeAsync(trial, cancellation));
            }
        }
    }
}
