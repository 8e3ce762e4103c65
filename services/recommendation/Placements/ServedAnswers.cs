using System.Threading.Channels;
using Ecom.Recommendation.Outcomes;
using Ecom.Recommendation.Storage;
using Ecom.ServiceDefaults.Jobs;
using Npgsql;

namespace Ecom.Recommendation.Placements;

/// <summary>
/// Collects served responses and publishes them in batches off the request path, so that outcomes can be joined to
/// them.
/// </summary>
/// <remarks>
/// The queue is bounded. If the database stays unavailable, the oldest responses are dropped and counted, so requests
/// never wait for it.
/// </remarks>
internal sealed partial class ServedAnswers(AnswerStore store, ILogger<ServedAnswers> logger) : BackgroundService
{
    // Large enough for a full interval, because a transaction's cost depends more on its visitors and slices than on
    // its responses.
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

    // Publishes one batch, and continues while at least the given number of responses is waiting.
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
                // A retry would fail again and block all later batches.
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

    [LoggerMessage(Level = LogLevel.Warning, Message = "Responses cannot be published yet, retrying: {Reason}")]
    private partial void LogFailed(string reason);

    [LoggerMessage(Level = LogLevel.Error, Message = "{Count} responses were neither published nor counted: {Reason}")]
    private partial void LogDropped(int count, string reason);

    private sealed record Batch(Guid Id, List<ServedAnswer> Answers);
}
