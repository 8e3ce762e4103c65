using Ecom.Import.Mappings;
using Ecom.Import.Reading;
using Spectre.Console;
using static Ecom.Import.Reading.HistoryDisplay;

namespace Ecom.Cli.Commands;

/// <summary>Shows the columns that an import has chosen, and lets the user confirm or change them.</summary>
internal static class ImportPrompts
{
    private const string Continue = "continue";

    public static bool CanPrompt => AnsiConsole.Profile.Capabilities.Interactive && !Console.IsInputRedirected;

    public static void Write(IEnumerable<string> lines) => lines.Select(ToPlainText).ToList().ForEach(Terminal.Write);

    public static IEnumerable<string> Describe(MappingProposal table)
    {
        var fields = table.Step.Where(field => !field.IsOptional || field.Value != MappingProposal.NoColumn)
            .Select(field => (Id: field.AnswerId[(table.Table.Length + 1)..], Text: Describe(field, table))).ToArray();
        var columns = table.Columns.Where(column => column.Fields.Count > 0)
            .Select(column => $"{column.Name} → {string.Join(" and ", column.Fields)}");
        return fields is not []
            ?
            [
                $"{table.Table}: check these columns. To change one, add --answer 'ID=COLUMN'.",
                .. fields.Select(field => $"  {field.Id.PadRight(fields.Max(one => one.Id.Length))}  {field.Text}"),
            ]
            : table.IsRecognised || table.Fields.Count == 0 ? []
            : [$"{table.Table}: proposed mapping: {string.Join(", ", columns)}"];
    }

    public static void Ask(IEnumerable<FormatPrompt> questions, Dictionary<string, string> answers)
    {
        foreach (var question in questions)
        {
            answers[question.Id] = Choose(question.Text, question.Choices.OrderBy(one => one != question.Suggested),
                choice => question.Labels.GetValueOrDefault(choice, choice));
        }
    }

    /// <summary>Lets the user change a choice or go on. Returns whether the files must be read again.</summary>
    public static bool Review(HistoryReader reader, Dictionary<string, string> answers)
    {
        var fields = reader.Proposals.SelectMany(table => table.Step.Select(field => (Field: field, Table: table)))
            .DistinctBy(one => one.Field.AnswerId).ToDictionary(one => one.Field.AnswerId);
        var id = fields.Count == 0 ? Continue : Choose(
            "Are the orders above read correctly?", fields.Keys.Prepend(Continue),
            one => one == Continue ? "Yes, continue" : $"Change {Describe(fields[one].Field, fields[one].Table)}");
        if (id != Continue)
        {
            var (field, table) = fields[id];
            answers[id] = Choose(field.Label, field.Choices.OrderBy(one => one != field.Value),
                choice => field.Describe(choice, table.Columns));
            return true;
        }

        // What the user has just confirmed is not asked again.
        foreach (var question in reader.OpenQuestions)
        {
            if (fields.TryGetValue(question.Id, out var shown) && question.Suggested == shown.Field.Value)
            {
                answers[question.Id] = shown.Field.Value;
            }
            else
            {
                Ask([question], answers);
            }
        }

        return reader.OpenQuestions.Count > 0;
    }

    private static string Describe(StepField field, MappingProposal table) =>
        $"{field.Label}: {field.Describe(field.Value, table.Columns)}";

    private static string Choose(string title, IEnumerable<string> choices, Func<string, string> describe) =>
        AnsiConsole.Prompt(new SelectionPrompt<string>().Title(Markup.Escape(ToPlainText(title))).PageSize(20)
            .UseConverter(choice => Markup.Escape(ToPlainText(describe(choice)))).AddChoices(choices));
}
