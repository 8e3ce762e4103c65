using Ecom.Contracts.Models;
using Ecom.Profiling.Segments;
using MassTransit;

namespace Ecom.Profiling.Predictions;

/// <summary>
/// Adopts promoted models. After a new segmentation, the profile job reassigns every customer. Idempotent: the newest
/// message wins.
/// </summary>
internal sealed class ModelPromotedConsumer(CurrentSegments segments, CurrentPurchases purchases)
    : IConsumer<ModelPromoted>
{
    public Task Consume(ConsumeContext<ModelPromoted> context)
    {
        var (model, cancellation) = (context.Message, context.CancellationToken);
        return model.Model switch
        {
            Composition.SegmentsModel => segments.PromoteAsync(
                model.Version, model.ArtefactPath, model.ArtefactSha256, model.PromotedAt, cancellation),
            CurrentPurchases.Model => purchases.PromoteAsync(
                model.Version, model.ArtefactPath, model.ArtefactSha256, model.PromotedAt, cancellation),
            _ => Task.CompletedTask,
        };
    }
}
