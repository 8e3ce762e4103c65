using Ecom.Import;
using Ecom.Import.Mappings;
using Ecom.Import.Tables;
using Microsoft.AspNetCore.Http;

namespace Ecom.Uploads;

/// <summary>Opens an uploaded file. An unclear format is a 400 response with a question for the sender.</summary>
public static class Upload
{
    private const string FileName = "The file";
    private const int MaxUnpackedBytes = 100_000_000;

    /// <summary>Returns the charset of a request with the separator that it names.</summary>
    public static TextFormat GetFormat(HttpRequest request, string? separator) =>
        new(request.GetTypedHeaders().ContentType?.Charset.Value?.Trim('"'), separator);

    /// <summary>Returns the tables of a file in any format that imports accept.</summary>
    /// <exception cref="SetupException">The file is unreadable.</exception>
    /// <exception cref="BadHttpRequestException">The sender must choose the encoding.</exception>
    public static Table[] Open(Func<Stream> open, TextFormat format)
    {
        var source = new ByteSource(FileName, open) { MaxUnpackedBytes = MaxUnpackedBytes };
        try
        {
            return Read(null);
        }
        catch (SetupException notUnicode) when (notUnicode.Prompts is [{ Id: TextEncoding.QuestionId } question])
        {
            // Clients declare a charset for any text, so it counts only as the answer to this question.
            const string Utf8 = "utf-8";
            return format.Encoding?.ToLowerInvariant() is not (null or Utf8) ? Read(format.Encoding) : throw Ask(
                "The file is not text in UTF-8.",
                "charset",
                [.. question.Choices.Where(name => name != Utf8).Select(name => (name, question.Labels[name]))]);
        }

        // The stated comma keeps the importer from looking for a separator, which TypedTable does.
        Table[] Read(string? encoding) => [.. TableFile.Open(source, new(encoding, "comma")).Select(table =>
            table is TextTable text ? new TypedTable(text, format.Separator) { Name = text.Name } : table)];
    }

    /// <summary>Opens a file that must be delimited text.</summary>
    /// <inheritdoc cref="Open" path="/exception"/>
    public static TypedTable OpenText(Func<Stream> open, TextFormat format) =>
        Open(open, format) is [TypedTable table]
            ? table
            : throw new SetupException("The file is not text in rows. Save it as CSV in UTF-8.");

    /// <summary>Returns the response to a file that cannot be read.</summary>
    public static BadHttpRequestException Refuse(SetupException unreadable) =>
        new(unreadable.Message.Replace($"{FileName}: the", "The", StringComparison.Ordinal));

    internal static BadHttpRequestException Ask(
        string cause, string parameter, params (string Choice, string Label)[] choices)
    {
        var question = FormatPrompt.Create(parameter, cause, choices);
        var place = parameter == "charset" ? "the charset of the Content-Type" : $"the query parameter {parameter}";
        return new($"{cause} Set {place} to one of: {string.Join(", ", question.Choices)}.")
        {
            Data = { ["question"] = new { parameter, cause, choices = question.Labels } },
        };
    }
}
