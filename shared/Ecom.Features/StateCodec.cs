using System.Buffers;
using System.Globalization;
using System.Text.Json;
using System.Text.Unicode;

namespace Ecom.Features;

/// <summary>Encodes states as the fields of a Redis hash.</summary>
/// <remarks>
/// The fields are <c>name:n:d20417</c> for a count, <c>name:s:h489999</c> for a sum and <c>name:x:m29399999</c> for an
/// extreme (each with level letter and tile number), <c>name:m:member</c> for a member's newest time, <c>name:t</c> for
/// the time of the definition's newest event, <c>name:z</c> for the last value, <c>~newest</c> for the entity's newest
/// event time, and <c>~link:m:id</c> for a customer's anonymous id or a visitor's customer. Definition names contain no
/// colon, so the second colon ends the prefix. Fields of unknown definitions are skipped.
/// </remarks>
internal static class StateCodec
{
    /// <summary>The version of the field format. Changing it requires a rebuild.</summary>
    public const int Format = 3;

    public const string NewestField = "~newest";
    public const string LinkHead = "~link:m:";

    private const int MaxDigits = 20;

    public static string MemberField(string name, string member) => $"{name}:m:{member}";

    public static string LinkField(string anonymous) => LinkHead + anonymous;

    public static Dictionary<string, string> Fields(EntityState state)
    {
        var buffer = new ArrayBufferWriter<byte>();
        Encode(state, buffer);
        return JsonElement.Parse(buffer.WrittenSpan).EnumerateArray().SkipLast(2).Chunk(2)
            .ToDictionary(pair => pair[0].GetString()!, pair => pair[1].GetString()!);
    }

    /// <summary>Writes the names and values of a state's fields as one JSON array of strings.</summary>
    /// <remarks>
    /// The fields are grouped by how they are merged: first those that are added, then those that keep the greater
    /// text, and then those that keep the greater number. The array ends with the sizes of the first two groups.
    /// </remarks>
    public static void Encode(EntityState state, IBufferWriter<byte> buffer)
    {
        state.Prune();
        var definitions = state.Set.GetDefinitions(state.Kind);
        using var json = new Utf8JsonWriter(buffer, new JsonWriterOptions { SkipValidation = true });
        json.WriteStartArray();
        var (totals, texts) = (0, 0);
        for (var slot = 0; slot < definitions.Count; slot++)
        {
            if (state.PartialAt(slot) is { } partial)
            {
                totals += WriteTiles(json, definitions[slot].Name, 'n', partial.Counts);
                totals += WriteTiles(json, definitions[slot].Name, 's', partial.Sums);
            }
        }

        for (var slot = 0; slot < definitions.Count; slot++)
        {
            if (state.PartialAt(slot)?.Newest is { } newest)
            {
                json.WriteStringValue($"{definitions[slot].Name}:z");
                json.WriteStringValue(newest.Encode());
                texts++;
            }
        }

        Write(json, NewestField, state.NewestMs);
        foreach (var (anonymous, atMs) in state.Links)
        {
            Write(json, LinkField(anonymous), atMs);
        }

        for (var slot = 0; slot < definitions.Count; slot++)
        {
            if (state.PartialAt(slot) is { } partial)
            {
                WriteMaxima(json, definitions[slot].Name, partial);
            }
        }

        json.WriteNumberValue(totals);
        json.WriteNumberValue(texts);
        json.WriteEndArray();
    }

    private static void WriteMaxima(Utf8JsonWriter json, string name, PartialAggregate partial)
    {
        WriteTiles(json, name, 'x', partial.Extremes);
        foreach (var (member, atMs) in partial.Members)
        {
            Write(json, MemberField(name, member), atMs);
        }

        if (partial.NewestMs is { } newestMs)
        {
            Write(json, $"{name}:t", newestMs);
        }
    }

    private static int WriteTiles(Utf8JsonWriter json, string name, char part, TileMap<long> tiles)
    {
        if (tiles.IsUnused)
        {
            return 0;
        }

        // Names of definitions are short, and in ASCII.
        Span<byte> field = stackalloc byte[name.Length + 4 + MaxDigits];
        var count = 0;
        foreach (var (tile, value) in tiles)
        {
            var level = Retention.Letters[(int)tile.Level];
            Utf8.TryWrite(field, CultureInfo.InvariantCulture, $"{name}:{part}:{level}{tile.Index}", out var length);
            json.WriteStringValue(field[..length]);
            Write(json, value);
            count++;
        }

        return count;
    }

    private static void Write(Utf8JsonWriter json, string name, long number)
    {
        json.WriteStringValue(name);
        Write(json, number);
    }

    private static void Write(Utf8JsonWriter json, long number)
    {
        Span<byte> text = stackalloc byte[MaxDigits];
        number.TryFormat(text, out var length, provider: CultureInfo.InvariantCulture);
        json.WriteStringValue(text[..length]);
    }
}
