using Ecom.Cli.Demo;

namespace Ecom.Cli.Verify;

/// <summary>A payment and the entities that it counts towards.</summary>
internal sealed record CountedPayment(LogEvent Event, string? Customer, string? Browser, string? Card, string? Device);

/// <summary>
/// The payments as fraud counts them: with those of bots and those never sent as events, and each attempt once.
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

    /// <summary>Takes payments from the log, and those that it lacks or repeats from fraud's decisions.</summary>
    public static async Task<FraudPayments> ReadAsync(
        SystemClient client, ShopTruth truth, CancellationToken cancellation)
    {
        var all = truth.Payments.ToDictionary();
        List<Payment> listed = [];
        for (var cursor = ""; cursor is not null;)
        {
            var page = await client.GetAsync<Page>(
                "fraud", $"/v1/consistency/payments?cursor={Uri.EscapeDataString(cursor)}", cancellation);
            listed.AddRange(page.Items);
            cursor = page.Next;
        }

        foreach (var id in listed.SelectMany(one => one.OtherIds ?? []))
        {
            all.Remove(id);
        }

        foreach (var one in listed.Where(one => one.OtherIds is not null || !all.ContainsKey(one.PaymentId)))
        {
            var paid = new LogEvent(LogEventKind.Payment, one.AttemptedAt.ToUnixTimeMilliseconds(), one.BaseAmount);
            all[one.PaymentId] = new(paid, one.CustomerId, one.AnonymousId, one.CardHash, one.DeviceId);
        }

        return new FraudPayments(truth, [.. all.Values]);
    }

    public IEnumerable<LogEvent> GetCustomerEvents(string id) =>
        _customers[id].Concat(_truth.GetTrustedBrowsers(id).SelectMany(browser => _browsers[browser]));

    public IEnumerable<LogEvent> GetCardEvents(string id) => _cards[id];

    public IEnumerable<LogEvent> GetDeviceEvents(string id) => _devices[id];

    private sealed record Page(IReadOnlyList<Payment> Items, string? Next);

    private sealed record Payment(string PaymentId, DateTimeOffset AttemptedAt, long BaseAmount)
    {
        public string[]? OtherIds { get; init; }

        public string? CustomerId { get; init; }

        public string? AnonymousId { get; init; }

        public string? CardHash { get; init; }

        public string? DeviceId { get; init; }
    }
}
