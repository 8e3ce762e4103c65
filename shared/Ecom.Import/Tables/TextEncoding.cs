using System.Text;
using Ecom.Import.Mappings;

namespace Ecom.Import.Tables;

/// <summary>The encoding of a text file: UTF-8, what its byte order mark says, or what its owner has chosen.</summary>
/// <param name="Encoding">Decodes the whole file.</param>
/// <param name="IsChosen">Whether the owner chose it. Bytes that do not fit it then become U+FFFD.</param>
public sealed record TextEncoding(Encoding Encoding, bool IsChosen = false)
{
    public const string QuestionId = "encoding";

    private const int ExampleLength = 40;

    static TextEncoding() => Encoding.RegisterProvider(CodePagesEncodingProvider.Instance);

    /// <summary>The encodings that are offered, with the languages that use them.</summary>
    public static IReadOnlyList<(string Name, string Language)> Choices { get; } =
    [
        ("windows-1252", "Western European"), ("windows-1250", "Central European"), ("windows-1251", "Cyrillic"),
        ("windows-1254", "Turkish"), ("windows-1256", "Arabic"), ("gb18030", "Simplified Chinese"),
        ("big5", "Traditional Chinese"), ("shift_jis", "Japanese"), ("euc-kr", "Korean"),
        ("utf-8", "UTF-8 with damaged letters"), ("utf-16", "UTF-16"), ("utf-16be", "UTF-16, big-endian"),
    ];

    public string Name => Encoding.WebName is ['u', 't', 'f', ..] name ? name.ToUpperInvariant() : Encoding.WebName;

    /// <summary>Opens the text, skipping any byte order mark.</summary>
    public StreamReader Read(ByteSource source) =>
        new(source.Open(), Encoding, detectEncodingFromByteOrderMarks: true, bufferSize: 1 << 16);

    /// <summary>Returns the non-blank lines with their one-based numbers.</summary>
    public IEnumerable<(int Number, string Text)> ReadLines(ByteSource source)
    {
        using var text = Read(source);
        for (var number = 1; text.ReadLine() is { } line; number++)
        {
            if (!string.IsNullOrWhiteSpace(line))
            {
                yield return (number, line);
            }
        }
    }

    /// <exception cref="SetupException">The name is unknown, or none is given and the text is not Unicode.</exception>
    public static TextEncoding Resolve(ByteSource source, string? name = null)
    {
        try
        {
            if (name is not null)
            {
                return new(int.TryParse(name.AsSpan().TrimStart("cpCP"), out var page)
                    ? Encoding.GetEncoding(page) : Encoding.GetEncoding(name), IsChosen: true);
            }

            using var text = new TextEncoding(new UTF8Encoding(true, throwOnInvalidBytes: true)).Read(source);
            var letters = new char[1 << 16];

            // UTF-16 without a byte order mark is valid UTF-8 as long as it is Latin.
            var isWide = letters.AsSpan(0, text.ReadBlock(letters, 0, 2)).Contains('\0');
            while (text.Read(letters) > 0)
            {
            }

            return isWide ? throw Ask(source) : new(text.CurrentEncoding);
        }
        catch (DecoderFallbackException)
        {
            throw Ask(source);
        }
        catch (Exception unknown) when (unknown is ArgumentException or NotSupportedException)
        {
            throw new SetupException($"{name} is not an encoding, such as windows-1252 or shift_jis.", unknown);
        }
    }

    // Statistics mistake short texts for those of other languages, whereas the owner recognises a word at once.
    private static SetupException Ask(ByteSource source)
    {
        var line = new TextEncoding(Encoding.Latin1).ReadLines(source).Select(one => Encoding.Latin1.GetBytes(one.Text))
            .First(bytes => bytes.Contains((byte)0) || !System.Text.Unicode.Utf8.IsValid(bytes));
        var letter = Math.Max(0, line.AsSpan().IndexOfAnyExceptInRange((byte)1, (byte)0x7f));
        byte[] example = [.. line.Skip(line.AsSpan(0, letter).LastIndexOfAny(" ,;\t\""u8) + 1).Take(ExampleLength)];
        var question = FormatPrompt.Create(QuestionId, "the text is not UTF-8. Which encoding shows it correctly?",
            [.. Choices.Select(one =>
                (one.Name, $"{one.Language}: {Encoding.GetEncoding(one.Name).GetString(example)}"))]);
        return new SetupException($"{source.Name} is not UTF-8. Choose its encoding, such as windows-1252.")
        {
            Prompts = [question],
        };
    }
}
