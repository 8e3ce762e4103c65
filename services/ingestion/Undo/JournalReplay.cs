using System.Text.Json;
using Ecom.Contracts.Catalogue;
using Ecom.Contracts.Orders;
using Ecom.Ingestion.Envelopes;
using Ecom.Ingestion.Orders;
using Ecom.Ingestion.Products;

namespace Ecom.Ingestion.Undo;

/// <summary>Works out what an order or product would be without an import.</summary>
/// <remarks>A journal starts with that import's first entry. Those of later imports get their new states.</remarks>
internal static class JournalReplay
{
    public static OrderHistory Rebuild(OrderHistory current, JournalEntry[] journal)
    {
        var history = journal[0].Before is { } json ? OrderStore.Parse(json) : new() { OrderId = current.OrderId };
        var early = ReadOthers(journal, entry => entry.SetBefore(history))
            .Where(read => OrderBook.Add(history, read) is not null).ToList();
        early.ForEach(read => OrderBook.Add(history, read));

        // Other refunds came with a payment, or cannot be read again without the order.
        var undone = GetEventIds(journal);
        history.Refunds.AddRange(current.Refunds.FindAll(
            report => !undone.Contains(report.Refund.EventId) && !history.Refunds.Exists(report.Repeats)));
        var listed = ReadOthers(journal, _ => { }).Where(read => history.IsPayment() || read.Message is OrderPlaced)
            .SelectMany(read => read.Order.PaymentIds);
        history.PaymentIds.AddRange([.. current.PaymentIds.Intersect(listed).Except(history.PaymentIds)]);
        history.LinkVisit(current.VisitBrowser);
        (history.Version, history.Published) = (current.Version, current.Published);
        (history.IsAwaited, history.GuestEditTimes) = (current.IsAwaited, current.GuestEditTimes);
        history.WasUndone = true;
        return history;
    }

    /// <summary>Gives the payments that an order no longer lists their refunds back.</summary>
    public static void ReleasePayments(OrderHistory current, OrderHistory rebuilt, Dictionary<string, OrderHistory> all)
    {
        foreach (var id in current.PaymentIds.Except(rebuilt.PaymentIds))
        {
            var payment = all[OrderHistory.PaymentPrefix + id];
            payment.Refunds =
                rebuilt.Refunds.FindAll(one => one.PaymentId == id || payment.PaymentIds.Contains(one.PaymentId ?? ""));
            payment.MovedTo = null;
            rebuilt.Refunds.RemoveAll(payment.Refunds.Contains);
        }
    }

    public static ProductRow Rebuild(ProductRow current, JournalEntry[] journal)
    {
        var product = JsonSerializer.Deserialize<ProductRow>(journal[0].Before ?? "null", ProductRow.Json);
        var blank = new ProductRow { ProductId = current.ProductId, Name = current.Name };
        foreach (var read in ReadOthers(journal, entry => entry.SetBefore(product)))
        {
            product = new ProductMerge(product ?? blank, (ProductChanged)read.Message!, read.ProductUpdate!)
                .Apply(out _);
        }

        return product ?? blank with { Active = false, IsUndone = true };
    }

    public static HashSet<Guid> GetEventIds(JournalEntry[] journal) =>
        [.. journal.Where(entry => entry.ImportId == journal[0].ImportId).Select(entry => entry.EventId)];

    private static IEnumerable<ReadEvent> ReadOthers(JournalEntry[] journal, Action<JournalEntry> onFirstOfImport)
    {
        var imports = new HashSet<Guid>();
        foreach (var entry in journal.Where(one => one.ImportId != journal[0].ImportId && one.Report is not null))
        {
            if (entry.ImportId is { } id && imports.Add(id))
            {
                onFirstOfImport(entry);
            }

            yield return WaitingEvent.Deserialize(entry.Report!);
        }
    }
}
