using Ecom.Contracts.Models;
using MassTransit;

namespace Ecom.Fraud.Scoring;

/// <summary>
/// Updates the challenger after a training run. Idempotent: it reads the current state from the training service.
/// </summary>
internal sealed class ModelTrainedConsumer(TrainingModels training, ModelStore models) : IConsumer<ModelTrained>
{
    public async Task Consume(ConsumeContext<ModelTrained> context)
    {
        if (context.Message.Model == CurrentModels.Name)
        {
            await models.SetChallengerAsync(
                await training.FindChallengerAsync(context.CancellationToken), context.CancellationToken);
        }
    }
}
