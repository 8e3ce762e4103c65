using Ecom.Messaging;

namespace Ecom.UnitTests.Messaging;

public sealed class BundlingTests
{
    private static readonly HashSet<string> _bundled = ["Shop:Order", "Shop:Payment"];

    [Fact]
    public void Messages_of_a_type_keep_their_order_whatever_is_bundled()
    {
        OutboxRow[] rows =
        [
            .. Rows("Payment", 2), .. Rows("Order", 4), .. Rows("Payment", 100), .. Rows("View", 4),
            .. Rows("Payment", 5, trace: "a"), .. Rows("Payment", 1),
        ];

        var deliveries = OutboxPublisher.Deliveries(rows, _bundled).ToLookup(some => some[0].Exchange);

        Assert.Equal([100, 1, 1, 5, 1], deliveries["Shop:Payment"].Select(some => some.Length));
        Assert.Equal([4], deliveries["Shop:Order"].Select(some => some.Length));
        Assert.Equal([1, 1, 1, 1], deliveries["Shop:View"].Select(some => some.Length));
        Assert.Equal(
            rows.Where(row => row.Exchange == "Shop:Payment"), deliveries["Shop:Payment"].SelectMany(some => some));
    }

    [Fact]
    public void Large_messages_fill_a_bundle_sooner()
    {
        var deliveries = OutboxPublisher.Deliveries([.. Rows("Order", 10, bytes: 50_000)], _bundled);

        Assert.Equal([6, 4], deliveries.Select(some => some.Length));
    }

    private static IEnumerable<OutboxRow> Rows(string type, int count, string? trace = null, int bytes = 2) =>
        Enumerable.Range(0, count)
            .Select(_ => new OutboxRow(Guid.NewGuid(), $"Shop.{type}, Contracts", new byte[bytes], trace));
}
