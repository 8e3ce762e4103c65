using Ecom.Import.Tables;

namespace Ecom.Lab.Evaluate;

/// <summary>Reads the lines of a plain or gzipped text file that is not a table.</summary>
internal static class TextLines
{
    /// <summary>Returns the non-blank lines with their one-based numbers.</summary>
    /// <exception cref="SetupException">The file is missing, incomplete, or of an unknown encoding.</exception>
    public static IEnumerable<(int Number, string Text)> Read(string path)
    {
        var source = ByteSource.FromFile(path).Decompressed();
        return TextEncoding.Resolve(source).ReadLines(source);
    }
}
