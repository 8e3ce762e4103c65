using System.Text.RegularExpressions;
using Ecom.Import.Mappings;
using Ecom.Import.Reading;
using Ecom.Import.Sending;

namespace Ecom.Ingestion.Imports;

/// <summary>Creates the preview of an import, with masked examples.</summary>
internal static partial class Previews
{
    private const int MaxExampleLength = 60;

    public static ImportPreview Create(HistoryReader reader, IReadOnlyList<FormatPrompt> questions) =>
        new([.. questions.Select(Mask)], [.. reader.Proposals.Select(Describe)], []);

    public static ImportPreview Create(
        HistoryReader reader, IReadOnlyList<FormatPrompt> questions, History history, ImportReport report,
        ShopSettings shop) => Create(reader, questions) with
        {
            Summary = [.. HistoryDisplay.Lines(history, report, shop).Select(MaskEmails)],
            Sample = ReadingSample.Create(history, MaskEmails),
        };

    private static TablePreview Describe(MappingProposal table) => new(
        table.Table,
        table.Mapping.Holds.ToString().ToLowerInvariant(),
        table.IsRecognised ? table.Mapping.Title ?? table.Mapping.Name : null,
        [.. table.Columns.Select(Mask)],
        table.Fields)
    {
        Step = table.Step,
    };

    private static FormatPrompt Mask(FormatPrompt question) => question with
    {
        Text = MaskEmails(question.Text),
        Labels = question.Labels.ToDictionary(label => label.Key, label => MaskEmails(label.Value)),
    };

    private static ProposedColumn Mask(ProposedColumn column) => column with
    {
        Examples =
        [
            .. column.Examples.Select(value => column.Fields.Contains("phone")
                ? $"{string.Concat(value.Take(3))}***"
                : string.Concat(MaskEmails(value).EnumerateRunes().Take(MaxExampleLength))),
        ],
    };

    private static string MaskEmails(string text) => LocalPart().Replace(text, "$1***@");

    [GeneratedRegex(@"(\w)[\w.+'-]{0,63}@")]
    private static partial Regex LocalPart();
}
