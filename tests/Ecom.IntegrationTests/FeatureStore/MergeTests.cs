using System.Text.Json.Nodes;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.Storage.Customers;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Ecom.IntegrationTests.FeatureStore;

public sealed class MergeTests(FeatureStoreFixture fixture) : IClassFixture<FeatureStoreFixture>
{
    private readonly HttpClient _client = fixture.First.CreateClient("admin");

    [Fact]
    public async Task Merged_ids_are_one_customer_online_in_training_sets_and_after_a_rebuild()
    {
        var at = FeatureStoreFixture.Now;
        MergedPerson[] people = [new("forward", at.AddDays(-1)), new("backward", at.AddDays(-1))];
        foreach (var person in people)
        {
            await SendAsync(
                person.Messages(person.Ids.Select(id => ShopMessages.Payment(person.At, id, person.Arrival, "d"))));
        }

        await JobCycle.RunAsync(fixture.First.Services.GetRequiredService<CustomerIdCache>());
        await AssertOnlineAsync(people);
        Assert.Equal(["backward-current 4", "forward-current 4"], await ReadRowsAsync(new { entity = "customer", at }));

        await SendAsync([people[0].Objection()]);
        var rows = people.Select(person => new { id = person.Former, at });
        Assert.Equal(["backward-former 4"], await ReadRowsAsync(new { entity = "customer", rows }));

        using var rebuild = await _client.PostAsync("/v1/generations?verify=1000", null);
        await Eventually.ReadAsync(() => GetAsync("features/customer/any"), one => (int)one["generation"]! == 2);
        await AssertOnlineAsync(people);
    }

    private async Task AssertOnlineAsync(MergedPerson[] people)
    {
        foreach (var person in people)
        {
            var orders = await GetAsync($"features/customer/{person.Guest}?names=customer_orders_30d");
            var buyers = await GetAsync($"features/card/{person.Arrival}?names=card_customers_30d");
            Assert.Equal((4, 1), ((int)orders["features"]![0]!["value"]!, (int)buyers["features"]![0]!["value"]!));
        }
    }

    private async Task<JsonNode> GetAsync(string path) => (await _client.GetFromJsonAsync<JsonNode>($"/v1/{path}"))!;

    private async Task<IEnumerable<string>> ReadRowsAsync(object request)
    {
        using var response = await _client.PostAsJsonAsync("/v1/training-sets", request);
        return (await response.Content.ReadAsStringAsync()).Trim().Split('\n').Select(line => JsonNode.Parse(line)!)
            .Select(row => $"{row["id"]} {row["features"]!["customer_orders_30d"]}").Order();
    }

    private async Task SendAsync(object[] messages)
    {
        foreach (var message in messages)
        {
            await fixture.PublishAsync(Guid.NewGuid(), (dynamic)message);
            await fixture.QuiesceAsync();
        }
    }
}
