using Ecom.Ingestion.Cleaning;
using Ecom.Ingestion.Envelopes;
using Ecom.Messaging;
using Ecom.Storage.Jobs;
using Microsoft.Extensions.Options;

namespace Ecom.Ingestion.Events;

/// <summary>Replays the rejected events whose order or exchange rate has arrived.</summary>
internal sealed class WaitingEventJob(
    RejectionStore rejections,
    EventWriter writer,
    MoneyConverter money,
    OutboxMonitor outbox,
    IOptions<IngestionOptions> options,
    TimeProvider clock,
    Leases leases,
    ILogger<WaitingEventJob> logger) : LeasedJob("waiting-events", TimeSpan.FromSeconds(2), leases, logger)
{
    private const int BatchSize = 200;

    public override IReadOnlyList<string> Tables => ["rejections"];

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        // Half of the backlog is left to live events.
        while (outbox.Rows * 2 < options.Value.MaxBacklog
            && await rejections.ListReadyAsync(money.GetFirstDays(), BatchSize, cancellation) is { Count: > 0 } ready
            && await writer.WriteAsync([.. ready.Select(Read)], cancellation) is { } outcomes)
        {
            IngestionTelemetry.Received(outcomes);
        }
    }

    private ReadEvent Read(StoredRejection rejection)
    {
        var read = WaitingEvent.Deserialize(rejection.Parsed!);
        return read with
        {
            Replay = new RejectionReplay(rejection.Id, false, false, clock.GetUtcNow(), Audit: null),
            Message = rejection.WaitsFor == WaitingEvent.Ready
                ? read.Message
                : Amounts.Replace(read.Message!, amount => money.ToMoney(
                    amount.Amount,
                    amount.Currency,
                    money.Rate(amount.Currency, read.OccurredAt)
                        ?? throw new InvalidOperationException($"The rate of {amount.Currency} was just removed."))),
        };
    }
}
