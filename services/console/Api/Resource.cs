using System.Globalization;
using System.Net;
using System.Text.Json;
using Ecom.Api;
using Ecom.Hosting.Http;

namespace Ecom.Console.Api;

/// <summary>
/// An address in a service's API. Every request acts as the signed-in user and throws an <see cref="ApiException"/> if
/// it fails.
/// </summary>
public sealed record Resource(ServiceApi Api, string Service, string Path)
{
    public static JsonSerializerOptions Json => ApiJson.Options;

    /// <summary>The reason that goes into the audit record.</summary>
    public string? Reason { get; init; }

    /// <summary>The version for the <c>If-Match</c> header.</summary>
    public string? IfMatch { get; init; }

    /// <summary>Whether to check a change for edit conflicts. By default, PUT and PATCH requests are checked.</summary>
    public bool? IsEdit { get; init; }

    /// <summary>When the data of a change was read. By default, that is when the page was loaded.</summary>
    internal DateTimeOffset? ReadAt { get; init; }

    /// <summary>Adds a query parameter, unless its value is null or empty.</summary>
    public Resource With(string name, object? value) => this with { Path = AddQuery(Path, name, value) };

    public Resource Because(string? reason) => this with { Reason = reason };

    public async Task<T> GetAsync<T>(CancellationToken cancellation = default) =>
        await ReadAsync<T>(await Api.SendAsync(this, HttpMethod.Get, null, cancellation));

    /// <summary>Returns null instead of throwing if the resource does not exist.</summary>
    public async Task<T?> FindAsync<T>(CancellationToken cancellation = default)
        where T : class
    {
        try
        {
            return await GetAsync<T>(cancellation);
        }
        catch (ApiException error) when (error.Status == HttpStatusCode.NotFound)
        {
            return null;
        }
    }

    /// <summary>Reads a page of a list whose cursor is an offset.</summary>
    /// <param name="property">The field that holds the items, if the response is not an array.</param>
    public async Task<ListPage<T>> GetPageAsync<T>(
        int offset, int limit, string? property = null, CancellationToken cancellation = default)
    {
        var page = With("limit", limit).With("cursor", offset > 0 ? offset : null);
        var response = await Api.SendAsync(page, HttpMethod.Get, null, cancellation);
        var total = response.Headers.TryGetValues(Paging.TotalHeader, out var values) ? values.First() : null;
        var body = await ReadAsync<JsonElement>(response);
        var items = (property is null ? body : body.GetProperty(property)).Deserialize<T[]>(Json)!;
        return new ListPage<T>(
            items, total is null ? offset + items.Length : long.Parse(total, CultureInfo.InvariantCulture));
    }

    /// <summary>Sends a POST request that changes nothing, such as a preview.</summary>
    public async Task<T> QueryAsync<T>(object? body, CancellationToken cancellation = default) =>
        await ReadAsync<T>(await Api.SendAsync(this, HttpMethod.Post, ToContent(body), cancellation));

    /// <summary>Makes a change and reloads the page's data. The body is an object for JSON, or HttpContent.</summary>
    public async Task<T> ChangeAsync<T>(HttpMethod method, object? body = null) =>
        await ReadAsync<T>(await Api.ChangeAsync(this, method, ToContent(body)));

    public Task<T> PostAsync<T>(object? body = null) => ChangeAsync<T>(HttpMethod.Post, body);

    public Task PostAsync(object? body = null) => ChangeAsync(HttpMethod.Post, body);

    public Task PutAsync(object? body) => ChangeAsync(HttpMethod.Put, body);

    /// <summary>Changes the record as it is stored now, and not as the page shows it.</summary>
    /// <param name="change">Returns the request that replaces the stored record.</param>
    /// <param name="read">Reads the stored record, if this address does not return it.</param>
    public async Task UpdateAsync<T>(Func<T, object> change, Func<Task<T?>>? read = null)
        where T : class
    {
        var target = this with { ReadAt = Api.Now };
        var stored = await (read?.Invoke() ?? FindAsync<T>()) ?? throw new ApiException(
            HttpStatusCode.NotFound, "This was deleted after you opened it. Your change was not saved.");
        object request;
        try
        {
            request = change(stored);
        }
        catch (ApiException)
        {
            Api.Reload();
            throw;
        }

        await target.PutAsync(request);
    }

    public Task PatchAsync(object? body) => ChangeAsync(HttpMethod.Patch, body);

    public Task DeleteAsync() => ChangeAsync(HttpMethod.Delete, null);

    internal static string AddQuery(string path, string name, object? value) => Escape(value) is { Length: > 0 } text
        ? $"{path}{(path.Contains('?', StringComparison.Ordinal) ? '&' : '?')}{name}={text}"
        : path;

    /// <summary>Formats a value for a path segment or a query parameter.</summary>
    internal static string Escape(object? value) => value switch
    {
        DateOnly day => day.ToString("O", CultureInfo.InvariantCulture),
        DateTimeOffset time => Uri.EscapeDataString(time.UtcDateTime.ToString("O", CultureInfo.InvariantCulture)),
        bool flag => flag ? "true" : "false",
        string and ("." or "..") => ((string)value).Replace(".", "%2E", StringComparison.Ordinal),
        _ => Uri.EscapeDataString(Convert.ToString(value, CultureInfo.InvariantCulture) ?? ""),
    };

    internal static HttpContent? ToContent(object? body) =>
        body as HttpContent ?? (body is null ? null : JsonContent.Create(body, body.GetType(), options: Json));

    private static async Task<T> ReadAsync<T>(HttpResponseMessage response)
    {
        using (response)
        {
            return (await response.Content.ReadFromJsonAsync<T>(Json))!;
        }
    }

    private async Task ChangeAsync(HttpMethod method, object? body) =>
        (await Api.ChangeAsync(this, method, ToContent(body))).Dispose();
}

/// <summary>Some items of a list, and the number of items on all of its pages.</summary>
public sealed record ListPage<T>(IReadOnlyList<T> Items, long Total);
