using System.Text.Json;
using Ecom.Contracts.Customers;
using Ecom.Testing.Infrastructure;
using Xunit;

namespace Ecom.IntegrationTests.Profiling;

/// <summary>Previews and saves conditions on a service whose clock can be advanced.</summary>
public abstract class EventConditionFixture(Backends backends) : ProfilingFixture(backends)
{
    private readonly ShiftedClock _clock = new();
    private readonly DateTimeOffset _start = DateTimeOffset.UtcNow;

    protected override TimeProvider Clock => _clock;

    /// <summary>Returns a time before the start of the test.</summary>
    protected DateTimeOffset Ago(double minutes) => _start.AddMinutes(-minutes);

    protected void Advance(double minutes) => _clock.Advance(TimeSpan.FromMinutes(minutes));

    protected CustomerIdentified Consenting(string customer, string? browser = null, double minutesAgo = 0) =>
        ShopMessages.Identified(customer, "GB", Ago(minutesAgo), browser) with
        {
            Consents = [new Consent { Purpose = "marketing", Granted = true, At = Ago(minutesAgo) }],
        };

    protected async Task SendAsync(params object[] messages)
    {
        await Task.WhenAll(messages.Select(message => PublishAsync(message, Guid.NewGuid())));
        await ConsumedAsync();

        // Skips the pause between refreshes of visitors.
        Advance(0.2);
        await SettleAsync();
    }

    protected async Task<JsonElement> PreviewAsync(string condition)
    {
        using var response = await Service.CreateClient("read")
            .PostAsJsonAsync("/v1/audiences/preview", new { purpose = "marketing", condition });
        return await response.Content.ReadFromJsonAsync<JsonElement>();
    }

    /// <summary>Returns the matching customers, separated by spaces, or else the error.</summary>
    protected async Task<string> MatchAsync(string condition) =>
        await PreviewAsync(condition) is var preview && preview.TryGetProperty("sample", out var sample)
            ? string.Join(' ', sample.EnumerateArray().Select(member => member.GetProperty("customerId")))
            : preview.ToString();

    protected async Task SaveAsync(params string[] conditions)
    {
        foreach (var condition in conditions)
        {
            using var response = await Service.CreateClient("admin").PostAsJsonAsync(
                "/v1/audiences", new { name = Guid.NewGuid(), purpose = "marketing", condition });
            Assert.True(response.IsSuccessStatusCode, await response.Content.ReadAsStringAsync());
        }

        await SettleAsync();
        Assert.Equal(0, await CountAsync("audiences where filled_at is null"));
    }
}
