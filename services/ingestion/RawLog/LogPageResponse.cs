using System.Text.Json;

namespace Ecom.Ingestion.RawLog;

// These types only describe the response in the OpenAPI document. The handler writes the JSON itself.

/// <summary>A page of the messages that ingestion has published.</summary>
/// <param name="Messages">The messages, in the order of the log.</param>
/// <param name="Events">The number of events that this page covers, including those that were filtered out.</param>
/// <param name="Next">The cursor of the next page.</param>
/// <param name="CaughtUp">Whether the end of the log has been reached.</param>
internal sealed record LogPageResponse(
    IReadOnlyList<PublishedMessage> Messages, int Events, string Next, bool CaughtUp);

/// <summary>A message as it was published on the bus.</summary>
/// <param name="MessageId">The message's id on the bus.</param>
/// <param name="Type">The full name of its type, such as <c>Ecom.Contracts.Orders.OrderPlaced</c>.</param>
/// <param name="Body">The message, as described in the AsyncAPI document.</param>
internal sealed record PublishedMessage(Guid MessageId, string Type, JsonElement Body);
