using System.Text.Json;
using Ecom.Contracts;
using MassTransit.Serialization;

namespace Ecom.Messaging;

/// <summary>
/// Reads past bus messages, with their original ids, from the publishing service's log. Register it with
/// <c>AddServiceClient&lt;MessageLog&gt;("Ingestion")</c>.
/// </summary>
/// <param name="http">A client whose base address is the publishing service.</param>
public sealed class MessageLog(HttpClient http)
{
    private const string AllKinds = "limit=2000&customEvents=true&orderChanges=true";

    /// <summary>
    /// Reads the pages after a cursor. If the last one has not <see cref="LogPage.CaughtUp"/>, an open transaction
    /// holds back the rest of the log, and the caller must continue later.
    /// </summary>
    /// <param name="cursor">The cursor returned by the previous page, or null for the first page.</param>
    /// <param name="cancellation">The cancellation token.</param>
    /// <param name="query">The page size and filters. The default is 2,000 events of all kinds.</param>
    /// <exception cref="HttpRequestException">The service is unreachable or rejects the request.</exception>
    public IAsyncEnumerable<LogPage> ReadEventsAsync(
        string? cursor, CancellationToken cancellation, string query = AllKinds) =>
        FollowAsync(cursor, next => ReadAsync(next, cancellation, query));

    /// <summary>Reads the newest messages of all products, including those older than the log.</summary>
    public IAsyncEnumerable<LogPage> ReadProductsAsync(string? cursor, CancellationToken cancellation) =>
        FollowAsync(
            cursor, next => GetAsync($"v1/log/products?cursor={Uri.EscapeDataString(next ?? "")}", cancellation));

    /// <summary>Reads a single page of events.</summary>
    public Task<LogPage> ReadAsync(string? cursor, CancellationToken cancellation, string query = AllKinds)
    {
        var after = cursor is null ? string.Empty : $"&cursor={Uri.EscapeDataString(cursor)}";
        return GetAsync($"v1/log?{query}{after}", cancellation);
    }

    private static async IAsyncEnumerable<LogPage> FollowAsync(string? cursor, Func<string?, Task<LogPage>> read)
    {
        for (var isCaughtUp = false; !isCaughtUp;)
        {
            var page = await read(cursor);
            if (!page.CaughtUp && page.Next == cursor)
            {
                yield break;
            }

            yield return page;
            (cursor, isCaughtUp) = (page.Next, page.CaughtUp);
        }
    }

    private async Task<LogPage> GetAsync(string path, CancellationToken cancellation) =>
        await http.GetFromJsonAsync<LogPage>(path, cancellation)
        ?? throw new InvalidOperationException("The log's response was empty.");
}

/// <summary>A page of the log.</summary>
public sealed record LogPage
{
    /// <summary>The messages in log order.</summary>
    public required IReadOnlyList<LogMessage> Messages { get; init; }

    /// <summary>The number of log events that the page covers, including those that a filter excluded.</summary>
    public int Events { get; init; }

    /// <summary>Cursor of the next page.</summary>
    public required string Next { get; init; }

    /// <summary>Whether this page reaches the end of the log.</summary>
    public required bool CaughtUp { get; init; }
}

/// <summary>One bus message of the log.</summary>
public sealed record LogMessage
{
    /// <summary>The id that the message had on the bus.</summary>
    public required Guid MessageId { get; init; }

    /// <summary>Full name of the contract.</summary>
    public required string Type { get; init; }

    /// <summary>The message as it was sent.</summary>
    public required JsonElement Body { get; init; }

    /// <summary>Name of the contract without its namespace.</summary>
    public string Name => Type[(Type.LastIndexOf('.') + 1)..];

    /// <summary>Deserializes the message with the same options as the bus.</summary>
    /// <returns>A record of Ecom.Contracts.</returns>
    public object Read() => Body.Deserialize(
        typeof(Money).Assembly.GetType(Type, throwOnError: true)!, SystemTextJsonMessageSerializer.Options)!;
}
