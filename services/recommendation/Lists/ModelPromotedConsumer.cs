using Ecom.Contracts.Models;
using Ecom.Messaging;
using Ecom.Recommendation.Ratings;
using MassTransit;

namespace Ecom.Recommendation.Lists;

/// <summary>
/// Requests a new generation for a promoted model, which the refresh job builds, or stores a promoted rating model.
/// </summary>
internal sealed class ModelPromotedConsumer(GenerationStore generations, RatingStore ratings) : IConsumer<ModelPromoted>
{
    public Task Consume(ConsumeContext<ModelPromoted> context) => context.Message.Model switch
    {
        Composition.Model => generations.RequestAsync(
            InboxEntry.From(context), context.Message, context.CancellationToken),
        Composition.RatingsModel => ratings.PromoteAsync(context.Message, context.CancellationToken),
        _ => Task.CompletedTask,
    };
}
