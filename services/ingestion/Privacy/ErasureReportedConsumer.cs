using Ecom.Contracts.Privacy;
using MassTransit;

namespace Ecom.Ingestion.Privacy;

/// <summary>Adds a service's report to the register. Duplicates and message order do not matter.</summary>
internal sealed class ErasureReportedConsumer(RequestStore requests) : IConsumer<ErasureReported>
{
    public Task Consume(ConsumeContext<ErasureReported> context) =>
        requests.RecordAsync(context.Message, context.CancellationToken);
}
