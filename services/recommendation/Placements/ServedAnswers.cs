using System.Threading.Channels;
using Ecom.Recommendation.Outcomes;
using Ecom.Recommendation.Storage;
using Ecom.ServiceDefaults.Jobs;
using Npgsql;

namespace Ecom.Recommendation.Placements;

/// <summary>
/// Collects answers off the request path and announces them in batches, so that outcomes can be joined to them.
/// </summary>
/// <remarks>
/// Bounded: when the database stays away, the oldest answers are dropped and counted; no shop page waits for it.
/// </remarks>
internal sealed partial class ServedAnswers(AnswerStore store, ILogger<ServedAnswers> logger) : BackgroundService
{
    // All of an interval, where a transaction costs by the visitors and slices that it counts more than by the answers.
    private const int AnswersInTransaction = 5_000;
    private static readonly TimeSpan _interval = TimeSpan.FromMilliseconds(500);

    private readonly Channel<ServedAnswer> _waiting = Channel.CreateBounded<ServedAnswer>(
        new BoundedChannelOptions(10_000) { FullMode = BoundedChannelFullMode.DropOldest },
        _ => Telemetry.ServedDropped.Add(1));

    private readonly Outage _outage = new();
    private Batch? _unannounced;

    public void Add(ServedAnswer answer) => _waiting.Writer.TryWrite(answer);

    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        await base.StopAsync(cancellationToken);
        await AnnounceAsync(fewest: 1, cancellationToken);
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var ticks = new SharedTicks(_interval);
        while (await ticks.WaitAsync(stoppingToken))
        {
            try
            {
                await AnnounceAsync(fewest: AnswersInTransaction, stoppingToken);
            }
            catch (Exception error) when (!stoppingToken.IsCancellationRequested)
            {
                if (_outage.IsNews(error))
                {
                    LogFailed(error.Message);
                }
            }
        }
    }

    // One batch, and more while at least that many answers wait.
    private async Task AnnounceAsync(int fewest, CancellationToken cancellation)
    {
        while ((_unannounced ??= TakeBatch()) is var (id, answers))
        {
            try
            {
                await store.AnnounceAsync(id, answers, cancellation);
                _outage.TryEnd();
            }
            catch (Exception error) when (!IsTemporary(error))
            {
                // It would fail again, and hold up all later ones.
                Telemetry.ServedDropped.Add(answers.Count);
                LogDropped(answers.Count, error.Message);
            }

            _unannounced = null;
            if (_waiting.Reader.Count < fewest)
            {
                return;
            }
        }
    }

    private static bool IsTemporary(Exception error) => error
        is OperationCanceledException
        or NpgsqlException { IsTransient: true }
        or PostgresException { SqlState: PostgresErrorCodes.ReadOnlySqlTransaction };

    private Batch? TakeBatch()
    {
        var answers = new List<ServedAnswer>();
        while (answers.Count < AnswersInTransaction && _waiting.Reader.TryRead(out var answer))
        {
            answers.Add(answer);
        }

        return answers.Count == 0 ? null : new Batch(Guid.CreateVersion7(), answers);
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Answers cannot be announced yet, trying again: {Reason}")]
    private partial void LogFailed(string reason);

    [LoggerMessage(Level = LogLevel.Error, Message = "{Count} answers are neither announced nor counted: {Reason}")]
    private partial void LogDropped(int count, string reason);

    private sealed record Batch(Guid Id, List<ServedAnswer> Answers);
}
