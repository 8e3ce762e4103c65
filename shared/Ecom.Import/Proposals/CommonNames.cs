using System.Text.RegularExpressions;
using Ecom.Import.Mappings;

namespace Ecom.Import.Proposals;

/// <summary>The list of common names, which is all that prefills the columns of an unknown layout.</summary>
internal static partial class CommonNames
{
    /// <summary>The names that do not say what an amount is for, such as "Price" and "Total".</summary>
    public const string Vague = "amount";

    private static readonly Lazy<Dictionary<string, Regex>> _patterns = new(ReadPatterns);

    private static readonly ILookup<(RecordKind Kind, string Name), (string Field, int Rank)> _listed = (
        from preset in MappingFile.Presets
        where preset.IsCommon
        from field in preset.Fields
        from name in field.Value.Names.Index()
        select (Key: (preset.Holds, ColumnName.Normalise(name.Item)), Value: (field.Key, name.Index)))
        .ToLookup(one => one.Key, one => one.Value);

    /// <summary>Returns the place of a normalised name among those of a field; null if it is none of them.</summary>
    public static int? Rank(string name, string field, RecordKind kind = RecordKind.Orders)
    {
        var listed = _listed[(kind is RecordKind.Products or RecordKind.Customers ? kind : RecordKind.Orders, name)];
        return listed.FirstOrDefault(one => one.Field == field) is { Field: not null } found ? found.Rank
            : _patterns.Value.GetValueOrDefault(field)?.Match(name) is { Success: true } match
                ? short.MaxValue + match.Groups.Values.Skip(1).TakeWhile(group => !group.Success).Count()
            : null;
    }

    /// <summary>Returns whether any word of a name is in a list.</summary>
    public static bool Mentions(string name, string list) => Split(name).Any(word => Rank(word, list) is not null);

    /// <summary>Returns whether a name or its last word is in a list, and none of its words is a signal.</summary>
    public static bool EndsWith(string name, string list) => !Mentions(name, "signal")
        && Split(name).TakeLast(1).Append(ColumnName.Normalise(name)).Any(word => Rank(word, list) is not null);

    /// <summary>Returns whether the presets of common names list a normalised name.</summary>
    public static bool Contains(string name) =>
        Enum.GetValues<RecordKind>().Any(kind => _listed.Contains((kind, name)));

    private static IEnumerable<string> Split(string name) =>
        Word().Matches(name.Replace("#", " id")).Select(word => ColumnName.Normalise(word.Value));

    [GeneratedRegex(@"\p{Lu}?\p{Ll}+|\p{Lu}+(?!\p{Ll})|\p{Lo}+")]
    private static partial Regex Word();

    private static Dictionary<string, Regex> ReadPatterns()
    {
        using var text = new StreamReader(
            typeof(CommonNames).Assembly.GetManifestResourceStream(typeof(CommonNames), "common-names.txt")!);
        var lines = text.ReadToEnd().Split('\n').Where(line => line is not ([] or ['#', ..])).ToArray();
        var words = lines.Select(line => line.Split(" = ")).Where(parts => parts.Length == 2).ToDictionary(
            parts => parts[0], parts => string.Join('|', parts[1].Split(' ').Select(ColumnName.Normalise)));
        return lines.Select(line => line.Split(": ")).Where(parts => parts.Length == 2).ToDictionary(
            parts => parts[0],
            parts => new Regex($"^(?:{string.Join('|', parts[1].Split(", ").Select(ToPattern))})$"));

        // Romance languages join the words of a name with "of".
        string ToPattern(string name) => $"({string.Join("(?:of|d[aeiou]l?)?", name.Split(' ').Select(Expand))})";

        string Expand(string word) => word is [.. var optional, '?'] ? $"{Expand(optional)}?"
            : word[0] == '.' ? word : $"(?:{words.GetValueOrDefault(word) ?? ColumnName.Normalise(word)})";
    }
}
