namespace Ecom.Algorithms.Customers;

/// <summary>Picks the values of a row that a forecast is explained by.</summary>
internal static class CustomerReasons
{
    private const int Reasons = 3;

    /// <summary>The strongest first; values that say nearly the same count as one.</summary>
    public static CustomerReason[] Of(ReadOnlySpan<float> row, ReadOnlySpan<double> contributions)
    {
        Span<double> weights = stackalloc double[row.Length];
        weights.Clear();
        for (var at = 0; at < row.Length; at++)
        {
            weights[CustomerRow.ReasonOf[at]] += contributions[at];
        }

        var reasons = new CustomerReason[Reasons];
        for (var rank = 0; rank < Reasons; rank++)
        {
            var most = 0;
            for (var at = 1; at < weights.Length; at++)
            {
                most = Math.Abs(weights[at]) > Math.Abs(weights[most]) ? at : most;
            }

            reasons[rank] = new CustomerReason(CustomerRow.Names[most], Math.Exp(row[most]) - 1, weights[most]);
            weights[most] = 0;
        }

        return reasons;
    }
}
