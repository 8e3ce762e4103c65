using Ecom.Contracts.Models;
using Ecom.Messaging;
using Ecom.Recommendation.Ratings;
using Ecom.Recommendation.Rollouts;
using MassTransit;

namespace Ecom.Recommendation.Refresh;

/// <summary>Rolls out a promoted recommendation model, or stores a promoted rating model.</summary>
internal sealed class ModelPromotedConsumer(RolloutStore rollouts, RatingStore ratings) : IConsumer<ModelPromoted>
{
    public Task Consume(ConsumeContext<ModelPromoted> context) => context.Message.Model switch
    {
        Composition.Model => rollouts.PromoteAsync(
            InboxEntry.From(context), context.Message, context.CancellationToken),
        Composition.RatingsModel => ratings.PromoteAsync(context.Message, context.CancellationToken),
        _ => Task.CompletedTask,
    };
}
