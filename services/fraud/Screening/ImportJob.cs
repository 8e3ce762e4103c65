using Ecom.Contracts.Models;
using Ecom.Features;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Features;
using Ecom.Fraud.Imports;
using Ecom.Fraud.Labels;
using Ecom.Messaging;
using Ecom.Messaging.Failures;
using Ecom.OnlineState;
using Ecom.Storage.Jobs;
using Ecom.Storage.Postgres;
using Npgsql;
using StackExchange.Redis;

namespace Ecom.Fraud.Screening;

/// <summary>
/// Processes an imported history in event-time order. Like a live payment, each imported payment is assessed only on
/// earlier events, so models can be trained on the results.
/// </summary>
/// <remarks>After a failure the page is processed again. Existing decisions and counts are not changed.</remarks>
internal sealed class ImportJob(
    ImportQueueStore queue,
    FeatureSet set,
    FeatureWriter writer,
    FraudEngine engine,
    DisputeStore disputes,
    LabelFeatureWriter labelState,
    Generations generations,
    LateFailures failures,
    Outbox outbox,
    Leases leases,
    ILogger<ImportJob> logger) : LeasedJob("imports", TimeSpan.FromSeconds(0.5), leases, logger)
{
    private const int BatchSize = 1_000;

    // Imports pause while the online state is lost, because models are not trained on degraded decisions.
    private bool IsLost => generations.Active.IsLost;

    public override IReadOnlyList<string> Tables => ["imported_messages", "arriving_history", "generations"];

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        while (!IsLost && await queue.ReadAsync(BatchSize, cancellation) is { Messages.Count: > 0 } page)
        {
            var steps = (await ReadStepsAsync(page, cancellation)).ToLookup(step => step.AtMs <= page.UntilMs);
            foreach (var round in ImportRounds.Split(steps[true].Where(step => step.End is null), set))
            {
                if (IsLost)
                {
                    return;
                }

                await ProcessOrParkAsync(round, cancellation);
            }

            if (steps[true].Any(step => step.End?.Kinds.Contains("PaymentAttempted") == true))
            {
                var stored = new HistoryStored { EventId = Guid.NewGuid(), Kinds = ["PaymentAttempted"] };
                await outbox.AddAsync(new(stored.EventId, stored) { IsBulk = true }, cancellation);
            }

            await queue.AdvanceAsync(page, steps[false], cancellation);
        }
    }

    // An unavailable or slow server pauses the import, but a message that fails on its own must not stop it.
    private static bool IsOutage(Exception error) => error switch
    {
        RedisServerException => error.Message.Split(' ')[0] is not ("ERR" or "WRONGTYPE"),
        OperationCanceledException or TimeoutException or RedisException => true,
        PostgresException { SqlState: PostgresErrorCodes.QueryCanceled } => true,
        _ => PostgresFailure.Describe(error) is not null,
    };

    private async Task<List<ImportStep>> ReadStepsAsync(ImportPage page, CancellationToken cancellation)
    {
        var steps = new List<ImportStep>();
        foreach (var message in page.Messages)
        {
            try
            {
                steps.AddRange(ImportStep.From(message, message.Read(), set).Where(step => step.AtMs >= message.AtMs));
            }
            catch (Exception error) when (error is not OutOfMemoryException)
            {
                await ParkAsync(message, error, cancellation);
            }
        }

        return steps;
    }

    private Task ParkAsync(ImportedMessage message, Exception error, CancellationToken cancellation) =>
        failures.ParkAsync(message.MessageId, message.Contract, message.Body, error, cancellation);

    private async Task ProcessOrParkAsync(IReadOnlyList<ImportStep> round, CancellationToken cancellation)
    {
        try
        {
            await ProcessAsync(round, cancellation);
        }
        catch (Exception error) when (!IsOutage(error) && round is [{ Message: var message }])
        {
            await ParkAsync(message, error, cancellation);
        }
        catch (Exception error) when (!IsOutage(error))
        {
            foreach (var step in round.OrderBy(step => step.Payment is not null))
            {
                await ProcessOrParkAsync([step], cancellation);
            }
        }
    }

    private async Task ProcessAsync(IReadOnlyList<ImportStep> round, CancellationToken cancellation)
    {
        var counted = round.ToLookup(step => step.IsSighting);
        await writer.RecordAsync(
            [
                new ReceivedMessage(Guid.NewGuid(), [.. counted[true].SelectMany(step => step.Events)]),
                .. counted[false].Select(step => new ReceivedMessage(step.Message.MessageId, step.Events)),
            ],
            cancellation);
        if (round.Any(step => step.Dispute is not null))
        {
            var before = await labelState.ReadNewestAsync(cancellation);
            foreach (var step in round.Where(step => step.Dispute is not null))
            {
                await disputes.RecordAsync(step.Dispute!, cancellation);
            }

            await labelState.CountAsync(before, int.MaxValue, cancellation);
        }

        if (round.Select(step => step.Payment).OfType<PendingPayment>().ToArray() is { Length: > 0 } payments)
        {
            await engine.DecideTogetherAsync(payments, cancellation);
        }
    }
}
