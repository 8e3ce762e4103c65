using Ecom.Import;
using Ecom.Import.Tables;

namespace Ecom.Forecasting.PlanFiles;

/// <summary>The text of a file, however it was saved.</summary>
/// <param name="Text">The text, without a byte-order mark.</param>
/// <param name="Encoding">How it was saved; what is no Unicode tells that nowhere, so it is worth a look.</param>
internal sealed record FileText(string Text, string Encoding)
{
    // What spreadsheets on Windows save a CSV file in, in Western Europe and America.
    private const string Windows = "windows-1252";

    /// <param name="bytes">The file.</param>
    /// <param name="charset">What its sender calls its code page; null if nothing.</param>
    /// <exception cref="BadHttpRequestException">It holds no text, or the code page is unknown.</exception>
    public static FileText Of(byte[] bytes, string? charset)
    {
        var name = charset is null || charset.Equals("utf-8", StringComparison.OrdinalIgnoreCase) ? Windows : charset;
        TextEncoding detected;
        try
        {
            detected = TextEncoding.Detect(new ByteSource("sheet", () => new MemoryStream(bytes)), name);
        }
        catch (SetupException)
        {
            throw new BadHttpRequestException($"The charset \"{name}\" is unknown. Save the file as UTF-8.");
        }

        if (detected.IsBroken)
        {
            throw new BadHttpRequestException("Some letters of this file are damaged. Save it as UTF-8 again.");
        }

        var text = detected.Encoding.GetString(bytes).TrimStart('\uFEFF');
        return text.Contains('\0', StringComparison.Ordinal)
            ? throw new BadHttpRequestException("This file contains no text. Save the sheet as CSV.")
            : new FileText(text, detected.Encoding.WebName);
    }
}
