using System.Globalization;
using System.Security.Cryptography;
using System.Text;

namespace Ecom.Fraud.Payments;

/// <summary>
/// Derives deterministic ids, so that a payment gets the same ids however and however often it arrives.
/// </summary>
internal static class PaymentIds
{
    /// <summary>Returns the deduplication id of a payment attempt.</summary>
    public static Guid Attempt(string paymentId) => Create("attempt", paymentId);

    /// <summary>Returns the deduplication id of a payment's outcome.</summary>
    public static Guid Outcome(string paymentId) => Create("outcome", paymentId);

    /// <summary>Returns the message id of the bank's late checks of a payment.</summary>
    public static Guid Checks(string paymentId) => Create("checks", paymentId);

    /// <summary>The id under which a late decline code is counted.</summary>
    public static Guid FraudDecline(string paymentId) => Create("fraud-decline", paymentId);

    /// <summary>Returns the deduplication id of the fields that a later report added to a payment.</summary>
    public static Guid Evidence(string paymentId, string[] fields) =>
        Create($"evidence {string.Join(' ', fields)}", paymentId);

    /// <summary>Returns the deduplication id of a payment's label, regardless of its source.</summary>
    public static Guid Label(string paymentId, bool fraud) => Create(fraud ? "fraud" : "genuine", paymentId);

    /// <summary>Returns the deduplication id of a label that is applied again after it had been changed.</summary>
    /// <param name="paymentId">The payment.</param>
    /// <param name="earlier">The number of labels counted before.</param>
    public static Guid LabelAgain(string paymentId, int earlier) =>
        Create(string.Create(CultureInfo.InvariantCulture, $"verdict {earlier}"), paymentId);

    /// <summary>Returns the id of the label for a payment that was not disputed in time.</summary>
    public static Guid Matured(string paymentId) => Create("matured", paymentId);

    /// <summary>Returns the id under which a payment is recorded as erased, to keep out its late disputes.</summary>
    public static string Erased(string paymentId) => $"payment\n{paymentId}";

    /// <summary>Returns the message id of the published decision.</summary>
    public static Guid Scored(string paymentId) => Create("scored", paymentId);

    /// <summary>Returns the id of the alert and of its messages.</summary>
    public static Guid Alert(string paymentId) => Create("alert", paymentId);

    /// <summary>Returns the id of the alert update that produced a version.</summary>
    public static Guid AlertUpdate(Guid alertId, int version) =>
        Create("alert update", string.Create(CultureInfo.InvariantCulture, $"{alertId}:{version}"));

    /// <summary>Returns the id of the case that a payment's alert opens.</summary>
    public static Guid Case(string paymentId) => Create("case", paymentId);

    /// <summary>Returns the id of the ring that a payment creates.</summary>
    public static Guid Ring(string paymentId) => Create("ring", paymentId);

    /// <summary>Returns the id of a ring that is split off another, based on one of its customers.</summary>
    public static Guid RingPart(Guid ringId, string customer) => Create("ring part", $"{ringId}:{customer}");

    /// <summary>Returns the id of the case update that produced a version.</summary>
    public static Guid CaseUpdate(Guid caseId, int version) =>
        Create("case update", string.Create(CultureInfo.InvariantCulture, $"{caseId}:{version}"));

    /// <summary>Returns the id of the training run that is requested when a model version is suspended.</summary>
    public static Guid Training(int version, DateTimeOffset suspendedAt) =>
        Create("training", string.Create(CultureInfo.InvariantCulture, $"{version}:{suspendedAt.UtcTicks}"));

    /// <summary>Returns the message id of a model version's outcomes up to a point in time.</summary>
    public static Guid Outcomes(int version, DateTimeOffset to) =>
        Create("outcomes", string.Create(CultureInfo.InvariantCulture, $"{version}:{to.UtcTicks}"));

    // A version 8 (custom) UUID built from a SHA-256 hash.
    private static Guid Create(string domain, string paymentId)
    {
        var hash = SHA256.HashData(Encoding.UTF8.GetBytes($"ecom fraud {domain}:{paymentId}")).AsSpan(0, 16);
        hash[6] = (byte)((hash[6] & 0x0F) | 0x80);
        hash[8] = (byte)((hash[8] & 0x3F) | 0x80);
        return new Guid(hash, bigEndian: true);
    }
}
