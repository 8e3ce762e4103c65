using Ecom.Contracts.Models;
using Ecom.Messaging.Pages;
using MassTransit;

namespace Ecom.Profiling.Rules;

/// <summary>Requests rules and predictions from the complete history. A duplicate only causes another run.</summary>
internal sealed class HistoryImportedConsumer(RuleStore rules, ArrivingHistoryStore history)
    : IConsumer<HistoryImported>
{
    public async Task Consume(ConsumeContext<HistoryImported> context)
    {
        await rules.RequestRunAsync(context.CancellationToken);
        await history.RequestAsync(context.CancellationToken);
    }
}
