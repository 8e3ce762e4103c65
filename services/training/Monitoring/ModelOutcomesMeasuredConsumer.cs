using System.Diagnostics;
using Ecom.Contracts.Models;
using Ecom.Messaging;
using MassTransit;

namespace Ecom.Training.Monitoring;

/// <summary>
/// Stores the live quality of versions. If the champion's quality drops, publishes that and retrains it.
/// </summary>
internal sealed class ModelOutcomesMeasuredConsumer(QualityStore quality) : IConsumer<ModelOutcomesMeasured>
{
    public async Task Consume(ConsumeContext<ModelOutcomesMeasured> context)
    {
        var found = await quality.AddOnceAsync(
            InboxEntry.From(context), context.Message, context.CancellationToken);
        foreach (var one in found)
        {
            Telemetry.Degradations.Add(
                1, new TagList { { "ecom.model", context.Message.Model }, { "ecom.metric", one.Metric } });
        }
    }
}
