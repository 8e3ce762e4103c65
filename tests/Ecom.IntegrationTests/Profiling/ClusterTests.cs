using System.Text.Json.Nodes;
using Ecom.Api.Profiling;
using Ecom.Contracts.Customers;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Xunit;
using static Ecom.IntegrationTests.Profiling.ShopMessages;

namespace Ecom.IntegrationTests.Profiling;

public sealed class ClusterTests(Backends backends) : ProfilingFixture(backends)
{
    [Fact]
    public async Task Members_follow_orders_objections_merges_and_erasures_and_ids_outlast_a_training()
    {
        await PublishAsync(Listed("tea", 5, "Drinks"));
        await PublishAsync(Listed("spade", 50, "Garden"));
        await OrderAsync("tea", 0, 60);
        await OrderAsync("spade", 0, 40);

        var first = await WaitForAsync(60, 40);
        var (drinks, garden) = (first.Clusters[0], first.Clusters[1]);
        Assert.Equal(("Garden, high prices", 1_000, null), (garden.Name, garden.TypicalSpent, first.Note));
        Assert.StartsWith("They buy more from Garden (100% of their items; all buyers: 40%).", garden.Description);
        Assert.Equal(40, (await GetAsync($"/v1/customers?cluster={garden.ClusterId}")).AsArray().Count);
        Assert.Equal(40, (int)(await PreviewAsync(garden.Condition))["matching"]!);
        Assert.Contains("There is no cluster 9.", $"{(await PreviewAsync("cluster == 9"))["notes"]}");

        await PublishAsync(Visit("spade-0", Now));
        await PublishAsync(Order("more", "tea-0", Now, products: ["spade", "spade", "spade"]));
        await PublishAsync(Identified("tea-1", null, Now) with
        {
            Consents = [new Consent { Purpose = "profiling", Granted = false, At = Now }],
        });
        await PublishAsync(Cancellation("tea-2", "tea-2", Now));
        await PublishAsync(Erased("tea-3", Now));
        await PublishAsync(Identified("tea-5", null, Now) with { MergedId = "tea-4" });
        await SettleAsync();
        await WaitForAsync(55, 41);
        Assert.Equal(garden.Name, (string?)(await GetAsync("/v1/customers/spade-0/profile"))["clusterName"]);
        Assert.Null((await GetAsync("/v1/customers/tea-1/profile"))["clusterId"]);
        var export = await Service.CreateClient("privacy").GetStringAsync("/v1/customers/tea-0/export");
        Assert.Contains(garden.Name, export);

        await OrderAsync("spade", 40, 30);
        await Eventually.ReadAsync(ReadAsync, found => found.TrainedAt > first.TrainedAt);
        var second = await WaitForAsync(71, 55);
        Assert.Equal([garden.ClusterId, drinks.ClusterId], second.Clusters.Select(one => one.ClusterId));
    }

    [Fact]
    public async Task A_shop_without_clusters_is_told_why()
    {
        Assert.Contains("100 customers", (await ReadAsync()).Note);

        await OrderAsync("tea", 0, 100);

        var found = await Eventually.ReadAsync(ReadAsync, one => one.TrainedAt is not null);
        Assert.Contains("no stable clusters", found.Note);
    }

    private async Task OrderAsync(string product, int first, int count)
    {
        await Task.WhenAll(Enumerable.Range(first, count).Select(number => $"{product}-{number}")
            .Select(id => PublishAsync(Order(id, id, Now, products: product))));
        await SettleAsync();
    }

    private Task<ClustersResponse> WaitForAsync(params long[] sizes) =>
        Eventually.ReadAsync(ReadAsync, found => found.Clusters.Select(one => one.Customers).SequenceEqual(sizes));

    private async Task<ClustersResponse> ReadAsync() =>
        (await Service.CreateClient("read").GetFromJsonAsync<ClustersResponse>("/v1/clusters"))!;

    private async Task<JsonNode> GetAsync(string path) =>
        (await Service.CreateClient("read").GetFromJsonAsync<JsonNode>(path))!;

    private async Task<JsonNode> PreviewAsync(string condition)
    {
        using var response = await Service.CreateClient("read")
            .PostAsJsonAsync("/v1/audiences/preview?countAll=true", new { purpose = "marketing", condition });
        return (await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonNode>())!;
    }
}
