namespace Ecom.Import.Mappings;

/// <summary>What the words of one field mean, such as those of a status.</summary>
public sealed class FieldWords
{
    private static readonly Dictionary<string, string> _none = [];
    private static readonly char[] _numbering = [.. "[(0123456789)]. -:"];

    private readonly Dictionary<string, string> _words;

    private FieldWords(Dictionary<string, string> words) => _words = words;

    /// <summary>Null if the words of the field stand for themselves.</summary>
    // What a mapping does not say of a status, common words do.
    public static FieldWords? Of(Mapping mapping, string target)
    {
        var own = mapping.Words.GetValueOrDefault(target);
        var isStatus = target is Targets.Status or Targets.PaymentStatus;
        if (!isStatus && own is null)
        {
            return null;
        }

        var words = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var (word, meaning) in isStatus ? MappingFile.StatusWords.Concat(own ?? _none) : own!)
        {
            words[PlainWord(word)] = meaning;
        }

        return new FieldWords(words);
    }

    /// <summary>What a word means; the word itself if the mapping does not say.</summary>
    public string? MeaningOf(string word)
    {
        var meaning = _words.GetValueOrDefault(PlainWord(word))
            ?? _words.GetValueOrDefault(PlainWord(Unnumbered(word))) ?? _words.GetValueOrDefault("*") ?? word;
        return meaning.Length == 0 ? null : meaning;
    }

    /// <summary>"[8] Cancelled" and "8 - Cancelled" have the number of the status before its name.</summary>
    public static string Unnumbered(string word) => word.TrimStart(_numbering);

    // "Partially refunded" and "partially_refunded" are one word, 1 and -1 are two.
    private static string PlainWord(string word) =>
        word.Any(char.IsLetter) ? ColumnName.Plain(word) : CellWords.AsCode(word);
}
