using System.Text.Json.Nodes;
using Xunit;

namespace Ecom.IntegrationTests.Fraud;

internal static class JsonCalls
{
    /// <summary>Sends a request such as "POST rules", checks its status and returns its body.</summary>
    public static async Task<JsonNode> CallAsync(
        this HttpClient client, string call, object? body = null, int status = 200)
    {
        using var request = new HttpRequestMessage(new(call.Split(' ')[0]), $"/v1/{call.Split(' ')[1]}");
        request.Content = body is null ? null : JsonContent.Create(body);
        using var response = await client.SendAsync(request);
        var text = await response.Content.ReadAsStringAsync();
        Assert.True((int)response.StatusCode == status, $"{call} returned {response.StatusCode}: {text}");
        return JsonNode.Parse(text.Length == 0 ? "{}" : text)!;
    }
}
