using System.Text;
using System.Text.Json;
using Ecom.Ingestion.Cleaning;

namespace Ecom.Ingestion.Envelopes;

/// <summary>
/// Splits a batch into its events without parsing them, so that one invalid event does not affect the others.
/// </summary>
internal static class BatchSlicer
{
    /// <summary>
    /// Returns the events as slices of <paramref name="body"/>, with the values that the batch provides for all of
    /// them.
    /// </summary>
    /// <exception cref="JsonException">The body is not JSON, or not an object with an array <c>batch</c>.</exception>
    public static Batch Slice(ReadOnlyMemory<byte> body, string arrayName = "batch")
    {
        var reader = StartReading(body);
        if (reader.TokenType != JsonTokenType.StartObject)
        {
            throw new JsonException("The body must be a JSON object.");
        }

        List<ReadOnlyMemory<byte>>? events = null;
        DateTimeOffset? sentAt = null;
        ReadOnlyMemory<byte>? context = null;
        while (reader.Read() && reader.TokenType == JsonTokenType.PropertyName)
        {
            if (HasName(ref reader, arrayName))
            {
                reader.Read();
                events = SliceArray(ref reader, body, $"\"{arrayName}\"");
            }
            else if (HasName(ref reader, "sentAt"))
            {
                reader.Read();
                sentAt = ReadTime(ref reader);
            }
            else if (HasName(ref reader, "context"))
            {
                reader.Read();
                context = SliceValue(ref reader, body);
            }
            else
            {
                reader.Skip();
            }
        }

        RequireEnd(ref reader);
        return new Batch(events ?? throw new JsonException($"The array \"{arrayName}\" is missing."), sentAt, context);
    }

    /// <summary>Splits a body that is a JSON array into its elements.</summary>
    /// <exception cref="JsonException">The body is not a JSON array.</exception>
    public static Batch SliceArray(ReadOnlyMemory<byte> body)
    {
        var reader = StartReading(body);
        var events = SliceArray(ref reader, body, "The body");
        RequireEnd(ref reader);
        return new Batch(events, null, null);
    }

    /// <summary>Returns the top-level <c>writeKey</c> of a body, or null if there is none.</summary>
    /// <exception cref="JsonException">The body is not JSON.</exception>
    public static string? FindKey(ReadOnlyMemory<byte> body)
    {
        var reader = StartReading(body);
        if (reader.TokenType != JsonTokenType.StartObject)
        {
            return null;
        }

        string? key = null;
        while (reader.Read() && reader.TokenType == JsonTokenType.PropertyName)
        {
            var isKey = HasName(ref reader, "writeKey");
            reader.Read();
            if (isKey && reader.TokenType == JsonTokenType.String)
            {
                key = Encoding.UTF8.GetString(reader.ValueSpan);
            }

            reader.Skip();
        }

        return key;
    }

    /// <summary>Returns why a body is not one well-formed JSON value, or null if it is one.</summary>
    public static string? FindError(ReadOnlyMemory<byte> body)
    {
        try
        {
            var reader = StartReading(body);
            reader.Skip();
            RequireEnd(ref reader);
            return null;
        }
        catch (JsonException error)
        {
            return error.Message;
        }
    }

    // Depth is limited per event, not here. The reader needs one bit per level, so deeply nested input is only scanned.
    private static Utf8JsonReader StartReading(ReadOnlyMemory<byte> body)
    {
        var reader = new Utf8JsonReader(body.Span, new JsonReaderOptions { MaxDepth = int.MaxValue });
        reader.Read();
        return reader;
    }

    // The reader itself throws if a body ends too early, or if anything follows its value.
    private static void RequireEnd(ref Utf8JsonReader reader) => reader.Read();

    private static List<ReadOnlyMemory<byte>> SliceArray(
        ref Utf8JsonReader reader, ReadOnlyMemory<byte> body, string what)
    {
        if (reader.TokenType != JsonTokenType.StartArray)
        {
            throw new JsonException($"{what} must be an array.");
        }

        var events = new List<ReadOnlyMemory<byte>>();
        while (reader.Read() && reader.TokenType != JsonTokenType.EndArray)
        {
            events.Add(SliceValue(ref reader, body));
        }

        return events;
    }

    private static ReadOnlyMemory<byte> SliceValue(ref Utf8JsonReader reader, ReadOnlyMemory<byte> body)
    {
        var start = (int)reader.TokenStartIndex;
        reader.Skip();
        return body[start..(int)reader.BytesConsumed];
    }

    // An unreadable time of sending is ignored. It disables clock correction but rejects no event.
    private static DateTimeOffset? ReadTime(ref Utf8JsonReader reader)
    {
        if (reader.TokenType is not (JsonTokenType.String or JsonTokenType.Number))
        {
            reader.Skip();
            return null;
        }

        return TimeText.Parse(Fields.ToText(JsonElement.ParseValue(ref reader)));
    }

    private static bool HasName(ref Utf8JsonReader reader, string name)
    {
        try
        {
            return reader.ValueTextEquals(name);
        }
        catch (InvalidOperationException)
        {
            // The field's name has a lone surrogate.
            return false;
        }
    }
}

/// <summary>A batch before its events are read.</summary>
/// <param name="Events">Each event as sent.</param>
/// <param name="SentAt">The time of sending, for events without their own.</param>
/// <param name="Context">The raw context for all events, or null if there is none.</param>
internal sealed record Batch(
    IReadOnlyList<ReadOnlyMemory<byte>> Events, DateTimeOffset? SentAt, ReadOnlyMemory<byte>? Context)
{
    /// <inheritdoc cref="Receipt.Ignored"/>
    public IReadOnlyList<Rejection> Ignored { get; init; } = [];
}
