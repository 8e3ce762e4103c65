using Ecom.Import;
using Ecom.Import.Tables;

namespace Ecom.Forecasting.PlanFiles;

/// <summary>The decoded text of a file in any encoding.</summary>
/// <param name="Text">The text, without a byte-order mark.</param>
/// <param name="Encoding">
/// The detected encoding. Non-Unicode files do not declare theirs, so users should check it.
/// </param>
internal sealed record FileText(string Text, string Encoding)
{
    // The encoding that Windows spreadsheets use for CSV in Western Europe and the Americas.
    private const string Windows = "windows-1252";

    /// <param name="bytes">The file.</param>
    /// <param name="charset">The charset that the sender declared, or null.</param>
    /// <exception cref="BadHttpRequestException">The file is not text, or the charset is unknown.</exception>
    public static FileText Decode(byte[] bytes, string? charset)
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
            throw new BadHttpRequestException("This file has corrupt characters. Save it as UTF-8 again.");
        }

        var text = detected.Encoding.GetString(bytes).TrimStart('\uFEFF');
        return text.Contains('\0', StringComparison.Ordinal)
            ? throw new BadHttpRequestException("This file contains no text. Save the sheet as CSV.")
            : new FileText(text, detected.Encoding.WebName);
    }
}
