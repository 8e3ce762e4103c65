using System.Text.Json.Nodes;
using Ecom.Hosting.Keys;
using Xunit;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>Calls the services of the demo shop as one person or key.</summary>
public sealed class ShopApi(TestShop shop, string name, Func<string, Task<(string Header, string Value)>> authenticate)
{
    // The telemetry of services in this process would replace a test's own traceparent header.
    private static readonly HttpClient _http = new(new SocketsHttpHandler { ActivityHeadersPropagator = null });

    /// <summary>The name that audit records show.</summary>
    public string Name => name;

    public Task<JsonNode> GetAsync(string service, string path) => CallAsync(HttpMethod.Get, service, path);

    public Task<JsonNode> PostAsync(string service, string path, object? body = null) =>
        CallAsync(HttpMethod.Post, service, path, body);

    public Task<JsonNode> PutAsync(string service, string path, object? body) =>
        CallAsync(HttpMethod.Put, service, path, body);

    public Task<JsonNode> DeleteAsync(string service, string path) => CallAsync(HttpMethod.Delete, service, path);

    /// <summary>Sends a request that must succeed. A response without JSON gives an empty object.</summary>
    public async Task<JsonNode> CallAsync(HttpMethod method, string service, string path, object? body = null)
    {
        using var response = await SendAsync(method, service, path, body);
        var text = await response.Content.ReadAsStringAsync();
        Assert.True(response.IsSuccessStatusCode, $"{method} {service}{path}: {(int)response.StatusCode} {text}");
        var isJson = response.Content.Headers.ContentType?.MediaType == "application/json";
        return isJson ? JsonNode.Parse(text)! : new JsonObject();
    }

    /// <summary>Sends a request. The body is an object for JSON, or HttpContent.</summary>
    public async Task<HttpResponseMessage> SendAsync(
        HttpMethod method, string service, string path, object? body = null, params (string, string)[] headers)
    {
        using var request = new HttpRequestMessage(method, new Uri(shop.GetAddress(service), path));
        request.Content = body as HttpContent ?? (body is null ? null : JsonContent.Create(body, body.GetType()));
        foreach (var (header, value) in headers.Append(await authenticate(service)))
        {
            request.Headers.TryAddWithoutValidation(header, value);
        }

        return await _http.SendAsync(request);
    }

    /// <summary>
    /// Asserts that this caller has left an audit record for every audited operation of a service, or for those
    /// that a filter includes.
    /// </summary>
    public async Task AssertAuditedAsync(string service, Func<ApiOperation, bool>? include = null)
    {
        var records = await shop.As(Roles.Admin).GetAsync(service, $"/v1/audit?actor={name}&limit=500");
        var recorded = records.AsArray().Select(record => (string)record!["action"]!);
        var audited = (await ApiOperation.ListAsync(this, service))
            .Where(operation => operation.IsAudited && include?.Invoke(operation) != false)
            .Select(operation => operation.Id)
            .ToArray();
        Assert.NotEmpty(audited);
        Assert.Empty(audited.Except(recorded));
    }
}

/// <summary>An operation in a service's OpenAPI document.</summary>
public sealed record ApiOperation(
    string Service, string Id, HttpMethod Method, string Path, string[] Scopes, bool IsAudited, JsonNode Definition)
{
    public static async Task<ApiOperation[]> ListAsync(ShopApi api, string service) =>
    [
        .. from path in (await api.GetAsync(service, "/openapi/v1.json"))["paths"]!.AsObject()
           from method in path.Value!.AsObject()
           let scopes = method.Value!["security"]?.AsArray().Select(one => (string)one!["apiKey"]![0]!) ?? []
           select new ApiOperation(
               service,
               (string)method.Value!["operationId"]!,
               HttpMethod.Parse(method.Key),
               path.Key,
               [.. scopes],
               method.Value!["x-audited"] is not null,
               method.Value!),
    ];
}
