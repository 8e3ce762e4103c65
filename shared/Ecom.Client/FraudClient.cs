namespace Ecom.Client;

/// <summary>Screens the payments of a checkout. It is thread-safe, and its requests can be repeated.</summary>
/// <param name="http">A client with the fraud service's address and an API key with the assess scope.</param>
/// <exception cref="EcomRequestException">
/// Thrown by any method if the request is rejected or the service is unavailable. There is no fallback decision.
/// </exception>
public sealed class FraudClient(HttpClient http)
{
    private readonly JsonRequests _requests = new(http);

    /// <summary>Gets the decision on a payment. Call it before you charge the card.</summary>
    public Task<PaymentDecision> AssessAsync(PaymentAttempt payment, CancellationToken cancellation = default) =>
        _requests.SendAsync<PaymentDecision>(HttpMethod.Post, "v1/assess", payment, cancellation);

    /// <summary>Reports what the bank said about an assessed payment, and gets the revised decision.</summary>
    public Task<PaymentDecision> ReportBankResultAsync(
        string paymentId, PaymentBankResult result, CancellationToken cancellation = default) =>
        _requests.SendAsync<PaymentDecision>(
            HttpMethod.Post, $"v1/decisions/{Uri.EscapeDataString(paymentId)}/bank-result", result, cancellation);
}

/// <summary>The decision on a payment.</summary>
/// <param name="PaymentId">The payment's id.</param>
/// <param name="Decision">"Allow", "Review", "Block" or, if the checkout can ask for 3-D Secure, "StepUp".</param>
/// <param name="Risk">The estimated risk. Null if the decision was stored without it.</param>
/// <param name="Reasons">The reasons, strongest first.</param>
/// <param name="AlertId">The alert that the payment raised or joined.</param>
/// <param name="Degraded">Whether the history of earlier payments was incomplete or unavailable.</param>
public sealed record PaymentDecision(
    string PaymentId,
    string Decision,
    DecisionRisk? Risk,
    IReadOnlyList<DecisionReason> Reasons,
    Guid? AlertId,
    bool Degraded)
{
    /// <summary>The fields that could not be used. Log them, because rules that need them do not match.</summary>
    public IReadOnlyList<string> Ignored { get; init; } = [];
}

/// <summary>The estimated risk of a payment.</summary>
/// <param name="Level">"low", "elevated" or "high".</param>
/// <param name="Probability">The probability of fraud. Unless it is calibrated, it only ranks payments.</param>
/// <param name="Calibrated">Whether the probability was fitted to the shop's own frauds.</param>
/// <param name="LiabilityShift">Whether 3-D Secure has made the card's issuer liable for fraud.</param>
public sealed record DecisionRisk(string? Level, double Probability, bool Calibrated, bool LiabilityShift);

/// <summary>A reason for a decision. Do not show it to the buyer.</summary>
/// <param name="Code">The code of the rule.</param>
/// <param name="Text">The reason as a sentence.</param>
public sealed record DecisionReason(string Code, string Text);
