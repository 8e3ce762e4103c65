using System.Text;
using Ecom.ServiceDefaults.Cleaning;

namespace Ecom.Forecasting.PlanFiles;

/// <summary>A row of a delimited file.</summary>
/// <param name="Line">Line of the file that it begins on, from 1.</param>
/// <param name="Fields">Its fields, without quotes; empty where nothing stands.</param>
internal sealed record DelimitedRow(int Line, string[] Fields)
{
    private const char Quote = '"';

    /// <summary>The rows that hold anything, one after the other. Quoted fields may hold all characters.</summary>
    /// <param name="text">The file.</param>
    /// <param name="separator">Character between fields.</param>
    /// <exception cref="BadHttpRequestException">A quote is never closed.</exception>
    public static IEnumerable<DelimitedRow> In(string text, char separator)
    {
        var (fields, field) = (new List<string>(), new StringBuilder());
        var (line, start, isQuoted) = (1, 1, false);
        for (var at = 0; at <= text.Length; at++)
        {
            var next = at < text.Length ? text[at] : '\n';
            if (at == text.Length && isQuoted)
            {
                throw new BadHttpRequestException($"Line {start} opens a quote that is never closed.");
            }

            if (!isQuoted && next is ('\n' or '\r'))
            {
                EndField(fields, field);
                if (fields.Exists(value => value.Length > 0))
                {
                    yield return new DelimitedRow(start, [.. fields]);
                }

                fields.Clear();
                at += next == '\r' && at + 1 < text.Length && text[at + 1] == '\n' ? 1 : 0;
                start = ++line;
            }
            else if (next == Quote && isQuoted && at + 1 < text.Length && text[at + 1] == Quote)
            {
                field.Append(Quote);
                at++;
            }
            else if (next == Quote && (isQuoted || string.IsNullOrWhiteSpace(field.ToString())))
            {
                isQuoted = !isQuoted;
            }
            else if (next == separator && !isQuoted)
            {
                EndField(fields, field);
            }
            else
            {
                line += next == '\n' ? 1 : 0;
                field.Append(next);
            }
        }
    }

    private static void EndField(List<string> fields, StringBuilder field)
    {
        fields.Add(CleanText.Clean(field.ToString()) ?? "");
        field.Clear();
    }
}
