using Ecom.Contracts.Models;
using MassTransit;

namespace Ecom.Fraud.Scoring;

/// <summary>Adopts a model version after a promotion or rollback. Idempotent: the newest message wins.</summary>
internal sealed class ModelPromotedConsumer(ModelStore models) : IConsumer<ModelPromoted>
{
    public Task Consume(ConsumeContext<ModelPromoted> context) =>
        context.Message.Model == CurrentModels.Name
            ? models.PromoteAsync(context.Message, context.CancellationToken)
            : Task.CompletedTask;
}
