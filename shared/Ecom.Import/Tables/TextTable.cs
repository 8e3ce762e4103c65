using Ecom.Import.Mappings;
using Sylvan.Data.Csv;

namespace Ecom.Import.Tables;

/// <summary>Delimited text. Unless the owner has chosen a separator, the library finds it in the first line.</summary>
public sealed class TextTable : Table
{
    public const string QuestionId = "separator";

    private const int SampleLength = 1 << 18;
    private const int MaxRowLength = 1 << 24;
    private const int ExampleLength = 60;

    private readonly ByteSource _source;
    private readonly TextEncoding _encoding;
    private readonly bool _hasQuotes;

    /// <exception cref="SetupException">
    /// The separator is unknown, or the one of the first line splits nothing.
    /// </exception>
    public TextTable(ByteSource source, TextEncoding encoding, string? separator = null)
    {
        (_source, _encoding) = (source, encoding);
        using var text = encoding.Read(source);
        var letters = new char[SampleLength];
        var sample = new string(letters, 0, text.ReadBlock(letters)).TrimStart('\r', '\n');
        var first = sample.Split(['\r', '\n'], 2)[0];
        Separator = separator ?? Separators.First(one => CountFields(first, one.Value) == CountFields(first, null)).Key;
        if (!Separators.TryGetValue(Separator, out var sign))
        {
            throw new SetupException($"The separator is one of {string.Join(", ", Separators.Keys)}, not {separator}.");
        }

        // Tab-separated files often contain unescaped quotation marks.
        _hasQuotes = sign != '\t' || QuotesFields(sample);
        Head = ReadHead(Open([]));

        // A title above the header has other separators than the table, or none.
        if (separator is null && Head.FirstOrDefault(row => row.Length == 1 && Separators.Values.Any(
            other => other != sign && row[0].Count(other) > 1 && (other != ' ' || Head.All(one => one.Length <= 1))))
            is [var line])
        {
            throw Ask(line);
        }
    }

    /// <summary>The supported separators by name.</summary>
    public static IReadOnlyDictionary<string, char> Separators { get; } = new OrderedDictionary<string, char>
    {
        ["comma"] = ',', ["semicolon"] = ';', ["tab"] = '\t', ["bar"] = '|', ["space"] = ' ',
    };

    /// <summary>The name of the separator.</summary>
    public string Separator { get; }

    public override string Format => Separator == "comma" ? _encoding.Name : $"{_encoding.Name}, {Separator}s";

    public override bool HasInvalidCharacters => _encoding.IsChosen;

    public override IReadOnlyList<string[]> Head { get; }

    public override TableReader Open(IReadOnlyList<string> columns) =>
        new Reader(Read(_encoding.Read(_source), Separators[Separator], _hasQuotes), _source.Name);

    /// <summary>Opens the whole text, for a reader that splits it in another way.</summary>
    public StreamReader OpenText() => _encoding.Read(_source);

    private static CsvDataReader Read(TextReader text, char? separator, bool hasQuotes) =>
        CsvDataReader.Create(text, new CsvDataReaderOptions
        {
            HasHeaders = false,
            Delimiter = separator,
            Quote = hasQuotes ? '"' : '\0',
            // Order numbers may start with '#', which the library treats as a comment by default.
            Comment = '\0',
            CsvStyle = CsvStyle.Lax,
            MaxBufferSize = MaxRowLength,
        });

    // The library does not tell which separator it has found.
    private static int CountFields(string line, char? separator)
    {
        using var csv = Read(new StringReader(line), separator, hasQuotes: false);
        return csv.FieldCount;
    }

    private static bool QuotesFields(string sample) =>
        sample.Split('\n').SelectMany(line => line.TrimEnd('\r').Split('\t'))
            .Any(field => field is ['"', .., '"'] && field.Count(letter => letter == '"') % 2 == 0);

    private SetupException Ask(string line) =>
        new($"{_source.Name}: the first line does not show what separates the columns. Choose the separator.")
        {
            Prompts =
            [
                FormatPrompt.Create(QuestionId, "what separates the columns?",
                [
                    .. Separators.Select(one => (one.Key,
                        $"{one.Key}: [{line[..Math.Min(line.Length, ExampleLength)].Replace($"{one.Value}", "] [")}]")),
                ]),
            ],
        };

    private sealed class Reader(CsvDataReader csv, string name) : TableReader
    {
        private int _next = 1;

        public override int Count => csv.RowFieldCount;

        public override ReadOnlySpan<char> this[int column] =>
            column < csv.RowFieldCount ? csv.GetFieldSpan(column).Trim() : [];

        public override bool Read()
        {
            try
            {
                if (!csv.Read())
                {
                    return false;
                }
            }
            catch (Exception error) when (error is CsvFormatException or CsvRecordTooLargeException)
            {
                throw new SetupException(
                    $"{name} line {_next}: a quotation mark is opened and not closed, or the file is incomplete.",
                    error);
            }

            Line = _next++;
            for (var column = 0; column < csv.RowFieldCount; column++)
            {
                _next += csv.GetFieldSpan(column).Count('\n');
            }

            return true;
        }

        public override void Dispose() => csv.Dispose();
    }
}
