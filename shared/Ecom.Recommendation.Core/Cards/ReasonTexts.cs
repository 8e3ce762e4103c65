using System.Text.Json;
using Ecom.Recommendation.Products;
using TextsByLanguage = System.Collections.Generic.Dictionary<
    string, System.Collections.Generic.Dictionary<string, string>>;

namespace Ecom.Recommendation.Cards;

/// <summary>The texts of all reasons by language: a shop's own, completed by those in reasons.json.</summary>
internal sealed class ReasonTexts
{
    public const string DefaultLanguage = "en";

    private const int MaxLanguages = 50;
    private const int MaxTextLength = 200;

    private static readonly TextsByLanguage _builtIn = ReadBuiltIn();

    private readonly (string, ReasonTemplate[])[] _languages;

    public ReasonTexts(TextsByLanguage texts)
    {
        var own = texts.DistinctBy(one => Languages.Normalise(one.Key))
            .ToDictionary(one => Languages.Normalise(one.Key), one => one.Value);
        _languages = [.. own.Keys.Union(_builtIn.Keys).Select(language => (language, Enum.GetValues<ReasonKind>()
            .Select(kind => new ReasonTemplate(GetKey(kind), GetText(language, GetKey(kind)))).ToArray()))];

        // A shop's own text for the code goes_with covers substitutes too, unless they have one of their own.
        string GetText(string language, string key) =>
            own.GetValueOrDefault(language)?.GetValueOrDefault(key)
            ?? (key == "similar_to" ? own.GetValueOrDefault(language)?.GetValueOrDefault("goes_with") : null)
            ?? _builtIn.GetValueOrDefault(language)?[key]
            ?? GetText(Languages.GetFallback(language) ?? DefaultLanguage, key);
    }

    public static ReasonTexts BuiltIn { get; } = new([]);

    /// <summary>Returns the texts indexed by <see cref="ReasonKind"/>, or null for an unknown language.</summary>
    public ReasonTemplate[]? Find(string? language) => language is null ? null : Languages.Find(_languages, language);

    /// <summary>Returns what is wrong with a shop's own texts.</summary>
    public static IEnumerable<string> Validate(TextsByLanguage texts) =>
        texts.Count > MaxLanguages || texts.Any(one => !Languages.IsValid(one.Key) || one.Value is null)
            ? [$"At most {MaxLanguages} language tags, such as de or pt-BR, each with its texts by reason."]
            : texts.Values.SelectMany(one => one).Select(one => Validate(one.Key, one.Value)).OfType<string>().Take(5);

    private static string? Validate(string key, string? text)
    {
        if (!_builtIn[DefaultLanguage].TryGetValue(key, out var original))
        {
            return $"\"{key}\" is not a reason. One of: {string.Join(", ", _builtIn[DefaultLanguage].Keys)}.";
        }

        // The built-in texts keep names such as "At risk" from shoppers, but a shop's own text may show them.
        var allowed = key == GetKey(ReasonKind.PopularInSegment) ? "{segment}" : original;
        return text is not { Length: > 0 and <= MaxTextLength } ? $"{key}: 1 to {MaxTextLength} characters."
            : ReasonTemplate.GetPlaceholders(text).Except(ReasonTemplate.GetPlaceholders(allowed)).FirstOrDefault()
                is { } unknown ? $"{key} has no value for {unknown}. Its built-in text is \"{original}\"."
            : null;
    }

    private static string GetKey(ReasonKind kind) => JsonNamingPolicy.SnakeCaseLower.ConvertName(kind.ToString());

    private static TextsByLanguage ReadBuiltIn()
    {
        using var file = typeof(ReasonTexts).Assembly.GetManifestResourceStream("reasons.json")!;
        return JsonSerializer.Deserialize<TextsByLanguage>(file)!;
    }
}
