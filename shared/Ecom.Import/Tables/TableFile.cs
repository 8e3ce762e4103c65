using System.IO.Compression;
using System.Text;

namespace Ecom.Import.Tables;

/// <summary>What the owner has said about a text file, by the names in the questions. Null says nothing.</summary>
public readonly record struct TextFormat(string? Encoding = null, string? Separator = null);

/// <summary>Opens the tables in a text, JSON, XML, workbook, compressed or archive file.</summary>
public static class TableFile
{
    private const int StartBytes = 1024;
    private const int MaxArchiveDepth = 2;

    // The signatures of unsupported formats, with advice for each.
    private static readonly (string Start, string Kind)[] _unsupported =
    [
        ("%PDF", "a PDF document; export the list as CSV or Excel"),
        ("PAR1", "a Parquet file; export it as CSV or JSON"),
        ("SQLite format 3", "a database; export its tables as CSV"),
        ("7z\u00bc\u00af", "a 7z archive; unpack it"),
        ("Rar!", "a RAR archive; unpack it"),
        ("BZh", "compressed by bzip2; unpack it"),
        ("\u0028\u00b5\u002f\u00fd", "compressed by zstd; unpack it"),
        ("\u00fd7zXZ", "compressed by xz; unpack it"),
        ("\u0089PNG", "a picture; export the list as CSV or Excel"),
        ("\u00ff\u00d8\u00ff", "a picture; export the list as CSV or Excel"),
        ("{\\rtf", "a text document; export the list as CSV or Excel"),
    ];

    private static readonly char[] _marks = ['\u00ef', '\u00bb', '\u00bf', '\u00ff', '\u00fe', ' ', '\r', '\n', '\t'];

    /// <summary>The tables in a file: one, or those of a workbook's sheets or of an archive's files.</summary>
    /// <exception cref="SetupException">The file has no table or cannot be read.</exception>
    public static IReadOnlyList<Table> Open(ByteSource source, TextFormat format = default)
    {
        try
        {
            var tables = Open(source, format, new UnpackedFiles(), archives: 0);
            foreach (var table in tables)
            {
                table.ModifiedAt = source.ModifiedAt;
            }

            return tables;
        }
        catch (InvalidDataException damaged)
        {
            throw new SetupException(
                $"{source.Name}: the file is incomplete or damaged ({damaged.Message}) Download it again.", damaged);
        }
        catch (UnauthorizedAccessException denied)
        {
            throw new SetupException($"{source.Name} may not be read: {denied.Message}", denied);
        }
    }

    private static IReadOnlyList<Table> Open(ByteSource source, TextFormat format, UnpackedFiles unpacked, int archives)
    {
        source = source.Decompressed();
        var start = source.ReadStart(StartBytes);
        var name = source.Name;
        var letters = Encoding.Latin1.GetString(start);
        if (Array.Find(_unsupported, other => letters.StartsWith(other.Start, StringComparison.Ordinal)).Kind
            is { } kind)
        {
            throw new SetupException($"{name} is {kind}.");
        }

        if (letters is ['P', 'K', < '\t', ..])
        {
            return OpenArchive(source, format, unpacked, archives);
        }

        if (letters.StartsWith("\u00d0\u00cf\u0011\u00e0", StringComparison.Ordinal))
        {
            return WorkbookTable.Sheets(unpacked.ToSeekable(source));
        }

        // Ignore byte order marks and UTF-16 zero bytes when detecting the format.
        var text = letters.Replace("\0", "", StringComparison.Ordinal).TrimStart(_marks);
        return text switch
        {
            "" => throw new SetupException($"{name}: the file is empty."),
            ['<', ..] when text.Contains("<html", StringComparison.OrdinalIgnoreCase) => throw new SetupException(
                $"{name} is a web page, not an export. Log in and download it again."),
            ['<', ..] => [XmlFile.ToTable(source)],
            ['{' or '[', ..] => [new JsonFile(source, GetEncoding()).ToTable()],
            ['/' or '#' or '`', ..] when text.Split('\n') is [_, ['{' or '[', ..], ..] =>
                throw new SetupException($"{name} line 1: this is not JSON, as the lines below are. Delete it."),
            _ => [new TextTable(source, GetEncoding(), format.Separator) { Name = name }],
        };

        TextEncoding GetEncoding() => TextEncoding.Resolve(source, format.Encoding);
    }

    private static IReadOnlyList<Table> OpenArchive(
        ByteSource source, TextFormat format, UnpackedFiles unpacked, int archives)
    {
        source = unpacked.ToSeekable(source);
        List<string> entries;
        using (var archive = new ZipArchive(source.Open()))
        {
            entries = [.. archive.Entries.Select(entry => entry.FullName)];
            source.CheckUnpackedSize(archive.Entries.Sum(entry => (decimal)entry.Length));
        }

        if (entries.Contains("xl/workbook.xml") || entries.Contains("xl/workbook.bin"))
        {
            return WorkbookTable.Sheets(source);
        }

        if (entries.Contains("mimetype") || entries.Contains("word/document.xml") || archives == MaxArchiveDepth)
        {
            throw new SetupException(archives == MaxArchiveDepth
                ? $"{source.Name}: archives within archives; unpack them."
                : $"{source.Name} is a document of another program. Save it as an Excel workbook or as CSV.");
        }

        var files = entries.Where(IsData).ToArray();
        return files.Length > 0
            ? [.. files.SelectMany(entry => Open(
                source with
                {
                    Name = files.Length == 1 ? Path.GetFileName(entry) : $"{source.Name}, {entry}",
                    Open = () => new ZipArchive(source.Open()).GetEntry(entry)!.Open(),
                },
                format,
                unpacked,
                archives + 1))]
            : throw new SetupException($"{source.Name}: the archive holds no file.");
    }

    // Excludes folders, macOS metadata and readme files.
    private static bool IsData(string entry) =>
        !entry.EndsWith('/') && !entry.StartsWith("__MACOSX/", StringComparison.Ordinal)
        && !Path.GetFileName(entry).StartsWith('.')
        && !Path.GetFileNameWithoutExtension(entry).Contains("readme", StringComparison.OrdinalIgnoreCase);
}
