using Ecom.Contracts.Models;
using Ecom.Forecasting.Runs;
using MassTransit;

namespace Ecom.Forecasting.Refresh;

/// <summary>Requests forecasts from the complete history. A duplicate only causes another run.</summary>
internal sealed class HistoryImportedConsumer(RunStore runs) : IConsumer<HistoryImported>
{
    public Task Consume(ConsumeContext<HistoryImported> context) =>
        runs.RequestFreshRunAsync(context.CancellationToken);
}
