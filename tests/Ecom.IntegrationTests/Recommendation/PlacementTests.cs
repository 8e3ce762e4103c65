using System.Net;
using System.Text.Json;
using Ecom.Testing;
using Xunit;

namespace Ecom.IntegrationTests.Recommendation;

public sealed class PlacementTests
{
    [Fact]
    public async Task A_placement_is_set_used_on_every_replica_and_deleted_and_each_change_is_recorded()
    {
        await using var shop = await RecommendationHost.StartAsync();
        await using var second = await shop.StartReplicaAsync();
        await shop.SendCatalogueAsync(RecommendationHost.Product("a"), RecommendationHost.Product("b"));

        var made = await shop.Ops.PutAsJsonAsync(
            "/v1/placements/landing", new { sources = new[] { "trending" }, count = 1, excludeBought = false });
        Assert.Equal(HttpStatusCode.OK, made.StatusCode);
        var other = second.CreateClient("read");
        foreach (var replica in new[] { other, shop.Read })
        {
            await Eventually.BeTrueAsync(
                async () => (await replica.GetAsync("/v1/recommendations?placement=landing")).IsSuccessStatusCode);
        }

        Assert.Single((await shop.QueryAsync("placement=landing", _ => true)).Items);

        await shop.Ops.PutAsJsonAsync("/v1/placements/landing", new { sources = new[] { "popular" }, count = 2 });
        await shop.QueryAsync("placement=landing", response => response.Items.Count == 2);
        var conflict = await shop.Ops.PutAsJsonAsync(
            "/v1/placements/landing?expectedVersion=1", new { sources = new[] { "popular" } });
        Assert.Equal(HttpStatusCode.Conflict, conflict.StatusCode);
        Assert.Equal(HttpStatusCode.NoContent, (await shop.Ops.DeleteAsync("/v1/placements/landing")).StatusCode);

        var problem = await Eventually.ReadAsync(
            async () => await (await other.GetAsync("/v1/recommendations?placement=landing")).Content
                .ReadAsStringAsync(),
            text => text.Contains("Unknown", StringComparison.Ordinal));
        Assert.Contains(
            "also-bought, buy-again, cart, email, home, new-arrivals, product", problem, StringComparison.Ordinal);
        var versions = await shop.Ops.GetFromJsonAsync<JsonElement[]>("/v1/placements/landing/versions");
        Assert.Equal(
            ["deleted", "set", "set"], versions!.Select(change => change.GetProperty("action").GetString()));
        Assert.All(versions!, change => Assert.Equal("client-ops", change.GetProperty("changedBy").GetString()));
    }

    [Fact]
    public async Task An_invalid_placement_is_rejected_with_the_error_location()
    {
        (string Name, string Body, string Path)[] cases =
        [
            ("landing", """{"sources": ["popular", "nonsense"]}""", "sources[1]"),
            ("landing", """{"sources": ["popular", "popular"]}""", "sources[1]"),
            ("landing", """{"sources": []}""", "sources"),
            ("landing", """{"sources": ["popular"], "exploration": 0.6}""", "exploration"),
            ("landing", """{"sources": ["popular"], "count": 0}""", "count"),
            ("Landing!", """{"sources": ["popular"]}""", "name"),
            ("landing", """{"sources": ["popular"], "divresity": 1}""", ""),
        ];
        await using var shop = await RecommendationHost.StartAsync();
        foreach (var (name, body, path) in cases)
        {
            var response = await shop.Ops.PutAsync(
                $"/v1/placements/{name}", new StringContent(body, System.Text.Encoding.UTF8, "application/json"));

            Assert.Equal((body, HttpStatusCode.BadRequest), (body, response.StatusCode));
            Assert.Contains(path, await response.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task A_key_that_only_reads_changes_no_placement()
    {
        await using var shop = await RecommendationHost.StartAsync();

        var response = await shop.Read.PutAsJsonAsync("/v1/placements/home", new { sources = new[] { "popular" } });

        Assert.Equal(HttpStatusCode.Forbidden, response.StatusCode);
    }
}
