using Ecom.Contracts.Payments;
using Ecom.Fraud.Decisions;

namespace Ecom.Fraud.Screening;

/// <summary>Applies a late bank result. Idempotent: a result that is already known changes nothing.</summary>
internal sealed class BankResultWriter(FraudEngine engine, DecisionStore store, WaitingResultStore waiting)
{
    public async Task RecordAsync(BankResultReported message, CancellationToken cancellation)
    {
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
