using Ecom.Training.Runs;

namespace Ecom.Training.Data;

/// <summary>Reads and checks the lines of payments that the fraud service sends.</summary>
internal static class PaymentReader
{
    private const int ReportedAtOnce = 50_000;

    /// <summary>The head, and the payments but for those that were refused and have no label.</summary>
    /// <exception cref="TrainingException">There are no payments, or a line is none.</exception>
    public static async Task<(PaymentLine Head, List<Payment> Payments)> ReadAsync(
        IAsyncEnumerable<PaymentLine> lines, string source, Action<int> report, CancellationToken cancellation)
    {
        PaymentLine? head = null;
        var payments = new List<Payment>();
        await foreach (var line in lines.WithCancellation(cancellation))
        {
            if (head is null)
            {
                head = line is { Names.Count: > 0, Unlabelled: not null, LabelMaturityDays: > 0 }
                    ? line
                    : throw new TrainingException(
                        $"{source} does not begin with the names of the features: update the fraud service.");
            }
            else if (line.Values?.Length != head.Names!.Count)
            {
                throw new TrainingException($"Row {payments.Count + 2} of {source} has {line.Values?.Length ?? 0} "
                    + $"values for {head.Names.Count} names. Look at the fraud service.");
            }
            else if (!line.Refused || line.Labels.Count > 0)
            {
                payments.Add(new Payment(line));
                if (payments.Count % ReportedAtOnce == 0)
                {
                    report(payments.Count);
                }
            }
        }

        if (payments.Count == 0)
        {
            throw new TrainingException(
                $"There are no payments yet ({source}). Import a history that has payments, or send events first.");
        }

        return (head!, payments);
    }
}
