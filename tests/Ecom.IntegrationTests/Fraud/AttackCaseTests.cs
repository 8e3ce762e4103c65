using System.Text.Json.Nodes;
using Ecom.Hosting.Keys;
using Xunit;

namespace Ecom.IntegrationTests.Fraud;

/// <summary>The codes of the default rules lead the payments of an attack into one case.</summary>
public sealed class AttackCaseTests(DefaultFixture fixture) : IClassFixture<DefaultFixture>
{
    private static int _attacks;

    private readonly HttpClient _client = fixture.First.CreateClient(Scopes.Fraud);

    [Theory]
    [InlineData(8, """{"email": "thief+#@gmail.com"}""")]
    [InlineData(8, """{"phone": "+44 20 7946 0381"}""")]
    [InlineData(8, """{"customerId": "one"}""")]
    [InlineData(8, """{"deviceId": "one"}""")]
    [InlineData(8, """{"shippingAddress": "4 Dock Road, Hull", "billingAddress": "# Elm Road, Bath"}""")]
    [InlineData(6, """{"shippingAddress": "5 Dock Road, Hull", "avsResult": "mismatch", "amount": 40000}""")]
    [InlineData(20, """{"cardBin": "455673", "succeeded": false, "amount": 2500}""")]
    [InlineData(12, """{"ip": "198.51.100.#", "succeeded": false, "amount": 2500}""")]
    [InlineData(20, """{"succeeded": false, "amount": 2500}""")]
    [InlineData(25, """{"cardCountry": "US", "ipCountry": "GB", "threeDsResult": "failed"}""")]
    public async Task An_attack_is_one_case(int payments, string traits)
    {
        // Each attack comes two days after the one before it.
        var number = Interlocked.Increment(ref _attacks);
        var start = TimeProvider.System.GetUtcNow().AddDays((2 * number) - 25);
        var alerts = new HashSet<string?>();
        foreach (var at in Enumerable.Range(1, payments))
        {
            var payment = JsonNode.Parse(traits.Replace("#", $"{at}", StringComparison.Ordinal))!;
            foreach (var field in (string[])["paymentId", "customerId", "cardFingerprint", "deviceId"])
            {
                payment[field] ??= $"attack-{number}-{at}";
            }

            payment["amount"] ??= 9_500;
            (payment["currency"], payment["attemptedAt"]) = ("GBP", start.AddSeconds(12 * at));
            using var response = await _client.PostAsJsonAsync("/v1/assess", payment);
            var decision = await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonNode>();
            alerts.Add((string?)decision!["alertId"]);
        }

        var found = await Task.WhenAll(
            alerts.OfType<string>().Select(id => _client.GetFromJsonAsync<JsonNode>($"/v1/alerts/{id}")));
        Assert.Single(found.DistinctBy(alert => (string?)alert!["caseId"]).Select(alert => $"{alert!["dedupKey"]}"));
    }
}
