using Ecom.Contracts.Models;
using Ecom.Forecasting.Runs;
using Ecom.Storage.Orders;
using MassTransit;

namespace Ecom.Forecasting.Refresh;

/// <summary>Requests forecasts from the complete history. A duplicate only causes another run.</summary>
internal sealed class HistoryImportedConsumer(RunStore runs, ArrivingHistoryStore history) : IConsumer<HistoryImported>
{
    public async Task Consume(ConsumeContext<HistoryImported> context)
    {
        await runs.RequestFreshRunAsync(context.CancellationToken);
        await history.ClearAsync(context.CancellationToken);
    }
}
