using Ecom.Contracts.Profiles;
using Ecom.Messaging;
using MassTransit;

namespace Ecom.Analytics.Messages;

/// <summary>Stores the segment of a customer whose profile changed.</summary>
[Batched]
internal sealed class CustomerProfileChangedConsumer(SalesWriter sales) : IConsumer<CustomerProfileChanged>
{
    public Task Consume(ConsumeContext<CustomerProfileChanged> context) =>
        sales.RecordAsync(context.Message, context.CancellationToken);
}
