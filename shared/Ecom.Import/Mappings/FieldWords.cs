namespace Ecom.Import.Mappings;

/// <summary>Translates the values of one field, such as status names, into their meanings.</summary>
public sealed class FieldWords
{
    private const int MaxTranslated = 10_000;

    private static readonly char[] _numbering = [.. "[(0123456789)]. -:"];

    private readonly Dictionary<string, string> _words = new(StringComparer.Ordinal);
    private readonly Dictionary<string, string> _translated = new(StringComparer.Ordinal);

    public FieldWords(Mapping mapping, string target)
    {
        // Common status words apply where the mapping does not define them.
        var isStatus = target is Targets.Status or Targets.PaymentStatus;
        var common = isStatus ? MappingFile.CommonOrders.Words[Targets.Status].AsEnumerable() : [];
        foreach (var (word, meaning) in common.Concat(mapping.Words.GetValueOrDefault(target)?.AsEnumerable() ?? []))
        {
            _words[Normalise(word)] = meaning;
        }
    }

    /// <summary>Returns the meaning of a word, or the word itself if the mapping does not define it.</summary>
    public string? Translate(string? word)
    {
        if (word is null || _words.Count == 0)
        {
            return word;
        }

        if (!_translated.TryGetValue(word, out var meaning))
        {
            meaning = _words.GetValueOrDefault(Normalise(word))
                ?? _words.GetValueOrDefault(Normalise(TrimNumber(word))) ?? _words.GetValueOrDefault("*") ?? word;
            _ = _translated.Count < MaxTranslated && _translated.TryAdd(word, meaning);
        }

        return meaning.Length == 0 ? null : meaning;
    }

    /// <summary>Removes a leading status number, as in "[8] Cancelled" and "8 - Cancelled".</summary>
    public static string TrimNumber(string word) => word.TrimStart(_numbering);

    // "Partially refunded" and "partially_refunded" must match, but 1 and -1 must not.
    public static string Normalise(string word) =>
        word.Any(char.IsLetter) ? ColumnName.Normalise(word) : CellValues.AsCode(word);
}
