using RabbitMQ.Client;

namespace Ecom.Messaging.Pages;

/// <summary>The way of pages through RabbitMQ. A page reaches the services that consume any of its types.</summary>
/// <remarks>
/// Other programs subscribe to single messages, so those of a page are also published alone, with the routing key
/// <see cref="InPage"/>. Services listen behind an exchange that passes on only messages without a key.
/// </remarks>
internal static class PageRoutes
{
    public const string InPage = "paged";

    /// <summary>The header that holds the number of messages in a page.</summary>
    public const string SizeHeader = "Page-Size";

    private const string End = "Ecom.Contracts.Models:History";

    private static readonly string[] _paged =
    [
        "Ecom.Contracts.Behaviour:", "Ecom.Contracts.Orders:", "Ecom.Contracts.Payments:", "Ecom.Contracts.Catalogue:",
        "Ecom.Contracts.Customers:CustomerIdentified", "Ecom.Contracts.Profiles:SegmentsAssigned", End,
    ];

    /// <summary>Returns whether the messages of an exchange can travel in pages.</summary>
    public static bool IsPaged(string exchange) =>
        Array.Exists(_paged, prefix => exchange.StartsWith(prefix, StringComparison.Ordinal));

    /// <summary>Returns whether a message can share its page. The end of an import must follow the others.</summary>
    public static bool SharesPage(string exchange) =>
        IsPaged(exchange) && !exchange.StartsWith(End, StringComparison.Ordinal);

    /// <summary>Returns the exchange that passes on a type's messages unless they are also in a page.</summary>
    public static string GetUnpaged(string exchange) => $"{exchange}_unpaged";

    /// <summary>Returns the exchange of the live pages or of the history.</summary>
    public static string GetExchange(bool isHistory) => isHistory ? "ecom.history" : "ecom.live";

    /// <summary>Returns the headers that route a page with these types, or that bind a queue to them.</summary>
    public static Dictionary<string, object?> GetHeaders(IEnumerable<string> exchanges) =>
        exchanges.Distinct().ToDictionary(exchange => exchange, object? (_) => true);

    /// <summary>Declares the exchange of <see cref="GetExchange"/>, and returns its name.</summary>
    public static async Task<string> DeclareAsync(IChannel channel, bool isHistory, CancellationToken cancellation)
    {
        await channel.ExchangeDeclareAsync(
            GetExchange(isHistory), ExchangeType.Headers, durable: true, cancellationToken: cancellation);
        return GetExchange(isHistory);
    }
}
