using Ecom.Contracts.Models;
using Ecom.Profiling.Segments;
using MassTransit;

namespace Ecom.Profiling.Predictions;

/// <summary>
/// Adopts promoted models. After a new segmentation, the profile job reassigns every customer. Idempotent: the newest
/// message wins.
/// </summary>
internal sealed class ModelPromotedConsumer(SegmentStore segments, PredictionStore predictions)
    : IConsumer<ModelPromoted>
{
    public Task Consume(ConsumeContext<ModelPromoted> context) =>
        context.Message.Model switch
        {
            Composition.SegmentsModel => segments.PromoteAsync(context.Message, context.CancellationToken),
            CurrentPurchases.Model => predictions.PromoteAsync(context.Message, context.CancellationToken),
            _ => Task.CompletedTask,
        };
}
