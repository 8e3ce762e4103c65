using Ecom.Contracts.Models;
using Ecom.Messaging;
using Ecom.Recommendation.Ratings;
using Ecom.Recommendation.Rollouts;
using MassTransit;

namespace Ecom.Recommendation.Refresh;

/// <summary>Rolls out a promoted recommendation model, or stores a promoted rating model.</summary>
internal sealed class ModelPromotedConsumer(RolloutStore rollouts, CurrentRatings ratings) : IConsumer<ModelPromoted>
{
    public Task Consume(ConsumeContext<ModelPromoted> context)
    {
        var (model, cancellation) = (context.Message, context.CancellationToken);
        return model.Model switch
        {
            Composition.Model => rollouts.PromoteAsync(InboxEntry.From(context), model, cancellation),
            Composition.RatingsModel => ratings.PromoteAsync(
                model.Version, model.ArtefactPath, model.ArtefactSha256, model.PromotedAt, cancellation),
            _ => Task.CompletedTask,
        };
    }
}
