using System.Reflection;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Ecom.Import.Mappings;

/// <summary>Reads and writes mappings as JSON, both the built-in presets and user files.</summary>
public static class MappingFile
{
    private static readonly JsonSerializerOptions _json = new(JsonSerializerDefaults.Web)
    {
        AllowTrailingCommas = true,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingDefault,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        ReadCommentHandling = JsonCommentHandling.Skip,
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
        RespectNullableAnnotations = true,
        WriteIndented = true,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase) },
    };

    /// <summary>The mappings of known exports.</summary>
    public static IReadOnlyList<Mapping> Presets { get; } = ReadPresets();

    /// <summary>The preset with the common column names and status words of orders.</summary>
    public static Mapping CommonOrders { get; } = Presets.Single(mapping => mapping.Name == "orders");

    /// <summary>Loads a file with one mapping, or with an array of mappings for related files.</summary>
    /// <exception cref="SetupException">The file is missing or invalid. The message gives the location.</exception>
    public static IReadOnlyList<Mapping> Load(string path)
    {
        if (!File.Exists(path))
        {
            throw new SetupException($"--map {path}: no such file.");
        }

        return Parse(File.ReadAllText(path), path);
    }

    /// <summary>Parses one mapping or an array of mappings.</summary>
    /// <param name="text">The JSON.</param>
    /// <param name="path">The name of its source, for messages.</param>
    /// <exception cref="SetupException">The text is invalid. The message gives the location.</exception>
    public static IReadOnlyList<Mapping> Parse(string text, string path)
    {
        try
        {
            var mappings = text.TrimStart().StartsWith('[')
                ? JsonSerializer.Deserialize<Mapping[]>(text, _json)
                : [JsonSerializer.Deserialize<Mapping>(text, _json)!];
            foreach (var mapping in mappings!)
            {
                MappingCheck.Validate(mapping ?? throw new JsonException("A mapping cannot be null."), path);
            }

            return [.. mappings.Select(mapping => Complete(mapping, Presets, path))];
        }
        catch (JsonException exception)
        {
            throw new SetupException($"--map {path}: {exception.Message}", exception);
        }
    }

    /// <summary>Writes mappings in the format that <see cref="Load"/> reads.</summary>
    public static void Save(string path, IReadOnlyList<Mapping> mappings) => File.WriteAllText(path, ToJson(mappings));

    /// <summary>Returns mappings in the format that <see cref="Parse"/> reads.</summary>
    public static string ToJson(IReadOnlyList<Mapping> mappings) => (mappings is [var single]
        ? JsonSerializer.Serialize(single, _json) : JsonSerializer.Serialize(mappings, _json)) + "\n";

    private static Mapping[] ReadPresets()
    {
        var program = Assembly.GetExecutingAssembly();
        var presets = program.GetManifestResourceNames()
            .Where(name => name.Contains(".Presets.", StringComparison.Ordinal)).Order(StringComparer.Ordinal)
            .Select(name => JsonSerializer.Deserialize<Mapping>(program.GetManifestResourceStream(name)!, _json)!)
            .ToArray();
        return [.. presets.Select(mapping => Complete(mapping, presets, mapping.Name))];
    }

    private static Mapping Complete(Mapping mapping, IReadOnlyList<Mapping> known, string path)
    {
        var other = mapping.Like is not { } like ? null : known.FirstOrDefault(one => one.Name == like)
            ?? throw new SetupException($"{path}, {mapping.Name}: there is no mapping '{like}' to be like. There are "
                + $"{string.Join(", ", known.Select(one => one.Name))}.");
        other = other?.Like is null ? other : Complete(other, known, path);
        var hasEvents = mapping.Holds is not (RecordKind.Products or RecordKind.Customers);
        var fields = other?.Fields.Where(one => hasEvents || !OptionalFields.All.Contains(one.Key)).ToDictionary()
            ?? [];
        foreach (var (field, columns) in mapping.Fields)
        {
            // "*" expands to the column names of the inherited mapping.
            fields[field] = new Columns([.. columns.Names.SelectMany(
                name => name == "*" ? other?.Fields.GetValueOrDefault(field)?.Names ?? [] : [name])]);
        }

        // Few files have all inherited columns, so the inherited mapping says which are needed.
        var stated = mapping.Fields.Keys.Concat(mapping.Always.Keys);
        var knownBy = mapping.KnownBy.Count > 0 || other is null ? mapping.KnownBy
        :
        [
            .. other.KnownBy.Where(columns => other.Holds == mapping.Holds && !stated
                .Any(field => other.Fields.GetValueOrDefault(field)?.Names.Intersect(columns.Names).Any() == true)),
            .. mapping.Fields.Keys.Except(OptionalFields.All).Where(field => fields[field].Names.Count > 0)
                .Select(field => new Columns([.. fields[field].Names.Select(name => name.Split(Columns.Join)[0])])),
        ];
        return mapping with
        {
            Like = null,
            Ask = mapping.Ask ?? (stated.Any(Targets.IsTax) ? null : other?.Ask),
            Fields = fields,
            Words = other is null ? mapping.Words
                : mapping.Words.Concat(other.Words).DistinctBy(one => one.Key).ToDictionary(),
            KnownBy = [.. knownBy.Select(columns => new Columns(ExpandNames(columns.Names)))],
            Unless = ExpandNames(mapping.Unless),
        };

        string[] ExpandNames(IEnumerable<string> names) => [.. names.SelectMany(
            name => !UnpackedReader.IsPlaceholder(name) ? [name]
            : fields.GetValueOrDefault(name[1..^1]) is { Names.Count: > 0 } own ? own.Names
            : other?.Fields.GetValueOrDefault(name[1..^1])?.Names ?? [])];
    }
}
