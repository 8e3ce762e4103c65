using System.Text.Json;
using Ecom.Client;
using Ecom.Contracts;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Catalogue;
using Ecom.Contracts.Customers;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Xunit;
using static Ecom.IntegrationTests.Profiling.ShopMessages;

namespace Ecom.IntegrationTests.Profiling;

/// <summary>Customer interests are weighted by the kind and age of each interaction.</summary>
public sealed class InterestTests(Backends backends) : ProfilingFixture(backends)
{
    private readonly ShiftedClock _clock = new();

    protected override TimeProvider Clock => _clock;

    [Fact]
    public async Task A_view_counts_little_an_order_much_and_one_star_negatively_and_all_decay()
    {
        var now = DateTimeOffset.UtcNow;
        await PublishAsync(Product("mug", "Kitchen / Mugs", "Acme", 1_000));
        await PublishAsync(Product("pan", "Kitchen / Pans", "Bolt", 5_000));
        await PublishAsync(Product("sofa", "Living", "Cosy", 90_000));
        await ConsumedAsync();
        await PublishAsync(Consenting("ann", now));
        await PublishAsync(Order("o1", "ann", now, products: "mug"));
        await PublishAsync(Interacted("ann", InteractionKind.ProductViewed, "pan", now));
        await PublishAsync(Consenting("bob", now));
        await PublishAsync(Order("o2", "bob", now, products: "pan"));
        await PublishAsync(Interacted("bob", InteractionKind.ProductReviewed, "pan", now, rating: 1));

        var ann = await InterestsAsync("ann", one => Share(one, "Pans") != 0 && Share(one, "Mugs") > 0.4);
        Assert.InRange(Share(ann, "Mugs"), 0.45, 0.5);
        Assert.InRange(Share(ann, "Pans"), 0.01, 0.05);
        Assert.Equal(Share(ann, "Mugs") + Share(ann, "Pans"), Share(ann, "Kitchen"), 0.002);
        Assert.InRange(ann.GetProperty("brands").GetProperty("Acme").GetDouble(), 0.45, 0.5);
        Assert.Equal(
            (now.Hour, "mobile"), (ann.GetProperty("hour").GetInt32(), ann.GetProperty("device").GetString()));
        using var reader = Service.CreateClient("read");
        // A profile that is requested during its first computation may be newer than the computed one.
        await Eventually.ReadAsync(
            async () => (await new CustomerClient(reader).GetProfileAsync("ann")).Interests!.Categories["Mugs"],
            mugs => Math.Abs(mugs - Share(ann, "Mugs")) < 0.01);

        // The review may come before the order, and then weighs more.
        await InterestsAsync("bob", one => Share(one, "Pans") is >= -0.6 and <= -0.4);

        var liking = await PreviewAsync("interest(\"Mugs\") > 0.3", size: 1);
        Assert.Equal("ann", liking.GetProperty("sample")[0].GetProperty("customerId").GetString());
        await PreviewAsync("interest(\"Kitchen\") < 0", size: 1);
        var misspelt = await PreviewAsync("interest(\"mugs\") > 0.3", size: 0);
        Assert.Contains("must match exactly", misspelt.GetProperty("notes")[0].GetString(), StringComparison.Ordinal);

        _clock.Advance(TimeSpan.FromDays(60));
        await PublishAsync(Identified("ann", "DE", _clock.GetUtcNow()));
        var later = await InterestsAsync("ann", one => Share(one, "Mugs") is > 0 and < 0.4);
        Assert.InRange(Share(later, "Mugs"), 0.3, 0.35);

        await PublishAsync(Erased("ann", now));
        await SettleAsync();
        Assert.Equal(0, await CountAsync("events where customer_id = 'ann'"));
        Assert.Equal(0, await CountAsync("profiles where customer_id = 'ann'"));
    }

    private static double Share(JsonElement interests, string category) =>
        interests.GetProperty("categories").TryGetProperty(category, out var share) ? share.GetDouble() : 0;

    private static CustomerIdentified Consenting(string customer, DateTimeOffset at) =>
        Identified(customer, "FR", at) with
        {
            Consents = [new Consent { Purpose = "marketing", Granted = true, At = at }],
        };

    private static InteractionsRecorded Interacted(
        string customer, InteractionKind kind, string product, DateTimeOffset at, double? rating = null) => new()
    {
        Interactions =
        [
            new Interaction
            {
                EventId = Guid.NewGuid(),
                Kind = kind,
                CustomerId = customer,
                ProductId = product,
                Rating = rating,
                Source = new Source { DeviceKind = "mobile" },
                OccurredAt = at,
                ReceivedAt = at,
                PartitionKey = customer,
            },
        ],
    };

    private static ProductChanged Product(string id, string category, string brand, long price) => new()
    {
        EventId = Guid.NewGuid(),
        ProductId = id,
        Version = 1,
        Name = id,
        Brand = brand,
        Category = category,
        Price = new Money { Amount = price, Currency = "GBP", BaseAmount = price, BaseCurrency = "GBP" },
        ChangedAt = Now,
        ReceivedAt = Now,
        PartitionKey = id,
    };

    // Profiles are computed shortly after their events.
    private Task<JsonElement> PreviewAsync(string condition, int size) => Eventually.ReadAsync(
        async () =>
        {
            using var response = await Service.CreateClient("read").PostAsJsonAsync(
                "/v1/audiences/preview", new { purpose = "marketing", condition });
            Assert.True(response.IsSuccessStatusCode, await response.Content.ReadAsStringAsync());
            return await response.Content.ReadFromJsonAsync<JsonElement>();
        },
        preview => preview.GetProperty("size").GetInt32() == size);

    private Task<JsonElement> InterestsAsync(string customer, Func<JsonElement, bool> fits) => Eventually.ReadAsync(
        async () =>
        {
            using var response = await Service.CreateClient("read").GetAsync($"/v1/customers/{customer}/profile");
            return response.IsSuccessStatusCode
                ? (await response.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("interests")
                : JsonElement.Parse("{\"categories\":{}}");
        },
        fits);
}
