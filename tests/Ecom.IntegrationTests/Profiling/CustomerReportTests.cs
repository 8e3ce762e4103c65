using System.Net;
using System.Text.Json.Serialization;
using Ecom.Contracts.Customers;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Xunit;
using static Ecom.IntegrationTests.Profiling.ShopMessages;

namespace Ecom.IntegrationTests.Profiling;

/// <summary>Tests the reports on customer demographics and on movements between segments.</summary>
public sealed class CustomerReportTests(Backends backends) : ProfilingFixture(backends)
{
    protected override TimeProvider Clock { get; } = new SetClock(Now);

    [Fact]
    public async Task Customers_move_between_segments_by_what_they_had_ordered_at_each_time()
    {
        await PublishAsync(Order("a1", "ann", Now.AddDays(-50), pounds: 60));
        await PublishAsync(Order("a2", "ann", Now.AddDays(-10), pounds: 60));
        await PublishAsync(Order("b1", "bob", Now.AddDays(-50), pounds: 10));
        await PublishAsync(Order("c1", "cara", Now.AddDays(-5), pounds: 900));
        await PublishAsync(Order("d1", "dan", Now.AddDays(-50), pounds: 900));
        await PublishAsync(Refund("r1", "d1", "dan", Now.AddDays(-1), pounds: 890));
        await PublishAsync(Order("e1", "eve", Now.AddDays(-50), pounds: 900));
        await PublishAsync(Objection("eve"));
        using var client = Service.CreateClient("read");
        Assert.Equal(HttpStatusCode.NotFound, (await client.GetAsync("/v1/reports/movements")).StatusCode);
        await PromoteAsync(1, ("Loyal", 1_000), ("Champions", 90_000));
        await WaitForProfileAsync("cara", profile => profile.Segment == "Champions");
        await WaitForProfileAsync("dan", profile => profile.Segment == "Loyal");
        await SettleAsync();

        var moves = await client.GetFromJsonAsync<List<Move>>("/v1/reports/movements?days=30&periods=2") ?? [];

        var (start, middle) = (Now.AddDays(-60), Now.AddDays(-30));
        Assert.Equal(
            [
                new Move(start, middle, null, "Loyal", 3),
                new Move(middle, Now, null, "Champions", 1),
                new Move(middle, Now, "Loyal", "Loyal", 2),
                new Move(middle, Now, "Loyal", "Champions", 1),
            ],
            moves);
        var sheet = await client.GetStringAsync("/v1/reports/movements?format=csv");
        Assert.Contains(",Loyal,Champions,1\r\n", sheet, StringComparison.Ordinal);
        Assert.Contains(
            "33 %", await client.GetStringAsync("/v1/reports/movements?format=svg"), StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.BadRequest, (await client.GetAsync("/v1/reports/movements?days=0")).StatusCode);
    }

    [Fact]
    public async Task Customers_are_counted_by_age_gender_place_orders_and_money()
    {
        var year = Now.Year;
        await PublishAsync(Person("ann", "female", year - 30, "Brest"));
        await PublishAsync(Person("bea", "female", year - 34, "Brest"));
        await PublishAsync(Person("carl", "male", year - 70, "Lyon"));
        await PublishAsync(Person("dora", null, null, "Lyon"));
        await PublishAsync(Person("emma", "female", year - 31, "Brest"));
        await PublishAsync(Objection("emma"));
        await PublishAsync(Order("a1", "ann", Now.AddDays(-9), pounds: 10));
        await PublishAsync(Order("a2", "ann", Now.AddDays(-8), pounds: 20));
        await PublishAsync(Order("c1", "carl", Now.AddDays(-7), pounds: 100));
        await PublishAsync(Refund("r1", "c1", "carl", Now, pounds: 40));
        await SettleAsync();

        Assert.Equal(
            ["25 to 34 female 2 1 2 3000", "65 or more male 1 1 1 6000", "- - 1 0 0 0"],
            await ReadAsync("age,gender"));
        Assert.Equal(["Brest 2 1 2 3000", "Lyon 2 1 1 6000"], await ReadAsync("city"));
        Assert.Equal(["0 2 0 0 0", "1 1 1 1 6000", "2 1 1 2 3000"], await ReadAsync("orders"));
        Assert.Equal(["0 2 0 0 0", "3000 to 5999 1 1 2 3000", "6000 or more 1 1 1 6000"], await ReadAsync("spent"));
        Assert.Equal(["Lyon 2 1 1 6000"], await ReadAsync("city&cursor=1&limit=1"));

        using var client = Service.CreateClient("read");
        var sheet = await client.GetStringAsync("/v1/reports/groups?by=orders,city&format=csv");
        Assert.Contains("orders,city,customers,buyers,total orders,total spent\r\n", sheet, StringComparison.Ordinal);
        Assert.Contains("\r\n1,Lyon,1,1,1,6000\r\n", sheet, StringComparison.Ordinal);
        using var rejected = await client.GetAsync("/v1/reports/groups?by=shoes");
        Assert.Equal(HttpStatusCode.BadRequest, rejected.StatusCode);
        Assert.Contains("age, gender", await rejected.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_purchase_on_a_shared_browser_is_counted_once()
    {
        await PublishAsync(Order("guest", null, Now.AddDays(-9), pounds: 700, browser: "tablet"));
        await PublishAsync(Refund("part", "guest", null, Now.AddDays(-8), pounds: 100, browser: "tablet"));
        foreach (var customer in new[] { "ann", "bob" })
        {
            await PublishAsync(Person(customer, null, null, "Brest") with
            {
                AnonymousId = "tablet",
                IdentifiedAt = Now.AddDays(customer == "ann" ? -9 : -8),
            });
        }

        await PublishAsync(Order("own", "bob", Now.AddDays(-7), pounds: 10));
        await WaitForProfileAsync("ann", profile => profile is { Orders: 1, Refunded: 10_000 });
        await WaitForProfileAsync("bob", profile => profile is { Orders: 1, Refunded: 0 });
        await SettleAsync();

        Assert.Equal(["Brest 2 2 2 61000"], await ReadAsync("city"));
    }

    private async Task<IEnumerable<string>> ReadAsync(string by)
    {
        using var client = Service.CreateClient("read");
        var groups = await client.GetFromJsonAsync<List<Group>>($"/v1/reports/groups?by={by}") ?? [];
        return groups.Select(one =>
            $"{string.Join(' ', one.Names.Values.Select(name => name ?? "-"))} "
                + $"{one.Customers} {one.Buyers} {one.Orders} {one.Spent}");
    }

    private static CustomerIdentified Person(string customer, string? gender, int? birthYear, string city) =>
        Identified(customer, "FR", Now.AddDays(-1)) with { Gender = gender, BirthYear = birthYear, City = city };

    private static CustomerIdentified Objection(string customer) => Identified(customer, null, Now) with
    {
        Consents = [new Consent { Purpose = "profiling", Granted = false, At = Now }],
    };

    private sealed record Move(DateTimeOffset Start, DateTimeOffset End, string? From, string To, int Customers);

    private sealed record Group(
        [property: JsonPropertyName("group")] Dictionary<string, string?> Names,
        int Customers,
        int Buyers,
        long Orders,
        long Spent);
}
