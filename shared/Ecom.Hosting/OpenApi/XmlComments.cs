using System.Collections.Concurrent;
using System.Reflection;
using System.Text.Json;
using System.Xml.Linq;

namespace Ecom.Hosting.OpenApi;

/// <summary>Reads documentation comments as Markdown from the XML file that is published with an assembly.</summary>
/// <remarks>
/// ASP.NET Core's source generator only sees the project that calls <c>AddOpenApi</c> and the public types of its
/// references, but the services' requests and responses are internal.
/// </remarks>
internal static class XmlComments
{
    private static readonly char[] _whitespace = [' ', '\r', '\n'];
    private static readonly ConcurrentDictionary<Assembly, Dictionary<string, XElement>> _assemblies = [];

    /// <summary>Returns the summary of a type or enum value, or the summary and remarks of a property.</summary>
    public static string? GetDescription(MemberInfo member)
    {
        var parts = Find(member)?.Elements()
            .Where(part => part.Name == "summary" || (part.Name == "remarks" && member is PropertyInfo)) ?? [];
        var words = parts.SelectMany(part => Render(part).Split(_whitespace, StringSplitOptions.RemoveEmptyEntries));
        return string.Join(' ', words) is { Length: > 0 } text ? text : null;
    }

    /// <summary>Returns the text of a type's <c>example</c> element, or null if it has none.</summary>
    public static string? GetExample(Type type) => Find(type)?.Element("example")?.Value;

    private static XElement? Find(MemberInfo member)
    {
        var type = member as Type ?? member.DeclaringType!;
        var name = (type.IsGenericType ? type.GetGenericTypeDefinition() : type).FullName?.Replace('+', '.');
        var id = member switch
        {
            Type => $"T:{name}",
            PropertyInfo => $"P:{name}.{member.Name}",
            _ => $"F:{name}.{member.Name}",
        };
        return _assemblies.GetOrAdd(type.Assembly, Load).GetValueOrDefault(id);
    }

    private static Dictionary<string, XElement> Load(Assembly assembly)
    {
        var path = Path.ChangeExtension(assembly.Location, ".xml");
        var members = File.Exists(path)
            ? XDocument.Load(path, LoadOptions.PreserveWhitespace).Descendants("member")
            : [];
        return members.DistinctBy(GetId).ToDictionary(GetId);

        static string GetId(XElement member) => member.Attribute("name")!.Value;
    }

    private static string Render(XNode node) => node switch
    {
        XText text => text.Value,
        XElement { Name.LocalName: "c" } code => $"`{code.Value}`",
        XElement { IsEmpty: true, FirstAttribute: { } reference } => $"`{GetName(reference)}`",
        XElement element => string.Concat(element.Nodes().Select(Render)),
        _ => "",
    };

    // A reference such as "P:Ecom.Contracts.Money.BaseAmount" becomes the JSON name "baseAmount".
    private static string GetName(XAttribute reference)
    {
        var name = reference.Value.Split('(', '`')[0].Split('.', ':')[^1];
        return reference.Name == "name" || reference.Value.StartsWith("P:", StringComparison.Ordinal)
            ? JsonNamingPolicy.CamelCase.ConvertName(name)
            : name;
    }
}
