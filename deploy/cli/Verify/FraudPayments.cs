using Ecom.Cli.Demo;

namespace Ecom.Cli.Verify;

/// <summary>A payment and the entities that it counts towards.</summary>
internal sealed record CountedPayment(LogEvent Event, string? Customer, string? Browser, string? Card, string? Device);

/// <summary>
/// The payments that only fraud counts: those of bots, and those that were assessed but never sent as events.
/// </summary>
internal sealed class FraudPayments
{
    private readonly ShopTruth _truth;
    private readonly ILookup<string?, LogEvent> _customers;
    private readonly ILookup<string?, LogEvent> _browsers;
    private readonly ILookup<string?, LogEvent> _cards;
    private readonly ILookup<string?, LogEvent> _devices;

    private FraudPayments(ShopTruth truth, IReadOnlyList<CountedPayment> all)
    {
        _truth = truth;
        _customers = all.ToLookup(one => one.Customer is { } id ? truth.Resolve(id) : null, one => one.Event);
        _browsers = all.Where(one => one.Customer is null).ToLookup(one => one.Browser, one => one.Event);
        _cards = all.ToLookup(one => one.Card, one => one.Event);
        _devices = all.ToLookup(one => one.Device, one => one.Event);
    }

    /// <summary>Reads bot payments from the log, and payments missing from the log from fraud's decisions.</summary>
    public static async Task<FraudPayments> ReadAsync(
        SystemClient client, ShopTruth truth, CancellationToken cancellation)
    {
        List<CountedPayment> all = [.. truth.RobotPayments];
        for (var cursor = ""; cursor is not null;)
        {
            var page = await client.GetAsync<Page>(
                "fraud", $"/v1/consistency/payments?cursor={Uri.EscapeDataString(cursor)}", cancellation);
            all.AddRange(
                from one in page.Items
                where !truth.HasPayment(one.PaymentId)
                let paid = new LogEvent(LogEventKind.Payment, one.AttemptedAt.ToUnixTimeMilliseconds(), one.BaseAmount)
                select new CountedPayment(paid, one.CustomerId, one.AnonymousId, one.CardHash, one.DeviceId));
            cursor = page.Next;
        }

        return new FraudPayments(truth, all);
    }

    /// <summary>Returns the events of a customer, including these payments.</summary>
    public IEnumerable<LogEvent> GetCustomerEvents(string id) =>
    [
        .. _truth.GetEvents(id, _truth.GetTrustedBrowsers(id)), .. _customers[id],
        .. _truth.GetTrustedBrowsers(id).SelectMany(browser => _browsers[browser]),
    ];

    /// <summary>Returns the events of a card, including these payments.</summary>
    public IEnumerable<LogEvent> GetCardEvents(string id) => _truth.Cards[id].Concat(_cards[id]);

    /// <summary>Returns the events of a device, including these payments.</summary>
    public IEnumerable<LogEvent> GetDeviceEvents(string id) => _truth.Devices[id].Concat(_devices[id]);

    private sealed record Page(IReadOnlyList<Payment> Items, string? Next);

    private sealed record Payment(string PaymentId, DateTimeOffset AttemptedAt, long BaseAmount)
    {
        public string? CustomerId { get; init; }

        public string? AnonymousId { get; init; }

        public string? CardHash { get; init; }

        public string? DeviceId { get; init; }
    }
}
