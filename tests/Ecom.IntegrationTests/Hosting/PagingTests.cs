using System.Net;
using System.Text.Json;
using Ecom.Hosting;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace Ecom.IntegrationTests.Hosting;

/// <summary>All lists are paged by limit, cursor and the Link header, and accept their older parameters.</summary>
public sealed class PagingTests
{
    private static readonly long[] _numbers = [10, 20, 30, 40, 50];
    private static readonly string[] _ids = ["a&b=c", "b> 100%", "zoë"];

    [Theory]
    [InlineData("/offsets?limit=2", "10 20|30 40|50")]
    [InlineData("/offsets?limit=2&cursor=1", "20 30|40 50|")]
    [InlineData("/positions?limit=2&cursor=", "10 20|30 40|50")]
    [InlineData("/positions?limit=3&Cursor=10", "20 30 40|50")]
    [InlineData("/keys?limit=1", "a&b=c|b> 100%|zoë|")]
    [InlineData("/keys?limit=2&cursor=c", "zoë")]
    public async Task The_links_lead_to_each_item_once(string path, string expected)
    {
        await using var host = await ServiceHost.StartAsync(
            builder => builder.AddServiceDefaults("lists"), MapLists, new Dictionary<string, string?>());
        using var client = host.CreateClient(Scopes.Admin);

        var pages = await Pages.ReadAllAsync(client, path);

        Assert.Equal(expected, string.Join('|', pages.Select(page => string.Join(' ', page.EnumerateArray()))));
    }

    [Theory]
    [InlineData("forecasting", "/v1/suppliers?cursor=-1")]
    [InlineData("forecasting", "/v1/forecasts?cursor=3000000000")]
    [InlineData("fraud", "/v1/alerts?cursor=x")]
    [InlineData("ingestion", "/v1/log?cursor=x")]
    [InlineData("ingestion", "/v1/errors?cursor=x")]
    public async Task A_malformed_cursor_is_rejected(string service, string path)
    {
        await using var host = await QueryParameterTests.StartAsync(service);
        using var client = host.CreateClient(Scopes.Admin);

        using var response = await client.GetAsync(path);

        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        var problem = await response.Content.ReadFromJsonAsync<JsonElement>();
        Assert.StartsWith("cursor must", problem.GetProperty("detail").GetString(), StringComparison.Ordinal);
    }

    private static void MapLists(WebApplication app)
    {
        app.MapServiceDefaults();
        app.MapGet("/offsets", ([AsParameters] OffsetPaging paging, int limit) =>
            paging.Page([.. _numbers.Skip(paging.Offset).Take(limit)], limit));
        app.MapGet("/positions", ([AsParameters] PositionPaging paging, int limit) =>
            paging.Page([.. _numbers.Where(number => number > paging.Position).Take(limit)], limit, number => number));
        app.MapGet("/keys", ([AsParameters] KeyPaging paging, int limit) =>
        {
            string[] ids = [.. _ids.Where(id => string.CompareOrdinal(id, paging.Key) > 0).Take(limit)];
            paging.LinkNext(ids, limit, id => id);
            return ids;
        });
    }
}
