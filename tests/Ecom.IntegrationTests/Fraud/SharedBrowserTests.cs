using System.Net;
using System.Text.Json;
using Ecom.Features;
using Ecom.Fraud.Features;
using Ecom.Fraud.Privacy;
using Ecom.IntegrationTests.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Xunit;
using static Ecom.IntegrationTests.Profiling.ShopMessages;

namespace Ecom.IntegrationTests.Fraud;

[Collection(nameof(DefaultFixture))]
public sealed class SharedBrowserTests(DefaultFixture fixture)
{
    private readonly HttpClient _client = fixture.First.CreateClient("admin");

    [Fact]
    public async Task A_guest_payment_never_counts_for_another_customer_and_is_erased_with_its_owner()
    {
        var tablet = new SharedTablet("tablet", DateTimeOffset.UtcNow.AddDays(-2));
        foreach (var (customer, minute) in tablet.SignIns[..3])
        {
            var at = tablet.At(minute);
            var payment = FraudFixture.Payment($"p{minute}", customer, "device", at.AddMinutes(-1));
            await fixture.PublishAsync(payment.EventId, payment with { CustomerId = null, AnonymousId = tablet.Id });
            await fixture.First.Services.GetRequiredService<FeatureWriter>().RecordAsync(
                Guid.NewGuid(), ShopEvents.From(Identified(customer, null, at, tablet.Id)), default);
        }

        await fixture.SettleAsync();
        Assert.Equal(3, await ReadPaymentsAsync("visitor/tablet"));
        Assert.Equal(0, await ReadPaymentsAsync($"customer/{tablet.Bob}"));

        // Three cards on one device open a case, which is kept for four weeks.
        var erasure = tablet.AnnErased with { RequestedAt = DateTimeOffset.UtcNow.AddDays(-29) };
        await fixture.First.Services.GetRequiredService<ErasureStore>().EraseAsync(erasure, default);

        Assert.Equal(1, await ReadPaymentsAsync($"customer/{tablet.Bob}"));
        foreach (var (customer, minute) in tablet.SignIns[..3])
        {
            using var response = await _client.GetAsync($"/v1/decisions/p{minute}");
            Assert.Equal(customer == tablet.Bob ? HttpStatusCode.OK : HttpStatusCode.NotFound, response.StatusCode);
        }
    }

    private async Task<double> ReadPaymentsAsync(string entity) =>
        (await _client.GetFromJsonAsync<JsonElement>($"/v1/features/{entity}"))
            .GetProperty("features").GetProperty("customer_payments_365d").GetDouble();
}
