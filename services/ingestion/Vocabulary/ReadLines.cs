using Ecom.Contracts.Orders;
using Ecom.Ingestion.Envelopes;

namespace Ecom.Ingestion.Vocabulary;

/// <summary>Lines after reading.</summary>
/// <param name="Lines">Valid lines, a product once, in the order of their first appearance.</param>
/// <param name="Amount">What the valid lines cost together, in minor units.</param>
/// <param name="Rejected">Lines that were refused.</param>
/// <param name="Count">Lines as sent.</param>
internal sealed record ReadLines(
    IReadOnlyList<OrderLine> Lines, long Amount, IReadOnlyList<RejectedLine> Rejected, int Count)
{
    /// <summary>No line that could be read, of <paramref name="count"/> that were sent.</summary>
    public static ReadLines None(int count) => new([], 0, [], count);
}
