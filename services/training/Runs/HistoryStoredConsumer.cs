using Ecom.Contracts.Models;
using Ecom.Messaging;
using Ecom.Training.Trainers;
using MassTransit;

namespace Ecom.Training.Runs;

/// <summary>Trains the first models for which the history has data. The inbox makes it idempotent.</summary>
internal sealed class HistoryStoredConsumer(RunStore runs) : IConsumer<HistoryStored>
{
    // With little data, the blend and the trees may lose to their baselines, so those are queued too. A
    // promoted version removes the runs of the baselines that it has beaten.
    private static readonly (string Trainer, string[] Kinds)[] _trainers =
    [
        ("blend", ["OrderPlaced", "ProductViewed"]),
        ("item-knn", ["OrderPlaced", "ProductViewed"]),
        ("segments", ["OrderPlaced"]),
        ("purchases", ["OrderPlaced"]),
        ("fraud-trees", ["PaymentAttempted"]),
        ("fraud-logistic", ["PaymentAttempted"]),
    ];

    public Task Consume(ConsumeContext<HistoryStored> context) => runs.QueueFirstAsync(
        InboxEntry.From(context),
        from one in _trainers
        where one.Kinds.Intersect(context.Message.Kinds).Any()
        select NewRun.From(TrainerCatalogue.Find(one.Trainer)!, "import", "import"),
        context.CancellationToken);
}
