using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Customers;
using static Ecom.IntegrationTests.Profiling.ShopMessages;

namespace Ecom.IntegrationTests.Infrastructure;

/// <summary>Ann, Bob, Ann again and Cy use one browser. All ids start with the browser's id.</summary>
/// <remarks>Times are minutes after the start. Each anonymous visit is of a product named after its minute.</remarks>
internal sealed record SharedTablet(string Id, DateTimeOffset Start)
{
    public string Ann => $"{Id}-ann";

    public string Bob => $"{Id}-bob";

    public string Cy => $"{Id}-cy";

    public (string Customer, int Minute)[] SignIns => [(Ann, 100), (Bob, 300), (Ann, 500), (Cy, 520)];

    public (string Owner, int Minute)[] Visits =>
        [(Ann, 0), (Ann, 269), (Bob, 270), (Bob, 400), (Ann, 509), (Cy, 510), (Cy, 900)];

    public CustomerErased AnnErased => Erased(Ann, At(1_000)) with
    {
        SharedBrowsers =
        [
            new() { AnonymousId = Id, From = DateTimeOffset.UnixEpoch, Until = At(270) },
            new() { AnonymousId = Id, From = At(470), Until = At(510) },
        ],
    };

    public DateTimeOffset At(int minute) => Start.AddMinutes(minute);

    public InteractionsRecorded View(int minute, string? product = null) => new()
    {
        Interactions = [FeatureStore.ShopMessages.Viewed(At(minute), null, product ?? $"{Id}-{minute}", Id)],
    };

    /// <summary>Sign-ins, visits, and a guest order each of Ann and Bob, refunded in the other's period.</summary>
    public object[] Messages(string order) => Arrange<object>(
        order,
        [
            .. SignIns.Select(one => (one.Minute, Identified(one.Customer, null, At(one.Minute), Id))),
            .. Visits.Select(one => (one.Minute, View(one.Minute))),
            (0, Order($"{Id}-o1", null, At(0), 300, browser: Id, products: $"{Id}-0")),
            (350, Refund($"{Id}-r1", $"{Id}-o1", null, At(350), 30, Id)),
            (400, Order($"{Id}-o2", null, At(400), 20, browser: Id, products: $"{Id}-400")),
            (505, Refund($"{Id}-r2", $"{Id}-o2", null, At(505), 2, Id)),
        ]);

    /// <summary>Puts events in an order of arrival: "forward", "backward" or "shuffled".</summary>
    public static T[] Arrange<T>(string order, (int Minute, T Event)[] events)
    {
        T[] arranged =
            [.. events.OrderBy(one => order == "backward" ? -one.Minute : one.Minute).Select(one => one.Event)];
        if (order == "shuffled")
        {
            new Random(7).Shuffle(arranged);
        }

        return arranged;
    }
}
