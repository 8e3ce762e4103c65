using Ecom.Contracts.Models;
using Ecom.Messaging.Pages;
using MassTransit;

namespace Ecom.Forecasting.Refresh;

/// <summary>Requests forecasts from the complete history. A duplicate only causes another run.</summary>
internal sealed class HistoryImportedConsumer(ArrivingHistoryStore history) : IConsumer<HistoryImported>
{
    public Task Consume(ConsumeContext<HistoryImported> context) => history.RequestAsync(context.CancellationToken);
}
