using System.CommandLine;
using System.Text.Json;
using Ecom.Import.Mappings;
using Ecom.Import.Sending;

namespace Ecom.Cli.Commands;

/// <summary>The options that say how a shop's exports are read.</summary>
internal static class ReadingOptions
{
    private static readonly Option<string?> _map = new("--map")
    {
        Description = "A column mapping file; see docs/connect/importing.md.",
    };

    private static readonly Option<string[]> _answers = new(FormatPrompt.AnswerOption)
    {
        Description = "Answers a question about a file, as ID=VALUE. Repeat it for each question.",
    };

    private static readonly Option<string?> _dates = new("--dates")
    {
        Description = "The dates: day-first, month-first, a language such as de, or a pattern such as d.M.yy.",
    };

    private static readonly Option<string?> _decimal = new Option<string?>("--decimal")
    {
        Description = "The decimal separator.",
    }.AcceptOnlyFromAmong("point", "comma");

    private static readonly Option<string?> _ids = new Option<string?>("--ids")
    {
        Description = "Whether a column of ids such as 1,001 holds numbers with a thousands separator.",
    }.AcceptOnlyFromAmong("numbers", "as-written");

    private static readonly Option<string?> _repeatedRows = new Option<string?>("--repeated-rows")
    {
        Description = "Whether identical rows of one order all count. Default: keep, unless the mapping says drop.",
    }.AcceptOnlyFromAmong("keep", "drop");

    private static readonly Option<string?> _encoding = new("--encoding")
    {
        Description = "Encoding of text, such as windows-1252. Default: UTF-8, or what a byte order mark says.",
    };

    private static readonly Option<string?> _timeZone = new("--time-zone")
    {
        Description = "Time zone for times without one, such as Europe/Berlin. Default: the shop's.",
    };

    private static readonly Option<string?> _currency = new("--currency")
    {
        Description = "Currency for amounts without one, such as EUR. Default: the shop's.",
    };

    public static void AddTo(Command command) => Array.ForEach<Option>(
        [_map, _dates, _decimal, _ids, _encoding, _timeZone, _currency, _repeatedRows, _answers], command.Add);

    public static ImportOptions Get(ParseResult parsed) => new()
    {
        Answers = GetAnswers(parsed),
        Mappings = parsed.GetValue(_map) is not { } map ? null
            : [.. MappingFile.Load(map).Select(mapping => JsonElement.Parse(MappingFile.ToJson([mapping])))],
        Dates = parsed.GetValue(_dates),
        DecimalSeparator = parsed.GetValue(_decimal),
        Ids = parsed.GetValue(_ids),
        RepeatedRows = parsed.GetValue(_repeatedRows),
        Encoding = parsed.GetValue(_encoding),
        TimeZone = parsed.GetValue(_timeZone),
        Currency = parsed.GetValue(_currency),
    };

    public static Dictionary<string, string> GetAnswers(ParseResult parsed)
    {
        var answers = new Dictionary<string, string>();
        foreach (var answer in parsed.GetValue(_answers) ?? [])
        {
            var split = answer.LastIndexOf('=') is > 0 and var at ? at
                : throw new SetupException($"{_answers.Name} {answer}: write ID=VALUE, as the question shows it.");
            answers[answer[..split]] = answer[(split + 1)..];
        }

        return answers;
    }
}
