namespace Ecom.Analytics.Timeline;

/// <summary>What ingestion knows about an order. The edits are oldest first.</summary>
internal sealed record ReportedOrder(
    string OrderId, ProductQuantity[] Lines, string[] PaymentIds, EditFacts[] Edits, string? CancellationReason)
{
    /// <summary>Adds the reason to a cancellation, and returns an order as it was before its edits.</summary>
    public SaleFacts Complete(SaleFacts sale) => sale.Kind switch
    {
        "cancellation" => sale with { Reason = CancellationReason },
        "order" when Edits is [var first, ..] => sale with
        {
            Total = first.PreviousTotal.BaseAmount,
            Lines =
            [
                .. Lines
                    .Concat(Edits.SelectMany(edit => edit.Lines, (_, line) => line with { Quantity = -line.Quantity }))
                    .GroupBy(line => line.ProductId, (id, all) => new ProductQuantity(id, all.Sum(one => one.Quantity)))
                    .Where(line => line.Quantity > 0),
            ],
        },
        _ => sale,
    };
}
