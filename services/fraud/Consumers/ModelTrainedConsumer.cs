using Ecom.Contracts.Models;
using Ecom.Fraud.Scoring;
using Ecom.Fraud.Storage;
using MassTransit;

namespace Ecom.Fraud.Consumers;

/// <summary>
/// Updates the challenger after a training run. Idempotent: it reads the current state from the training service.
/// </summary>
internal sealed class ModelTrainedConsumer(TrainingModels training, ModelStore models) : IConsumer<ModelTrained>
{
    public async Task Consume(ConsumeContext<ModelTrained> context)
    {
        if (context.Message.Model == CurrentModels.Name)
        {
            await models.ChallengeAsync(
                await training.FindChallengerAsync(context.CancellationToken), context.CancellationToken);
        }
    }
}
