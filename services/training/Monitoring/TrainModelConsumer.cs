using Ecom.Contracts.Models;
using Ecom.Messaging;
using Ecom.Training.Runs;
using Ecom.Training.Trainers;
using MassTransit;

namespace Ecom.Training.Monitoring;

/// <summary>Queues a run for a training request. A background job performs the training.</summary>
/// <remarks>It is idempotent through the inbox and through the run ID, which the API also uses.</remarks>
internal sealed class TrainModelConsumer(RunStore runs, RetrainingStore retraining) : IConsumer<TrainModel>
{
    public async Task Consume(ConsumeContext<TrainModel> context)
    {
        var message = context.Message;
        var trainer = TrainerCatalogue.Find(message.Trainer)
            ?? throw new UnusableMessageException(
                $"There is no trainer '{message.Trainer}'. Known: {TrainerCatalogue.Names}.");
        var run = NewRun.From(trainer, message.Reason, nameof(TrainModel)) with { RunId = message.RunId };
        await (message.Retrain
            ? retraining.QueueAfterPauseAsync(InboxEntry.From(context), run, context.CancellationToken)
            : runs.QueueOnceAsync(InboxEntry.From(context), run, context.CancellationToken));
    }
}
