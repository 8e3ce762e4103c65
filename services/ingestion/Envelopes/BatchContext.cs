using System.Buffers;
using System.Runtime.InteropServices;
using System.Text.Json;

namespace Ecom.Ingestion.Envelopes;

/// <summary>
/// The <c>context</c> that a batch provides for all its events. It is merged into each event's context, whose own
/// values take precedence.
/// </summary>
internal sealed class BatchContext
{
    // The context is copied into each event of the batch, and is stored with each rejected one.
    private const int MaxBytes = 8 * 1024;

    private readonly JsonElement _shared;

    private BatchContext(JsonElement shared, Rejection? error)
    {
        _shared = shared;
        Error = error;
    }

    /// <summary>Why the context is ignored, or null if it is used.</summary>
    public Rejection? Error { get; }

    /// <param name="context">One well-formed JSON value, or null if the batch has no context.</param>
    /// <param name="maxDepth">The maximum nesting depth of an event.</param>
    /// <returns>Null if there is nothing to merge.</returns>
    public static BatchContext? Read(ReadOnlyMemory<byte>? context, int maxDepth)
    {
        if (context is not { } json || json.Span.SequenceEqual("null"u8))
        {
            return null;
        }

        if (json.Span[0] != (byte)'{')
        {
            return Ignored(Reasons.NotAnObject);
        }

        if (json.Length > MaxBytes)
        {
            return Ignored(Reasons.EventTooLarge, $"{json.Length} bytes, at most {MaxBytes}");
        }

        try
        {
            // Wrapped like an event, so that one recursive merge handles every level and the event depth limit applies.
            byte[] shape = [.. "{\"context\":"u8, .. json.Span, (byte)'}'];
            using var document = JsonDocument.Parse(shape, new JsonDocumentOptions { MaxDepth = maxDepth });
            return new BatchContext(document.RootElement.Clone(), null);
        }
        catch (JsonException)
        {
            return Ignored(Reasons.EventTooDeep, $"at most {maxDepth} levels, including those of the event");
        }
    }

    /// <summary>Returns the event with this context merged in.</summary>
    /// <exception cref="JsonException">The event is deeper than <paramref name="options"/> allow.</exception>
    public ReadOnlyMemory<byte> MergeInto(ReadOnlyMemory<byte> json, JsonDocumentOptions options)
    {
        using var document = JsonDocument.Parse(json, options);
        if (Error is not null || document.RootElement.ValueKind != JsonValueKind.Object)
        {
            return json;
        }

        var merged = new ArrayBufferWriter<byte>(json.Length + 256);
        Write(merged, document.RootElement, _shared);
        return merged.WrittenMemory;
    }

    private static BatchContext Ignored(string reason, string? detail = null) =>
        new(default, new Rejection(reason, "$.context", detail));

    // Names and values are copied as raw bytes. The event reader reports invalid text.
    private static void Write(ArrayBufferWriter<byte> to, JsonElement own, JsonElement shared)
    {
        to.Write("{"u8);
        var isFirst = true;
        foreach (var property in own.EnumerateObject())
        {
            var name = JsonMarshal.GetRawUtf8PropertyName(property);
            var isShared = shared.TryGetProperty(name, out var other);
            if (isShared && !Fields.HasValue(property.Value))
            {
                continue;
            }

            WriteName(to, name, ref isFirst);
            if (isShared && property.Value.ValueKind == JsonValueKind.Object && other.ValueKind == JsonValueKind.Object)
            {
                Write(to, property.Value, other);
            }
            else
            {
                to.Write(JsonMarshal.GetRawUtf8Value(property.Value));
            }
        }

        foreach (var property in shared.EnumerateObject())
        {
            var name = JsonMarshal.GetRawUtf8PropertyName(property);
            if (!own.TryGetProperty(name, out var value) || !Fields.HasValue(value))
            {
                WriteName(to, name, ref isFirst);
                to.Write(JsonMarshal.GetRawUtf8Value(property.Value));
            }
        }

        to.Write("}"u8);
    }

    private static void WriteName(ArrayBufferWriter<byte> to, ReadOnlySpan<byte> name, ref bool isFirst)
    {
        to.Write(isFirst ? "\""u8 : ",\""u8);
        to.Write(name);
        to.Write("\":"u8);
        isFirst = false;
    }
}
