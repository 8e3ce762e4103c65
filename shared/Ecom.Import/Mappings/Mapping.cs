using System.Text.Json;
using System.Text.Json.Serialization;
using Ecom.Import.Tables;

namespace Ecom.Import.Mappings;

/// <summary>What the rows of a file are.</summary>
public enum RecordKind
{
    Customers,
    Products,
    Orders,
    Payments,
    Events,
}

/// <summary>What the columns of a file mean. docs/connect/importing.md explains each part.</summary>
public sealed record Mapping
{
    public required string Name { get; init; }

    /// <summary>For people; null: the name.</summary>
    public string? Title { get; init; }

    /// <summary>Begins the ids of what is sent, so that a second import is known again; null: the name.</summary>
    public string? Source { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.Never)]
    public required RecordKind Holds { get; init; }

    /// <summary>
    /// Columns by which a file is recognised, of several names one; "{order}" are those of a field. Empty: all that the
    /// fields name.
    /// </summary>
    public IReadOnlyList<Columns> KnownBy { get; init; } = [];

    /// <summary>Columns that the file must not have: with one of them it is something else.</summary>
    /// <remarks>"{order}" are those of a field.</remarks>
    public IReadOnlyList<string> Unless { get; init; } = [];

    /// <summary>A known mapping that has what this one does not state; null: nothing has.</summary>
    public string? Like { get; init; }

    /// <summary>Whether its names are those of many programs: known exports are looked for first.</summary>
    public bool IsCommon { get; init; }

    /// <summary>What stands first in dates if the whole column leaves it open; null: only the user knows.</summary>
    public DateOrder? Dates { get; init; }

    /// <summary>Columns by field; of several the first that holds something counts.</summary>
    public required IReadOnlyDictionary<string, Columns> Fields { get; init; }

    /// <summary>Values that are the same in every row, by field.</summary>
    public IReadOnlyDictionary<string, string> Always { get; init; } = new Dictionary<string, string>();

    /// <summary>What the words of a field mean; "*" stands for all others.</summary>
    public IReadOnlyDictionary<string, IReadOnlyDictionary<string, string>> Words { get; init; } =
        new Dictionary<string, IReadOnlyDictionary<string, string>>();

    /// <summary>Regular expressions by field: what their first group finds is the value.</summary>
    public IReadOnlyDictionary<string, string> Extract { get; init; } = new Dictionary<string, string>();

    /// <summary>Regular expressions by field: values that match are written in capitals.</summary>
    public IReadOnlyDictionary<string, string> Capitals { get; init; } = new Dictionary<string, string>();

    /// <summary>IANA name of the zone of all times that state none; null: the shop's.</summary>
    public string? TimeZone { get; init; }

    /// <summary>Several lines of an order in one row; null if there are none.</summary>
    public PackedLines? Packed { get; init; }

    /// <summary>Regular expression of product codes that are no goods, such as postage.</summary>
    public string? Fees { get; init; }

    /// <summary>What a row is that repeats another one of its order in every field.</summary>
    public RepeatedRows RepeatedRows { get; init; }
}

/// <summary>What a row is that repeats another one of its order.</summary>
public enum RepeatedRows
{
    /// <summary>A line of its own.</summary>
    Keep,

    /// <summary>The same line once more, by mistake.</summary>
    Drop,
}

/// <summary>How several lines of an order lie in one row.</summary>
public sealed record PackedLines
{
    /// <summary>
    /// The column that holds them, or several whose parts belong together. "line_item_*" are columns with a line each.
    /// </summary>
    public required Columns In { get; init; }

    /// <summary>What stands between them; null if the column holds JSON.</summary>
    public string? Between { get; init; }

    /// <summary>The form of one, such as "{quantity} x {product} ({price})"; null: it is the value itself.</summary>
    public string? Line { get; init; }
}

/// <summary>One or several columns. "A + B" joins two with a blank.</summary>
[JsonConverter(typeof(ColumnsJson))]
public sealed record Columns(IReadOnlyList<string> Names)
{
    public const string Join = " + ";
}

/// <summary>A single column is written as a text, several as an array.</summary>
public sealed class ColumnsJson : JsonConverter<Columns>
{
    public override Columns Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        reader.TokenType == JsonTokenType.String
            ? new Columns([reader.GetString()!])
            : new Columns(JsonSerializer.Deserialize<string[]>(ref reader, options) ?? []);

    public override void Write(Utf8JsonWriter writer, Columns value, JsonSerializerOptions options)
    {
        if (value.Names is [var single])
        {
            writer.WriteStringValue(single);
        }
        else
        {
            JsonSerializer.Serialize(writer, value.Names, options);
        }
    }
}
