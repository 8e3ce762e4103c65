using Ecom.Messaging;

namespace Ecom.UnitTests.Messaging;

public sealed class PagingTests
{
    private const string Order = "Orders.OrderPlaced";
    private const string Payment = "Payments.PaymentAttempted";
    private const string Erasure = "Customers.CustomerErased";

    [Fact]
    public void A_live_page_ends_with_its_trace_and_has_no_erasure()
    {
        OutboxRow[] rows =
        [
            .. Rows(Payment, 2), .. Rows(Order, 4), .. Rows(Erasure, 4), .. Rows(Payment, 5, trace: "a"),
            .. Rows(Payment, 2),
        ];

        var deliveries = OutboxPublisher.Divide(rows).ToArray();

        Assert.Equal([6, 1, 1, 1, 1, 5, 1, 1], deliveries.Select(some => some.Length));
        Assert.Equal(rows, deliveries.SelectMany(some => some));
    }

    [Fact]
    public void A_page_of_history_ends_only_when_it_is_full()
    {
        OutboxRow[] rows = [.. Rows(Order, 2, "a", bytes: 300_000), .. Rows(Payment, 4, "b", bytes: 300_000)];

        var deliveries = OutboxPublisher.Divide(rows.Select(row => row with { IsBulk = true }));

        Assert.Equal([4, 2], deliveries.Select(some => some.Length));
    }

    [Fact]
    public void The_end_of_an_import_has_a_page_of_its_own()
    {
        OutboxRow[] rows = [.. Rows(Order, 2), .. Rows("Models.HistoryImported", 1), .. Rows(Order, 3)];

        var deliveries = OutboxPublisher.Divide(rows.Select(row => row with { IsBulk = true }));

        Assert.Equal([2, 1, 3], deliveries.Select(some => some.Length));
    }

    private static IEnumerable<OutboxRow> Rows(string type, int count, string? trace = null, int bytes = 2) =>
        Enumerable.Range(0, count)
            .Select(_ => new OutboxRow(Guid.NewGuid(), $"Ecom.Contracts.{type}, Contracts", new byte[bytes], trace));
}
