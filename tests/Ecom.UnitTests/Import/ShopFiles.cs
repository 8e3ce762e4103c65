using System.Globalization;
using System.Text;
using System.Text.Json;
using Ecom.Import.Mappings;
using Ecom.Import.Reading;
using Ecom.Import.Sending;
using Ecom.Import.Tables;

namespace Ecom.UnitTests.Import;

/// <summary>Writes small exports to a temporary folder and reads them with the importer.</summary>
internal sealed class ShopFiles : IDisposable
{
    public static readonly DateTimeOffset Now = new(2026, 6, 1, 0, 0, 0, TimeSpan.Zero);

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ecom-files-");
    private readonly List<IDisposable> _open = [];

    public string Folder => _folder.FullName;

    /// <summary>Writes a file and returns its path.</summary>
    public string Write(string name, string text, Encoding? encoding = null)
    {
        encoding ??= new UTF8Encoding(encoderShouldEmitUTF8Identifier: false);
        return Write(name, [.. encoding.GetPreamble(), .. encoding.GetBytes(text)]);
    }

    /// <summary>Transposes a table written with one column per line, since exports are wider than a page.</summary>
    /// <param name="columns">Lines such as <c>Quantity | 1 | 2</c>: a name, then the values of the rows.</param>
    public static string Transpose(string columns)
    {
        var lines = columns.Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => line.Split('|', StringSplitOptions.TrimEntries)).ToArray();
        return string.Concat(Enumerable.Range(0, lines[0].Length).Select(row => string.Join(',', lines
            .Select(line => $"\"{line[row].Replace("\"", "\"\"", StringComparison.Ordinal)}\"")) + "\n"));
    }

    public string Write(string name, byte[] content)
    {
        var path = Path.Combine(Folder, name);
        File.WriteAllBytes(path, content);
        return path;
    }

    /// <summary>Reads one file, given by its text.</summary>
    public History Read(string text, ReadOptions? choice = null) => Read([Write("shop.csv", text)], choice);

    /// <summary>
    /// Reads files as their owner does who takes prices as those of one unit, and needs no further column.
    /// </summary>
    /// <exception cref="SetupException">Other questions are open.</exception>
    public History Read(
        IReadOnlyList<string> paths, ReadOptions? choice = null, IReadOnlyList<Mapping>? own = null,
        TimeSpan shift = default)
    {
        var (reader, history) = Preview(paths, choice, own, shift);
        var open = reader.OpenQuestions.Except(history.Proof?.Warnings ?? []).ToArray();
        var usual = open.Select(one => (one.Id, Answer: one.Id.Split(':')[^1] switch
        {
            "amountPer" =>
                reader.Proposals.SelectMany(table => table.Step).First(step => step.AnswerId == one.Id).Value,
            "unread" or "column.status" => "none",
            _ => null,
        })).Where(one => one.Answer is not null && choice?.Answers.ContainsKey(one.Id) != true).ToDictionary();
        if (usual.Count > 0)
        {
            choice ??= new ReadOptions();
            return Read(paths, choice with { Answers = choice.Answers.Concat(usual!).ToDictionary() }, own, shift);
        }

        if (open is not [])
        {
            reader.RequireAnswers();
        }

        return history;
    }

    /// <summary>Reads files with exactly the given answers.</summary>
    public (HistoryReader Reader, History History) Preview(
        IReadOnlyList<string> paths, ReadOptions? choice = null, IReadOnlyList<Mapping>? own = null,
        TimeSpan shift = default)
    {
        var reader = new HistoryReader(choice ?? new ReadOptions());
        _open.Add(reader);
        var history = reader.Preview([.. paths.Select(ByteSource.FromFile)], own ?? [], _ => { }, () => shift, Now);
        _open.Add(history);
        return (reader, history);
    }

    /// <summary>Returns options with answers such as "dates=day-first".</summary>
    public static ReadOptions Answer(params IEnumerable<string> answers) => new()
    {
        Answers = answers.Select(answer => answer.Split('=')).ToDictionary(parts => parts[0], parts => parts[1]),
    };

    public static JsonElement[] Events(History history) =>
        [.. history.Events.Select(item => JsonElement.Parse(item.Json.Span))];

    /// <summary>Events of one name.</summary>
    public static JsonElement[] Events(History history, string name) =>
    [
        .. Events(history)
            .Where(item => item.TryGetProperty("event", out var provided) && provided.GetString() == name),
    ];

    public static JsonElement[] Products(History history) =>
        [
            .. history.Catalogue.ToJson(history.Figures.Last ?? Now, _ => true)
                .Select(product => JsonElement.Parse(product.Span)),
        ];

    /// <summary>Returns the import summary, with GBP as the shop's currency.</summary>
    public static ImportReport Report(History history) => ImportReport.Create("shop", history, "GBP");

    /// <summary>Lists the values of some fields of events or products, with "-" for a missing one.</summary>
    public static string Show(IEnumerable<JsonElement> items, string fields) =>
        string.Join("; ", items.Select(item => string.Join(' ', fields.Split(' ').Select(field => Show(item
            .EnumerateObject()
            .SelectMany(one => one.Name is "properties" or "traits" ? one.Value.EnumerateObject().ToArray() : [one])
            .FirstOrDefault(one => one.Name == field).Value)))));

    private static string Show(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.Object => $"{{{string.Join(' ', value.EnumerateObject().Select(one => Show(one.Value)))}}}",
        JsonValueKind.Array => $"[{string.Join(' ', value.EnumerateArray().Select(Show))}]",
        JsonValueKind.Number => value.GetDecimal().ToString("0.####", CultureInfo.InvariantCulture),
        JsonValueKind.Null or JsonValueKind.Undefined => "-",
        _ => value.ToString(),
    };

    public void Dispose()
    {
        _open.ForEach(one => one.Dispose());
        _folder.Delete(recursive: true);
    }
}
