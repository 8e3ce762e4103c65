using System.Text.Json;
using System.Text.Json.Serialization;
using Ecom.Import.Tables;

namespace Ecom.Import.Mappings;

/// <summary>The kind of records in a file.</summary>
public enum RecordKind
{
    Customers,
    Products,
    Orders,
    Payments,
    Events,

    /// <summary>A table that is not imported.</summary>
    Other,
}

/// <summary>Maps the columns of a file to fields. docs/reference/mappings.md explains each part.</summary>
public sealed record Mapping
{
    public required string Name { get; init; }

    /// <summary>The display name; null to use the name.</summary>
    public string? Title { get; init; }

    /// <summary>
    /// The prefix of message ids, which lets ingestion detect a repeated import; null to use the name.
    /// </summary>
    public string? Source { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.Never)]
    public required RecordKind Holds { get; init; }

    /// <summary>
    /// The columns that identify a file, each with alternative names. "{order}" means the columns of that field. If
    /// empty, all mapped columns are used.
    /// </summary>
    public IReadOnlyList<Columns> KnownBy { get; init; } = [];

    /// <summary>If set, the mapping fits only files with exactly these columns.</summary>
    public IReadOnlyList<string>? Header { get; init; }

    /// <summary>If set, the mapping fits only tables whose name contains this text.</summary>
    public string? File { get; init; }

    /// <summary>The columns that rule out this mapping.</summary>
    /// <remarks>"{order}" means the columns of that field.</remarks>
    public IReadOnlyList<string> Unless { get; init; } = [];

    /// <summary>The preset from which this mapping inherits; null for none.</summary>
    public string? Like { get; init; }

    /// <summary>Whether the mapping rests on common names of columns, rather than on knowing the layout.</summary>
    public bool IsCommon { get; init; }

    /// <summary>The questions that the mapping leaves to the owner: "amountPer", "discount" and "tax".</summary>
    public IReadOnlyList<string>? Ask { get; init; }

    /// <summary>The columns that change no figure. If it is set, other unread ones raise a question.</summary>
    public IReadOnlyList<string>? Ignore { get; init; }

    /// <summary>Why a table of the kind "other" cannot be imported, and what to import instead.</summary>
    public string? Advice { get; init; }

    /// <summary>The name of the <see cref="DateFormat"/>; null if the values or the owner must tell.</summary>
    public string? Dates { get; init; }

    /// <summary>The decimal separator to use if all numbers are ambiguous; null to prompt the user.</summary>
    public char? DecimalSeparator { get; init; }

    /// <summary>Factors by field, such as 0.01 for prices in cents.</summary>
    public IReadOnlyDictionary<string, decimal> Scale { get; init; } = new Dictionary<string, decimal>();

    /// <summary>The columns by field. Of several columns, the first with a value is used.</summary>
    public required IReadOnlyDictionary<string, Columns> Fields { get; init; }

    /// <summary>Values that are the same in every row, by field.</summary>
    public IReadOnlyDictionary<string, string> Always { get; init; } = new Dictionary<string, string>();

    /// <summary>The meanings of each field's values. "*" matches all other values.</summary>
    public IReadOnlyDictionary<string, IReadOnlyDictionary<string, string>> Words { get; init; } =
        new Dictionary<string, IReadOnlyDictionary<string, string>>();

    /// <summary>Regular expressions by field, whose first group captures the value.</summary>
    public IReadOnlyDictionary<string, string> Extract { get; init; } = new Dictionary<string, string>();

    /// <summary>Regular expressions by field: values that match are written in capitals.</summary>
    public IReadOnlyDictionary<string, string> Capitals { get; init; } = new Dictionary<string, string>();

    /// <summary>The IANA time zone of times without one; null for the shop's time zone.</summary>
    public string? TimeZone { get; init; }

    /// <summary>Several lines of an order in one row; null if there are none.</summary>
    public PackedLines? Packed { get; init; }

    /// <summary>A regular expression for the product codes of fees, such as postage.</summary>
    public string? Fees { get; init; }

    /// <summary>How to treat a row that is identical to another row of its order.</summary>
    public RepeatedRows RepeatedRows { get; init; }
}

/// <summary>How to treat a row that is identical to another row of its order.</summary>
public enum RepeatedRows
{
    /// <summary>Count it as a separate line.</summary>
    Keep,

    /// <summary>Drop it as an accidental duplicate.</summary>
    Drop,
}

/// <summary>Describes how several order lines are packed into one row.</summary>
public sealed record PackedLines
{
    /// <summary>
    /// The column with the lines, or several parallel columns. "line_item_*" matches columns with one line each.
    /// </summary>
    public required Columns In { get; init; }

    /// <summary>The separator between lines; null if the column contains JSON.</summary>
    public string? Between { get; init; }

    /// <summary>
    /// The format of one line, such as "{quantity} x {product} ({price})"; null to use the value as it is.
    /// </summary>
    public string? Line { get; init; }

    /// <summary>Whether each of the columns is named after a product, and holds its quantity.</summary>
    public bool CountsProducts { get; init; }

    /// <summary>Whether the quantity column counts the units of the whole row, which its lines then share.</summary>
    public bool SharesQuantity { get; init; }
}

/// <summary>One or several columns. "A + B" joins two with a blank.</summary>
[JsonConverter(typeof(ColumnsJson))]
public sealed record Columns(IReadOnlyList<string> Names)
{
    public const string Join = " + ";
}

/// <summary>Serializes a single column as a string and several as an array.</summary>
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
