using Ecom.Algorithms.Customers;

namespace Ecom.Algorithms.Trees;

/// <summary>Customers at origins: what was known of each before, and what they spent in the days after.</summary>
/// <param name="Width">Values of a row.</param>
/// <param name="Rows">Row by row, as <see cref="CustomerRow.Fill"/> makes them.</param>
/// <param name="Spent">One for each row.</param>
internal sealed record CustomerExamples(int Width, List<float> Rows, List<double> Spent)
{
    private const long Day = 86_400_000;

    /// <summary>An example for each origin and each customer who had ordered before it.</summary>
    public static CustomerExamples Of(IReadOnlyList<CustomerPast> customers, long[] origins, int days)
    {
        var width = customers.Any(own => own.Visits.Length > 0) ? CustomerRow.Names.Count : CustomerRow.OfOrders;
        var examples = new CustomerExamples(width, [], []);
        var row = new float[width];
        foreach (var origin in origins)
        {
            foreach (var (orders, visits) in customers)
            {
                if (CustomerRow.Fill(row, orders, visits, origin))
                {
                    examples.Rows.AddRange(row);
                    examples.Spent.Add(orders
                        .Where(order => order.AtMs >= origin && order.AtMs < origin + (days * Day))
                        .Sum(order => order.Value));
                }
            }
        }

        return examples;
    }
}
