using System.Text.Json;
using System.Xml;
using System.Xml.Linq;

namespace Ecom.Import.Tables;

/// <summary>Reads XML whose rows are elements named item, entry, product, order, row or record.</summary>
internal static class XmlFile
{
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

    /// <exception cref="SetupException">The XML is invalid or nested too deeply.</exception>
    public static Table ToTable(ByteSource source)
    {
        Check(source);
        return new ObjectTable("XML", ReadObjects(source)) { Name = source.Name };
    }

    // Loading a deeply nested element takes quadratic time, and converting it would overflow the stack.
    private static void Check(ByteSource source)
    {
        try
        {
            using var bytes = source.Open();
            using var xml = XmlReader.Create(bytes, _settings);
            while (xml.Read())
            {
                if (xml.Depth > MaxDepth)
                {
                    throw new SetupException($"{source.Name}: this XML is nested more than {MaxDepth} levels deep.");
                }
            }
        }
        catch (XmlException error)
        {
            throw new SetupException(
                $"{source.Name}: this XML is not complete, the file may be cut off ({error.Message}).", error);
        }
    }

    private static IEnumerable<(int Line, JsonElement Item)> ReadObjects(ByteSource source)
    {
        using var bytes = source.Open();
        using var xml = XmlReader.Create(bytes, _settings);
        while (xml.Read())
        {
            // Reading an element moves on to the node after it.
            while (xml.NodeType == XmlNodeType.Element && _rowNames.Contains(xml.LocalName))
            {
                var line = ((IXmlLineInfo)xml).LineNumber;
                yield return (line, JsonSerializer.SerializeToElement(ToObject((XElement)XNode.ReadFrom(xml)), _json));
            }
        }
    }

    // Attributes and elements both become fields. Of repeated text elements the first is used, and repeated objects
    // become rows.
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
}
