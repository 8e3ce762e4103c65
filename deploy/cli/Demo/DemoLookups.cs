using System.Text.Json.Nodes;

namespace Ecom.Cli.Demo;

/// <summary>Uploads made-up card ranges and disposable domains, unless the shop has files of its own.</summary>
internal static class DemoLookups
{
    private static readonly (string Name, string Text)[] _files =
    [
        ("card-ranges", """
            start,end,country,funding,scheme
            999000,999099,GB,debit,visa
            99900150,,GB,prepaid,visa
            999100,999199,DE,credit,mastercard
            999200,,US,prepaid,mastercard
            """),
        ("disposable-domains", "throwaway.example\ntempbox.example\ntenminutes.example\nburner.example"),
    ];

    public static async Task AddAsync(SystemClient client, CancellationToken cancellation)
    {
        var existing = await client.GetAsync<JsonArray>("ingestion", "/v1/lookups", cancellation);
        foreach (var (name, text) in _files.ExceptBy(existing.Select(one => (string?)one!["name"]), one => one.Name))
        {
            using var content = new StringContent(text);
            await client.PutAsync("ingestion", $"/v1/lookups/{name}", content, cancellation);
        }
    }
}
