using System.Text.Json.Nodes;
using Ecom.Api.Fraud;
using Ecom.Contracts.Fraud;
using Ecom.Features;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Features;
using Ecom.Fraud.Rules;
using Ecom.Fraud.Screening;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using Xunit;
using static Ecom.IntegrationTests.Profiling.ShopMessages;

namespace Ecom.IntegrationTests.Fraud;

public sealed class MergeTests(DefaultFixture fixture) : IClassFixture<DefaultFixture>
{
    private readonly HttpClient _client = fixture.First.CreateClient("admin");
    private readonly MergedPerson _person = new("forward", DateTimeOffset.UtcNow.AddMinutes(-1));

    [Fact]
    public async Task Merged_ids_share_their_payments_orders_and_list_entries_and_are_no_ring()
    {
        var order = Order("o1", _person.Guest, _person.At);
        await Get<FeatureWriter>().RecordAsync(order.EventId, ShopEvents.From(order), default);
        foreach (var id in _person.Ids)
        {
            await PayAsync(id, id);
        }

        await PostAsync("lists", new { name = "banned", entity = "customer", action = "Block", description = "No." });
        await PostAsync("lists/banned/entries", new { value = _person.Former, reason = "Chargebacks" });
        await JobCycle.RunAsync(Get<CurrentRules>());
        Assert.Single((await GetAsync("rings"))["items"]!.AsArray());

        await fixture.PublishAsync(Guid.NewGuid(), _person.Merge(_person.Former, _person.Current));
        await fixture.PublishAsync(Guid.NewGuid(), _person.Merge(_person.Guest, _person.Former));
        await fixture.SettleAsync();
        Assert.Equal(3, await ReadAsync($"customer/{_person.Guest}", "payments_365d"));
        await Get<FeatureWriter>().RecordAsync(order.EventId, ShopEvents.From(order), default);
        await JobCycle.RunAsync(Get<CurrentRules>());
        var late = await PayAsync("late", _person.Guest);

        Assert.Equal((_person.Current, FraudDecision.Block), (late.CustomerId, late.Action));
        Assert.Equal("banned", Assert.Single(late.Listed).List);
        Assert.Equal(4, await ReadAsync($"customer/{_person.Current}", "payments_365d"));
        Assert.Equal(1_000, await ReadAsync($"customer/{_person.Current}", "order_amount_365d"));
        Assert.Equal(1, await ReadAsync("device/laptop", "customers_7d"));
        Assert.Equal(1, await ReadAsync("device/laptop", "buyers_30d"));
        Assert.Equal(1, await ReadAsync("device/laptop", "first_buyers_365d"));
        Assert.Empty((await GetAsync("rings"))["items"]!.AsArray());
        Assert.NotEmpty((await GetAsync($"alerts?customer={_person.Guest}"))["items"]!.AsArray());
    }

    private Task<Decision> PayAsync(string id, string customer) =>
        Get<FraudEngine>().DecideAsync(FraudFixture.Payment(id, customer, "laptop", _person.At), Arrival.Bus, default);

    private async Task<int> ReadAsync(string entity, string feature) =>
        (int)(await GetAsync($"features/{entity}"))["features"]![$"{entity.Split('/')[0]}_{feature}"]!;

    private async Task<JsonNode> GetAsync(string path) => (await _client.GetFromJsonAsync<JsonNode>($"/v1/{path}"))!;

    private async Task PostAsync(string path, object body)
    {
        using var response = await _client.PostAsJsonAsync($"/v1/{path}", body);
        response.EnsureSuccessStatusCode();
    }

    private T Get<T>()
        where T : notnull => fixture.First.Services.GetRequiredService<T>();
}
