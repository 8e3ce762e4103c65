using Ecom.Contracts.Payments;
using Ecom.Fraud.Decisions;
using Ecom.Messaging;
using MassTransit;

namespace Ecom.Fraud.Screening;

/// <summary>Applies a late bank result. Idempotent: a result that is already known changes nothing.</summary>
[Batched]
internal sealed class BankResultReportedConsumer(FraudEngine engine, DecisionStore store, WaitingResultStore waiting)
    : IConsumer<BankResultReported>
{
    public async Task Consume(ConsumeContext<BankResultReported> context)
    {
        var (message, cancellation) = (context.Message, context.CancellationToken);
        var result = new BankResult
        {
            ThreeDsResult = message.Authentication,
            CvcResult = message.CodeCheck,
            AvsResult = message.AddressCheck,
            ProviderRisk = message.ProviderRisk,
            DeclineCode = message.DeclineCode,
            Succeeded = message.Succeeded,
            OrderId = message.OrderId,
        };
        if (message.Report is { } report && await store.FindPaymentAsync(report.PaymentId, cancellation) is not null)
        {
            await engine.DecideAsync(report, Arrival.Bus, cancellation);
        }
        else if (await engine.ReviseAsync(message.PaymentId, result, Arrival.Bus, cancellation) is null)
        {
            await waiting.AddAsync(message.PaymentId, result, cancellation);
        }
    }
}
