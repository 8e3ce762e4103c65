using Sylvan.Data.Csv;

namespace Ecom.Import.Tables;

/// <summary>Delimited text. The separator (comma, semicolon, tab or bar) is detected from the first lines.</summary>
public sealed class TextTable : Table
{
    private const int SampleLength = 1 << 18;
    private const int MaxRowLength = 1 << 24;
    private const int MaxSampled = 200;

    private static readonly (char Sign, string Name)[] _separators =
        [(',', "commas"), (';', "semicolons"), ('\t', "tabs"), ('|', "bars")];

    private readonly ByteSource _source;
    private readonly TextEncoding _encoding;
    private readonly (char Sign, string Name) _separator;
    private readonly bool _hasQuotes;

    public TextTable(ByteSource source, TextEncoding encoding)
    {
        _source = source;
        _encoding = encoding;
        using var text = _encoding.Read(source);
        var letters = new char[SampleLength];
        var sample = new string(letters, 0, text.ReadBlock(letters));
        var isComplete = sample.Length < SampleLength;
        _separator = Array.Find(_separators, one => sample.StartsWith($"sep={one.Sign}", StringComparison.Ordinal));
        if (_separator == default)
        {
            _separator = _separators.MaxBy(one => ScoreSeparator(sample, one.Sign, isComplete));
        }

        // Tab-separated files often contain unescaped quotation marks.
        _hasQuotes = _separator.Sign != '\t' || QuotesFields(sample);
        Head = ReadHead(Open([]));
    }

    /// <summary>The supported field separators, in order of preference.</summary>
    public static IEnumerable<char> Separators => _separators.Select(separator => separator.Sign);

    /// <summary>The field separator.</summary>
    public char Separator => _separator.Sign;

    /// <summary>The raw non-blank lines.</summary>
    public IEnumerable<(int Number, string Text)> Lines => TextLines.Read(_source, _encoding);

    public override string Format => _separator.Sign == ',' ? _encoding.Name : $"{_encoding.Name}, {_separator.Name}";

    public override bool HasInvalidCharacters => _encoding.IsBroken;

    public override IReadOnlyList<string[]> Head { get; }

    public override TableReader Open(IReadOnlyList<string> columns) =>
        new Reader(Read(_encoding.Read(_source), _separator.Sign, _hasQuotes), _source.Name);

    /// <summary>Opens text that is in memory, and so needs no limit on the length of a row.</summary>
    internal static TableReader Open(string text, char separator) =>
        new Reader(Read(new StringReader(text), separator, maxRowLength: int.MaxValue), "text");

    private static CsvDataReader Read(
        TextReader text, char separator, bool hasQuotes = true, int maxRowLength = MaxRowLength) =>
        CsvDataReader.Create(text, new CsvDataReaderOptions
        {
            HasHeaders = false,
            Delimiter = separator,
            Quote = hasQuotes ? '"' : '\0',
            // Order numbers may start with '#', which the library treats as a comment by default.
            Comment = '\0',
            CsvStyle = CsvStyle.Lax,
            MaxBufferSize = maxRowLength,
        });

    // Scores a separator higher if it gives many columns and the same count in most rows.
    private static double ScoreSeparator(string sample, char separator, bool isComplete)
    {
        using var csv = Read(new StringReader(sample), separator);
        var counts = new List<int>();
        try
        {
            while (counts.Count < MaxSampled && csv.Read())
            {
                if (csv.RowFieldCount > 1 || !csv.GetFieldSpan(0).IsWhiteSpace())
                {
                    counts.Add(csv.RowFieldCount);
                }
            }
        }
        catch (CsvFormatException)
        {
            return 0;
        }

        if (!isComplete && counts is { Count: > 1 and < MaxSampled })
        {
            counts.RemoveAt(counts.Count - 1);
        }

        var even = counts.Where(count => count > 1).CountBy(count => count).DefaultIfEmpty().MaxBy(pair => pair.Value);
        var share = (double)even.Value / Math.Max(1, counts.Count);
        return share * share * even.Key;
    }

    private static bool QuotesFields(string sample) =>
        sample.Split('\n').SelectMany(line => line.TrimEnd('\r').Split('\t'))
            .Any(field => field is ['"', .., '"'] && field.Count(letter => letter == '"') % 2 == 0);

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
