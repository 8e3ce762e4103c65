using Ecom.Import.Sending;

namespace Ecom.Console.Imports;

/// <summary>Names an import by its files.</summary>
internal static class ImportText
{
    extension(ImportStatus import)
    {
        public string Title => import.Files.Count > 2
            ? $"{import.Files[0].Name} and {import.Files.Count - 1} more files"
            : string.Join(" and ", import.Files.Select(file => file.Name));
    }
}
