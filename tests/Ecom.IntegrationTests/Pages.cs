using System.Text.Json;
using Xunit;

namespace Ecom.IntegrationTests;

/// <summary>Reads a paged list as a client does, by following the Link header.</summary>
internal static class Pages
{
    /// <summary>Returns the items of each page.</summary>
    public static async Task<List<JsonElement>> ReadAllAsync(HttpClient client, string path)
    {
        var pages = new List<JsonElement>();
        for (var next = path; next is not null;)
        {
            Assert.True(pages.Count < 1_000, $"The pages of {path} do not end.");
            using var response = await client.GetAsync(next);
            var body = await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonElement>();
            pages.Add(body.ValueKind == JsonValueKind.Array ? body : body.GetProperty("items"));
            next = response.Headers.TryGetValues("Link", out var links) ? links.Single().Split('<', '>')[1] : null;
        }

        return pages;
    }

    /// <summary>Returns one line per page, with one field of each item.</summary>
    public static IEnumerable<string> Join(IEnumerable<JsonElement> pages, string field) =>
        pages.Select(page => string.Join(' ', page.EnumerateArray().Select(item => item.GetProperty(field))));
}
