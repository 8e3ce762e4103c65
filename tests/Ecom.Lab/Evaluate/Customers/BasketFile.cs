using System.Runtime.CompilerServices;

namespace Ecom.Lab.Evaluate.Customers;

/// <summary>Reads a file with one basket per line, numbering items in order of appearance.</summary>
/// <remarks>
/// Items are separated by commas, semicolons or tabs if the file has any, and otherwise by spaces. Items may be quoted.
/// A name keeps its first spelling, and trailing spaces are ignored when matching. Empty lines are skipped. A file in
/// the Online Retail format is read as its sales.
/// </remarks>
internal sealed class BasketFile
{
    private const int Sample = 10_000;

    private readonly string _path;
    private readonly List<int[]> _baskets = [];
    private readonly List<string> _items = [];
    private readonly Dictionary<string, int> _indexes = new(StringComparer.Ordinal);
    private readonly Dictionary<string, int>.AlternateLookup<ReadOnlySpan<char>> _lookup;
    private readonly List<int> _basket = [];
    private readonly HashSet<int> _twins = [];

    private BasketFile(string path)
    {
        _path = path;
        _lookup = _indexes.GetAlternateLookup<ReadOnlySpan<char>>();
    }

    public IReadOnlyList<int[]> Baskets => _baskets;

    /// <summary>Name of each item.</summary>
    public IReadOnlyList<string> Items => _items;

    /// <summary>A description of the file format, such as "commas".</summary>
    public string Format { get; private set; } = "";

    /// <exception cref="SetupException">The file is missing, damaged or holds no basket.</exception>
    public static BasketFile Read(string path)
    {
        var file = new BasketFile(path);
        using var lines = TextLines.Read(path).GetEnumerator();
        var first = new List<(int Number, string Text)>();
        while (first.Count < Sample && lines.MoveNext())
        {
            first.Add(lines.Current);
        }

        if (first.Count > 0 && IsRetail(first[0].Text))
        {
            file.AddSales();
        }
        else
        {
            var separator = DetectSeparator(first);
            first.ForEach(line => file.Add(line.Number, line.Text, separator));
            while (lines.MoveNext())
            {
                file.Add(lines.Current.Number, lines.Current.Text, separator);
            }

            file.Format = separator switch { ',' => "commas", ';' => "semicolons", '\t' => "tabs", _ => "blanks" };
        }

        return file._baskets.Count > 0
            ? file
            : throw new SetupException($"{path}: no basket in it. A line is a basket: 'bread,butter,milk'.");
    }

    /// <summary>The items that appear both with and without a trailing space.</summary>
    public IEnumerable<string> Twins => _twins.Order().Select(item => _items[item]);

    private static bool IsRetail(string header) =>
        header.Contains("Invoice", StringComparison.OrdinalIgnoreCase)
        && header.Contains("StockCode", StringComparison.OrdinalIgnoreCase);

    private static char DetectSeparator(IReadOnlyCollection<(int Number, string Text)> lines)
    {
        var counts = new Dictionary<char, int> { [','] = 0, [';'] = 0, ['\t'] = 0 };
        foreach (var (_, text) in lines)
        {
            var quoted = false;
            var found = new HashSet<char>();
            foreach (var letter in text)
            {
                quoted ^= letter == '"';
                if (!quoted && (letter is ',' or ';' or '\t') && found.Add(letter))
                {
                    counts[letter]++;
                }
            }
        }

        var commonest = counts.MaxBy(pair => pair.Value);
        return commonest.Value > 0 ? commonest.Key : ' ';
    }

    private void AddSales()
    {
        var sales = OnlineRetailFile.Read(_path, keepCase: true).Where(RetailSales.IsSale);
        foreach (var invoice in sales.GroupBy(line => line.InvoiceNo))
        {
            _basket.AddRange(invoice.Select(line => IndexOf(line.StockCode)).Distinct());
            End();
        }

        Format = "sales of Online Retail";
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Add(int number, string line, char separator)
    {
        var rest = line.Replace('\u00A0', ' ').AsSpan();
        while ((rest = rest.TrimStart()).Length > 0)
        {
            if (rest[0] == '"')
            {
                var end = EndOfQuote(number, rest);
                AddItem(rest[1..end].ToString().Replace("\"\"", "\"", StringComparison.Ordinal));
                rest = rest[(end + 1)..].TrimStart(' ');
                rest = rest.Length > 0 && rest[0] == separator ? rest[1..] : rest;
                continue;
            }

            var length = separator == ' ' ? rest.IndexOfAny(' ', '\t') : rest.IndexOf(separator);
            AddItem(length < 0 ? rest : rest[..length]);
            rest = length < 0 ? [] : rest[(length + 1)..];
        }

        End();
    }

    private int EndOfQuote(int number, ReadOnlySpan<char> text)
    {
        for (var at = 1; at < text.Length; at++)
        {
            if (text[at] == '"' && (at + 1 == text.Length || text[at + 1] != '"'))
            {
                return at;
            }

            at += text[at] == '"' ? 1 : 0;
        }

        throw new SetupException($"{_path} line {number}: a quotation mark is opened and never closed.");
    }

    private void AddItem(ReadOnlySpan<char> item)
    {
        if (!item.IsWhiteSpace())
        {
            _basket.Add(IndexOf(item));
        }
    }

    private int IndexOf(ReadOnlySpan<char> item)
    {
        if (!_lookup.TryGetValue(item.TrimEnd(), out var index))
        {
            index = _items.Count;
            _items.Add(item.ToString());
            _indexes.Add(_items[^1].TrimEnd(), index);
        }
        else if (item.Length != _items[index].Length)
        {
            _twins.Add(index);
        }

        return index;
    }

    private void End()
    {
        if (_basket.Count > 0)
        {
            _baskets.Add([.. _basket]);
            _basket.Clear();
        }
    }
}
