using System.Text.Json;
using System.Xml;
using System.Xml.Linq;

namespace Ecom.Import.Tables;

/// <summary>XML whose rows are elements named item, entry, product, order, row or record.</summary>
public sealed class XmlTable : Table
{
    private const int MaxSampled = 500;
    private static readonly HashSet<string> _rowNames =
        new(["item", "entry", "product", "order", "row", "record"], StringComparer.OrdinalIgnoreCase);

    private readonly ByteSource _source;

    public XmlTable(ByteSource source)
    {
        _source = source;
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
        // Ignore the DTD, because it could reference other files or expand without limit.
        using var xml = XmlReader.Create(bytes, new XmlReaderSettings
        {
            DtdProcessing = DtdProcessing.Ignore,
            XmlResolver = null,
            IgnoreWhitespace = true,
            IgnoreComments = true,
        });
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
            throw new SetupException(
                $"{_source.Name}: this XML is not complete, the file may be cut off ({error.Message}).", error);
        }
    }

    // Attributes and elements both become fields. Of repeated text elements the first is used, and repeated objects
    // become rows.
    private static IReadOnlyList<Dictionary<string, string>> Rows(XElement item) =>
        JsonCells.Flatten(JsonSerializer.SerializeToElement(ToObject(item)));

    private static Dictionary<string, object> ToObject(XElement element)
    {
        var members = element.Attributes().Where(attribute => !attribute.IsNamespaceDeclaration)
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
