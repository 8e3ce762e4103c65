using System.Buffers;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Ecom.Import.Mappings;

namespace Ecom.Import.Events;

/// <summary>The customer, visitor, session and device of an event.</summary>
public sealed record Actor
{
    /// <summary>The id of a known customer; null if anonymous.</summary>
    public string? Customer { get; init; }

    /// <summary>Id of a browser or of a guest.</summary>
    public string? Visitor { get; init; }

    public string? Session { get; init; }

    public string? Device { get; init; }

    public string? Ip { get; init; }

    /// <summary>The campaign and page of the visit.</summary>
    public IReadOnlyList<ContextValue> Context { get; init; } = [];

    /// <summary>Adds the time of the order, by which ingestion tells it from another with the same number.</summary>
    public Actor ForOrderOf(string? time) =>
        time is null ? this : this with { Context = [.. Context, new("import", "placed_at", time)] };
}

/// <summary>Serializes events in ingestion's format.</summary>
/// <param name="shift">Added to every time.</param>
public sealed class EventJson(TimeSpan shift)
{
    private const int MaxIdLength = 100;
    private readonly ArrayBufferWriter<byte> _buffer = new();

    /// <summary>Added to every time.</summary>
    public TimeSpan Shift => shift;

    /// <summary>Whether the events are history.</summary>
    public bool Backfill { get; init; } = true;

    /// <param name="name">The event name, or "page" or "identify" for those call types.</param>
    /// <param name="id">Its message id, the same in every import of the file.</param>
    /// <param name="at">When it happened.</param>
    /// <param name="actor">The actor of the event.</param>
    /// <param name="write">Writes the members of its properties or traits.</param>
    public PreparedEvent Write(string name, string id, DateTimeOffset at, Actor actor, Action<Utf8JsonWriter> write) =>
        Serialize(name, id, at, actor, write, isVersion: false);

    /// <summary>
    /// Writes an event that a later export may change. Its message id ends with a hash of its properties, so that
    /// ingestion does not drop a change as a duplicate.
    /// </summary>
    public PreparedEvent WriteVersion(
        string name, string id, DateTimeOffset at, Actor actor, Action<Utf8JsonWriter> write) =>
        Serialize(name, id, at, actor, write, isVersion: true);

    private PreparedEvent Serialize(
        string name, string id, DateTimeOffset at, Actor actor, Action<Utf8JsonWriter> write, bool isVersion)
    {
        id = MessageId(id);
        _buffer.ResetWrittenCount();
        using var json = new Utf8JsonWriter(_buffer);
        var isTrack = name is not ("page" or "identify");
        json.WriteStartObject();
        json.WriteString("type", isTrack ? "track" : name);
        Write(json, "event", isTrack ? name : null);
        Write(json, "userId", actor.Customer);
        Write(json, "anonymousId", actor.Visitor);
        json.WriteString("timestamp", (at + shift).UtcDateTime);
        json.WriteStartObject("context");
        json.WriteBoolean("backfill", Backfill);
        Write(json, "sessionId", actor.Session);
        Write(json, "ip", actor.Ip);
        var context = (int)(json.BytesCommitted + json.BytesPending);
        WriteContext(json, actor.Context);
        WriteContext(json, actor.Device is null ? [] : [new("device", "id", actor.Device)]);
        json.WriteEndObject();
        var properties = (int)(json.BytesCommitted + json.BytesPending);
        json.WriteStartObject(name == "identify" ? "traits" : "properties");
        write(json);
        json.WriteEndObject();
        json.Flush();

        // A shop may state an order's campaign later than the order.
        var content = _buffer.WrittenSpan[(actor.Context.Count > 0 ? context : properties)..];
        json.WriteString("messageId", isVersion ? MessageId($"{id}-{ComputeHash(content):x16}") : id);
        json.WriteEndObject();
        json.Flush();
        return new PreparedEvent(_buffer.WrittenSpan.ToArray(), id, at + shift);
    }

    private static void WriteContext(Utf8JsonWriter to, IReadOnlyList<ContextValue> values)
    {
        foreach (var parent in values.GroupBy(value => value.Parent))
        {
            to.WriteStartObject(parent.Key);
            foreach (var value in parent)
            {
                to.WriteString(value.Name, value.Text);
            }

            to.WriteEndObject();
        }
    }

    /// <summary>Shortens an id to the length that ingestion accepts.</summary>
    public static string MessageId(string id) =>
        id.Length <= MaxIdLength ? id : $"{id[..64]}-{ComputeHash(id):x16}";

    /// <summary>Computes a 64-bit hash that is stable across runs.</summary>
    public static ulong ComputeHash(ReadOnlySpan<byte> bytes)
    {
        Span<byte> hash = stackalloc byte[SHA256.HashSizeInBytes];
        SHA256.HashData(bytes, hash);
        return BitConverter.ToUInt64(hash);
    }

    /// <inheritdoc cref="ComputeHash(ReadOnlySpan{byte})"/>
    public static ulong ComputeHash(string text) => ComputeHash(Encoding.UTF8.GetBytes(text));

    /// <summary>Writes a string unless it is null.</summary>
    public static void Write(Utf8JsonWriter json, string name, string? value)
    {
        if (value is not null)
        {
            json.WriteString(name, value);
        }
    }

    /// <summary>Writes a number unless it is null.</summary>
    public static void Write(Utf8JsonWriter json, string name, decimal? value)
    {
        if (value is not null)
        {
            json.WriteNumber(name, value.Value);
        }
    }
}
