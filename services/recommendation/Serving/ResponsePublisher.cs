using System.Threading.Channels;
using Ecom.Hosting.Jobs;
using Ecom.Recommendation.Outcomes;
using Ecom.Recommendation.Responses;
using Ecom.Storage.Postgres;

namespace Ecom.Recommendation.Serving;

/// <summary>
/// Collects served responses and publishes them in batches off the request path, so that outcomes can be joined to
/// them.
/// </summary>
/// <remarks>
/// The queue is bounded. If the database stays unavailable, the oldest responses are dropped and counted, so requests
/// never wait for it.
/// </remarks>
internal sealed partial class ResponsePublisher(ResponseStore store, ILogger<ResponsePublisher> logger)
    : BackgroundService
{
    // Large enough for a full interval, because a transaction's cost depends more on its visitors and slices than on
    // its responses.
    private const int MaxBatchSize = 5_000;
    private static readonly TimeSpan _interval = TimeSpan.FromMilliseconds(500);

    private readonly Channel<ServedResponse> _waiting = Channel.CreateBounded<ServedResponse>(
        new BoundedChannelOptions(10_000) { FullMode = BoundedChannelFullMode.DropOldest },
        _ => Telemetry.ServedDropped.Add(1));

    private readonly Outage _outage = new();
    private Batch? _pending;

    /// <summary>Whether no response is waiting to be stored.</summary>
    public bool IsIdle => _waiting.Reader.Count == 0 && _pending is null;

    public void Add(ServedResponse response) => _waiting.Writer.TryWrite(response);

    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        await base.StopAsync(cancellationToken);
        await PublishAsync(min: 1, cancellationToken);
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var ticks = new SharedTicks(_interval);
        while ((_pending is not null || await _waiting.Reader.WaitToReadAsync(stoppingToken))
            && await ticks.WaitAsync(stoppingToken))
        {
            try
            {
                await PublishAsync(min: MaxBatchSize, stoppingToken);
            }
            catch (Exception error) when (!stoppingToken.IsCancellationRequested)
            {
                if (_outage.ShouldLog(error))
                {
                    LogFailed(error.Message);
                }
            }
        }
    }

    // Publishes one batch, and continues while at least the given number of responses is waiting.
    private async Task PublishAsync(int min, CancellationToken cancellation)
    {
        while ((_pending ??= TakeBatch()) is var (id, responses))
        {
            try
            {
                await store.PublishAsync(id, responses, cancellation);
                _outage.TryEnd();
            }
            catch (Exception error) when (!IsTemporary(error))
            {
                // A retry would fail again and block all later batches.
                Telemetry.ServedDropped.Add(responses.Count);
                LogDropped(responses.Count, error.Message);
            }

            _pending = null;
            if (_waiting.Reader.Count < min)
            {
                return;
            }
        }
    }

    private static bool IsTemporary(Exception error) =>
        error is OperationCanceledException || PostgresFailure.IsTransient(error) || PostgresFailure.IsReadOnly(error);

    private Batch? TakeBatch()
    {
        var responses = new List<ServedResponse>();
        while (responses.Count < MaxBatchSize && _waiting.Reader.TryRead(out var response))
        {
            responses.Add(response);
        }

        return responses.Count == 0 ? null : new Batch(Guid.CreateVersion7(), responses);
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Responses cannot be published yet, retrying: {Reason}")]
    private partial void LogFailed(string reason);

    [LoggerMessage(Level = LogLevel.Error, Message = "{Count} responses were neither published nor counted: {Reason}")]
    private partial void LogDropped(int count, string reason);

    private sealed record Batch(Guid Id, List<ServedResponse> Responses);
}
