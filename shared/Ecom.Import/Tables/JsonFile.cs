using System.Text;
using System.Text.Json;

namespace Ecom.Import.Tables;

/// <summary>Reads JSON with one object per line, an array of objects, or an object that wraps one array.</summary>
internal sealed class JsonFile(ByteSource source, TextEncoding encoding)
{
    private const int StartLength = 1 << 21;

    // The fields of a list wrapper. An order has at least an id or a date in addition to these.
    private static readonly HashSet<string> _wrapperFields = new(
        ("total count offset limit page pages per_page pageSize page_size totalCount total_count totalPages "
            + "total_pages has_more hasMore next previous next_page object url success status code message").Split(' '),
        StringComparer.OrdinalIgnoreCase);

    public Table ToTable()
    {
        var format = encoding.Name == "UTF-8" ? "JSON" : $"JSON, {encoding.Name}";
        var objects = ReadObjects().Select(one => (one.Line, Unwrap(Surrogates.Repair(one.Item))));
        return new ObjectTable(format, objects) { Name = source.Name };
    }

    // The start of the file shows its layout.
    private IEnumerable<(int Line, JsonElement Item)> ReadObjects()
    {
        using var text = encoding.Read(source);
        var letters = new char[StartLength];
        var length = text.ReadBlock(letters);
        var start = letters.AsSpan(0, length).TrimStart().ToString();
        if (start.StartsWith('['))
        {
            return ReadValues(isArray: true, longList: null);
        }

        if (TryParse(start.Split(['\r', '\n'], 2)[0]) is { } first && FindList(first) is null)
        {
            // A line with invalid JSON becomes a row without fields, so that only this row is rejected.
            return encoding.ReadLines(source).Select(line => (line.Number, TryParse(line.Text) ?? default));
        }

        var longList = length == StartLength ? JsonListReader.FindLongList(Encoding.UTF8.GetBytes(start)) : null;
        return ReadValues(isArray: false, longList);
    }

    // A shop's API wraps a single object in its name: {"order":{…}}.
    private static JsonElement Unwrap(JsonElement item) =>
        item.ValueKind == JsonValueKind.Object && item.GetPropertyCount() == 1
        && item.EnumerateObject().First() is { Value.ValueKind: JsonValueKind.Object } only
        && only.Name switch
        {
            "order" => "line_items",
            "product" => "handle",
            "customer" => "verified_email",
            _ => null,
        } is { } field
        && only.Value.TryGetProperty(field, out _) ? only.Value : item;

    private IEnumerable<(int Line, JsonElement Item)> ReadValues(bool isArray, string? longList)
    {
        using var bytes = Encoding.CreateTranscodingStream(source.Open(), encoding.Encoding, Encoding.UTF8);
        var values = longList is not null
            ? new JsonListReader(bytes, longList).Read()
            : JsonSerializer.DeserializeAsyncEnumerable<JsonElement>(
                bytes, topLevelValues: !isArray, JsonSerializerOptions.Web).ToBlockingEnumerable();
        using var items = values.GetEnumerator();
        for (var number = 1; MoveNext(items, number); number++)
        {
            if (FindList(items.Current) is not { } list)
            {
                yield return (number, items.Current);
                continue;
            }

            foreach (var item in list.EnumerateArray())
            {
                yield return (number++, item);
            }
        }
    }

    private bool MoveNext(IEnumerator<JsonElement> items, int number)
    {
        try
        {
            return items.MoveNext();
        }
        catch (JsonException error)
        {
            throw new SetupException(
                $"{source.Name}, object {number}: this is not JSON, or the file is incomplete ({error.Message}).",
                error);
        }
    }

    // An API response wraps its list in a property, possibly with a count: {"total":2,"orders":[…]}.
    private static JsonElement? FindList(JsonElement item)
    {
        if (item.ValueKind != JsonValueKind.Object)
        {
            return null;
        }

        var lists = item.EnumerateObject().Where(member => member.Value.ValueKind == JsonValueKind.Array).ToArray();
        return lists.Length == 1 && lists[0].Value.GetArrayLength() > 0
            && lists[0].Value.EnumerateArray().All(one => one.ValueKind == JsonValueKind.Object)
            && item.EnumerateObject().All(member => _wrapperFields.Contains(member.Name)
                || member.Value.ValueKind is JsonValueKind.Array or JsonValueKind.Object or JsonValueKind.Null)
                ? lists[0].Value : null;
    }

    /// <summary>Null if a text is not JSON.</summary>
    public static JsonElement? TryParse(string line)
    {
        try
        {
            return JsonElement.Parse(line);
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
