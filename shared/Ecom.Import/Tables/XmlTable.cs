using System.Text.Json;
using System.Xml;
using System.Xml.Linq;

namespace Ecom.Import.Tables;

/// <summary>XML whose rows are elements named item, entry, product, order, row or record.</summary>
public sealed class XmlTable : Table
{
    private const int MaxSampled = 500;
    private const int MaxDepth = 64;

    private static readonly HashSet<string> _rowNames =
        new(["item", "entry", "product", "order", "row", "record"], StringComparer.OrdinalIgnoreCase);

    // Ignore the DTD, because it could reference other files or expand without limit.
    private static readonly XmlReaderSettings _settings = new()
    {
        DtdProcessing = DtdProcessing.Ignore,
        XmlResolver = null,
        IgnoreWhitespace = true,
        IgnoreComments = true,
    };

    // Each level can become an array and an object.
    private static readonly JsonSerializerOptions _json = new() { MaxDepth = 2 * (MaxDepth + 1) };

    private readonly ByteSource _source;

    public XmlTable(ByteSource source)
    {
        _source = source;
        CheckDepth();
        Head =
        [
            [.. Items().Take(MaxSampled).SelectMany(item => Rows(item.Item)).SelectMany(row => row.Keys).Distinct()],
        ];
    }

    public override string Format => "XML";

    public override IReadOnlyList<string[]> Head { get; }

    public override TableReader Open(IReadOnlyList<string> columns) =>
        new Reader(Items().GetEnumerator(), columns.Count == 0 ? Head[0] : columns);

    private IEnumerable<(int Line, XElement Item)> Items()
    {
        using var bytes = _source.Open();
        using var xml = XmlReader.Create(bytes, _settings);
        while (Next(xml) is { } item)
        {
            yield return item;
        }
    }

    private (int Line, XElement Item)? Next(XmlReader xml)
    {
        try
        {
            while (!xml.EOF)
            {
                if (xml.NodeType == XmlNodeType.Element && _rowNames.Contains(xml.LocalName))
                {
                    var line = ((IXmlLineInfo)xml).LineNumber;
                    return (line, (XElement)XNode.ReadFrom(xml));
                }

                xml.Read();
            }

            return null;
        }
        catch (XmlException error)
        {
            throw Incomplete(error);
        }
    }

    // Loading a deeply nested element takes quadratic time, and converting it would overflow the stack.
    private void CheckDepth()
    {
        try
        {
            using var bytes = _source.Open();
            using var xml = XmlReader.Create(bytes, _settings);
            while (xml.Read())
            {
                if (xml.Depth > MaxDepth)
                {
                    throw new SetupException($"{_source.Name}: this XML is nested more than {MaxDepth} levels deep.");
                }
            }
        }
        catch (XmlException error)
        {
            throw Incomplete(error);
        }
    }

    private SetupException Incomplete(XmlException error) =>
        new($"{_source.Name}: this XML is not complete, the file may be cut off ({error.Message}).", error);

    // Attributes and elements both become fields. Of repeated text elements the first is used, and repeated objects
    // become rows.
    private static IReadOnlyList<Dictionary<string, string>> Rows(XElement item) =>
        JsonCells.Flatten(JsonSerializer.SerializeToElement(ToObject(item), _json));

    private static Dictionary<string, object> ToObject(XElement element)
    {
        var members = element.Attributes().Where(attribute => !attribute.IsNamespaceDeclaration)
            .DistinctBy(attribute => attribute.Name.LocalName)
            .ToDictionary(attribute => attribute.Name.LocalName, attribute => (object)attribute.Value);
        foreach (var same in element.Elements().GroupBy(inner => inner.Name.LocalName))
        {
            var objects = same.Where(inner => inner.HasElements || inner.HasAttributes).Select(ToObject).ToArray();
            members[same.Key] = objects.Length > 1 ? objects : objects.Length == 1 ? objects[0] : same.First().Value;
        }

        if (!element.HasElements && element.Value.Length > 0)
        {
            members[""] = element.Value;
        }

        return members;
    }

    private sealed class Reader(IEnumerator<(int Line, XElement Item)> items, IReadOnlyList<string> columns)
        : CellReader
    {
        private readonly Queue<Dictionary<string, string>> _rows = new();
        private bool _isBegun;

        public override bool Read()
        {
            if (!_isBegun)
            {
                (_isBegun, Cells) = (true, [.. columns]);
                return true;
            }

            if (_rows.Count == 0)
            {
                if (!items.MoveNext())
                {
                    return false;
                }

                Line = items.Current.Line;
                Rows(items.Current.Item).ToList().ForEach(_rows.Enqueue);
            }

            var row = _rows.Dequeue();
            Cells = [.. columns.Select(row.GetValueOrDefault)];
            return true;
        }

        public override void Dispose() => items.Dispose();
    }
}
