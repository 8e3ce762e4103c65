using System.ComponentModel;
using System.Globalization;
using Ecom.Shops;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Extensions;
using Microsoft.AspNetCore.Mvc;

namespace Ecom.Hosting.Http;

/// <summary>
/// Pages a list: a request has <c>limit</c> and <c>cursor</c>, and the <c>Link</c> header of the response (RFC 8288)
/// points to the next page. A handler takes this type, or one derived from it, with <c>[AsParameters]</c>.
/// </summary>
public class Paging
{
    /// <summary>The response header with the number of items on all pages.</summary>
    public const string TotalHeader = "X-Total-Count";

    /// <summary>The current request and its response.</summary>
    public required HttpContext Context { get; init; }

    /// <summary>Where the page starts. Omit it for the first page.</summary>
    [FromQuery(Name = "cursor")]
    [Description("Where the page starts. Take it from the Link header or the next field of the previous response, "
        + "and omit it for the first page.")]
    public string? Cursor { get; init; }

    /// <summary>Returns the validation errors by parameter name. It is empty if the request is valid.</summary>
    public static FieldErrors Validate(int limit, int maxLimit = 500) =>
        limit >= 1 && limit <= maxLimit ? [] : new() { [nameof(limit)] = [$"Must be between 1 and {maxLimit}."] };

    /// <summary>States the number of items on all pages.</summary>
    public void SetTotal(long total) =>
        Context.Response.Headers[TotalHeader] = total.ToString(CultureInfo.InvariantCulture);

    /// <summary>Links to the page after the last item, if this page is full.</summary>
    /// <returns>The cursor of the next page, or null if this page is the last.</returns>
    public string? LinkNext<T>(IReadOnlyList<T> items, int limit, Func<T, object> getCursor) =>
        items.Count == limit ? LinkNext(getCursor(items[^1])) : null;

    /// <summary>Links to the page that starts at a cursor, keeping the other parameters of the request.</summary>
    /// <returns>The cursor as text.</returns>
    public string LinkNext(object cursor)
    {
        var text = string.Create(CultureInfo.InvariantCulture, $"{cursor}");
        var request = Context.Request;
        var kept = request.Query.Where(one => !one.Key.Equals("cursor", StringComparison.OrdinalIgnoreCase));
        var query = new QueryBuilder(kept) { { "cursor", text } };
        Context.Response.Headers.Link = $"<{request.PathBase.Add(request.Path).ToUriComponent()}{query}>; rel=\"next\"";
        return text;
    }

    /// <summary>Reads the cursor as a number. Returns null if the request has no cursor.</summary>
    /// <exception cref="BadHttpRequestException">The cursor is not a number from 0 to the maximum.</exception>
    protected long? ParseCursor(long max) =>
        string.IsNullOrEmpty(Cursor) ? null
        : long.TryParse(Cursor, NumberStyles.None, CultureInfo.InvariantCulture, out var value) && value <= max ? value
        : throw new BadHttpRequestException("cursor must come from the previous page, or be omitted.");
}

/// <summary>Pages a list whose cursor is the number of items on the earlier pages.</summary>
public sealed class OffsetPaging : Paging
{
    /// <summary>The number of items before the page.</summary>
    public int Offset => (int?)ParseCursor(int.MaxValue) ?? 0;

    /// <summary>Returns the items, and links to the next page if this one is full.</summary>
    public IReadOnlyList<T> Page<T>(IReadOnlyList<T> items, int limit)
    {
        LinkNext(items, limit, _ => Offset + limit);
        return items;
    }
}

/// <summary>Pages a list whose cursor is the sequence number of the last item that was read.</summary>
public sealed class PositionPaging : Paging
{
    /// <summary>The sequence number after which the page starts.</summary>
    public long Position => ParseCursor(long.MaxValue) ?? 0;

    /// <summary>Returns the response body, and links to the next page if this one is full.</summary>
    public Page<T> Page<T>(IReadOnlyList<T> items, int limit, Func<T, long> getPosition)
    {
        LinkNext(items, limit, item => getPosition(item));
        return new Page<T> { Items = items, Next = items.Count > 0 ? getPosition(items[^1]) : Position };
    }
}

/// <summary>Pages a list whose cursor is the id of the last item that was read.</summary>
public sealed class KeyPaging : Paging
{
    /// <summary>The id after which the page starts. It is empty for the first page.</summary>
    public string Key => Cursor ?? "";
}

/// <summary>A page of a list that grows at its end.</summary>
public sealed record Page<T>
{
    /// <summary>The items of the page.</summary>
    public required IReadOnlyList<T> Items { get; init; }

    /// <summary>The cursor of the next page. After the last page, send it later to get new items.</summary>
    public required long Next { get; init; }
}
