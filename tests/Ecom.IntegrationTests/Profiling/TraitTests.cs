using System.Text.Json;
using Ecom.Contracts.Customers;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Xunit;
using static Ecom.IntegrationTests.Profiling.ShopMessages;

namespace Ecom.IntegrationTests.Profiling;

public sealed class TraitTests(Backends backends) : ProfilingFixture(backends)
{
    [Fact]
    public async Task A_profile_has_the_traits_and_the_newest_consent_until_it_is_erased()
    {
        var identified = Identified("ann", "FR", Now);
        await PublishAsync(identified with
        {
            BirthYear = 1985,
            Gender = "female",
            Region = "Bretagne",
            City = "Brest",
            Consents = [CreateConsent(granted: false, Now)],
            Traits = new Dictionary<string, string> { ["level"] = "gold" },
        });
        await ReadAsync("ann", profile => profile.GetProperty("consents").GetArrayLength() == 1);
        await PublishAsync(identified with
        {
            City = "Rennes",
            Consents = [CreateConsent(granted: true, Now.AddSeconds(-1)), CreateConsent(granted: true, Now)],
            Traits = new Dictionary<string, string> { ["size"] = "38" },
        });

        var profile = await ReadAsync("ann", profile => profile.GetProperty("city").GetString() == "Rennes");

        Assert.Equal(
            (1985, "female", JsonValueKind.Null),
            (profile.GetProperty("birthYear").GetInt32(), profile.GetProperty("gender").GetString(),
                profile.GetProperty("region").ValueKind));
        Assert.Equal("""{"size":"38","level":"gold"}""", profile.GetProperty("traits").GetRawText());
        var consent = Assert.Single(profile.GetProperty("consents").EnumerateArray());
        Assert.False(consent.GetProperty("granted").GetBoolean());
        Assert.Equal("checkout", consent.GetProperty("source").GetString());
        Assert.Equal(Now, consent.GetProperty("at").GetDateTimeOffset());

        await PublishAsync(Erased("ann", Now));
        await SettleAsync();
        Assert.Equal(0, await CountAsync("consents") + await CountAsync("customers"));
    }

    [Fact]
    public async Task The_newest_values_win_whatever_the_order_of_arrival()
    {
        var traits = new Dictionary<string, string> { ["level"] = "gold" };
        await PublishAsync(Identified("ann", "DE", Now) with { City = "Bonn", BirthYear = 1985, Traits = traits });
        await ReadAsync("ann", profile => profile.GetProperty("city").GetString() == "Bonn");

        await PublishAsync(Identified("ann", "AT", Now.AddDays(-30)) with
        {
            City = "Graz",
            Gender = "female",
            Traits = new Dictionary<string, string> { ["level"] = "new", ["size"] = "38" },
        });

        var profile = await ReadAsync("ann", profile => profile.GetProperty("gender").GetString() == "female");
        Assert.Equal(
            ("DE", "Bonn", 1985),
            (profile.GetProperty("country").GetString(), profile.GetProperty("city").GetString(),
                profile.GetProperty("birthYear").GetInt32()));
        Assert.Equal("""{"size":"38","level":"gold"}""", profile.GetProperty("traits").GetRawText());
    }

    private static Consent CreateConsent(bool granted, DateTimeOffset at) =>
        new() { Purpose = "marketing", Granted = granted, At = at, Source = "checkout" };

    private Task<JsonElement> ReadAsync(string customer, Func<JsonElement, bool> fits) => Eventually.ReadAsync(
        async () =>
        {
            using var response = await Service.CreateClient("read").GetAsync($"/v1/customers/{customer}/profile");
            return response.IsSuccessStatusCode ? await response.Content.ReadFromJsonAsync<JsonElement>() : default;
        },
        profile => profile.ValueKind == JsonValueKind.Object && fits(profile));
}
