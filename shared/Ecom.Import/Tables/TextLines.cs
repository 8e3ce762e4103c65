namespace Ecom.Import.Tables;

/// <summary>The lines of a text file, plain or gzipped, for files that are no tables.</summary>
public static class TextLines
{
    /// <summary>Lines that are not blank, with their numbers from 1.</summary>
    /// <exception cref="SetupException">The file is missing, incomplete, or of an unknown encoding.</exception>
    public static IEnumerable<(int Number, string Text)> Read(string path)
    {
        var source = ByteSource.OfFile(path).Decompressed();
        return Read(source, TextEncoding.Of(source));
    }

    /// <summary>The same of bytes whose encoding is known.</summary>
    public static IEnumerable<(int Number, string Text)> Read(ByteSource source, TextEncoding encoding)
    {
        using var text = encoding.Read(source);
        for (var number = 1; text.ReadLine() is { } line; number++)
        {
            if (!string.IsNullOrWhiteSpace(line))
            {
                yield return (number, line);
            }
        }
    }
}
