using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using Ecom.Recommendation.Filters;
using Ecom.Recommendation.Products;

namespace Ecom.Recommendation.Placements;

/// <summary>The settings of a placement. Omitted fields have their default values.</summary>
/// <example>{"sources": ["personal", "trending"], "fallback": ["popular"], "count": 8, "diversity": 0.5}</example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record PlacementSettings
{
    private const int MaxAttributes = 20;

    private readonly bool? _excludeSeen;
    private readonly bool? _strict;

    /// <summary>
    /// The source lists in order of priority: personal, session, similar, bought-together, segment, trending, popular,
    /// catalogue, recently-viewed, buy-again or new-arrivals. With only the last three, no other product is shown.
    /// </summary>
    [Required]
    public IReadOnlyList<string> Sources { get; init => field = value ?? []; } = [];

    /// <summary>
    /// The lists that fill the remaining positions. Any product on sale follows after them. The default is none.
    /// </summary>
    public IReadOnlyList<string> Fallback { get; init => field = value ?? []; } = [];

    /// <summary>
    /// The number of products to return if the request does not specify one, from 1 to 200. The default is 10.
    /// </summary>
    public int Count { get; init; } = 10;

    /// <summary>
    /// The strength of diversification, from 0 to 1. A value of 0.5 costs almost no relevance. The default is 0,
    /// because some placements should show similar products.
    /// </summary>
    public double Diversity { get; init; }

    /// <summary>Whether purchased products are excluded. The default is true.</summary>
    public bool ExcludeBought { get; init; } = true;

    /// <summary>
    /// Whether a purchased product returns despite <c>excludeBought</c> when your customers tend to buy it again after
    /// that time. In a mix, buy-again then also supplies such products. The default is false.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool AllowRepeats { get; init; }

    /// <summary>
    /// Whether the scores of the sources add up. The default is false, which uses them one after another.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Mix { get; init; }

    /// <summary>
    /// Whether products that the visitor viewed, wishlisted or once had in the cart are shown only if nothing else is
    /// left. The default is true if the first source other than buy-again is personal or session.
    /// </summary>
    public bool ExcludeSeen
    {
        get => _excludeSeen ?? Sources is ["personal" or "session", ..] or ["buy-again", "personal" or "session", ..];
        init => _excludeSeen = value;
    }

    /// <summary>The share of positions given to a random candidate, from 0 to 0.5. The default is 0.</summary>
    public double Exploration { get; init; }

    /// <summary>How strongly recently shown products are demoted, from 0 to 1. The default is 0.</summary>
    public double Rotation { get; init; }

    /// <summary>
    /// Whether the response is shortened when too few products match the filter parameters of a request. The default is
    /// true, except in an installation that was upgraded from a version before 1.2.
    /// </summary>
    public bool Strict { get => _strict ?? false; init => _strict = value; }

    /// <summary>
    /// An expression that every product must match, such as <c>price &gt; page_price</c>. It is never relaxed.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Filter { get; init => field = string.IsNullOrWhiteSpace(value) ? null : value; }

    /// <summary>The names of up to 20 attributes to return with each product. Every visitor can read them.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? Attributes { get; init => field = value is [] ? null : value; }

    /// <summary>The language of requests that name none, such as de or pt-BR.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Language { get; init => field = string.IsNullOrWhiteSpace(value) ? null : value.Trim(); }

    /// <summary>
    /// Your own texts by language and reason, such as <c>{"sv": {"goes_with": "Passar till {productName}"}}</c>.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Dictionary<string, Dictionary<string, string>>? ReasonTexts { get; init; }

    /// <summary>Fills in the defaults that depend on the installation.</summary>
    public PlacementSettings WithDefaults(bool isStrict) => this with { Strict = _strict ?? isStrict };

    /// <summary>Returns the validation errors by JSON path.</summary>
    /// <param name="maxCount">The maximum number of products in a response.</param>
    /// <param name="currency">The currency of prices, or null if it is unknown.</param>
    public Dictionary<string, string[]> Validate(int maxCount, string? currency = null)
    {
        var errors = new Dictionary<string, string[]>();
        ValidateSources(errors, "sources", Sources);
        ValidateSources(errors, "fallback", Fallback);
        if (Sources is not { Count: > 0 })
        {
            errors["sources"] = [$"At least one of: {string.Join(", ", PlacementSources.Names)}."];
        }

        errors.CheckRange("count", Count, 1, maxCount);
        errors.CheckRange("diversity", Diversity, 0, 1);
        errors.CheckRange("exploration", Exploration, 0, 0.5);
        errors.CheckRange("rotation", Rotation, 0, 1);
        if (FilterExpression.Get(Filter)?.FindError(currency) is { } error)
        {
            errors["filter"] = [error.ToString()];
        }

        ValidateCards(errors);
        return errors;
    }

    /// <summary>Creates the placement, omitting lists that this version of the service does not know.</summary>
    public Placement ToPlacement(string name, int version) => new()
    {
        Name = name,
        Version = version,
        Sources = PlacementSources.Known(Sources),
        Fallback = PlacementSources.Known(Fallback),
        Count = Count,
        Diversity = Diversity,
        ExcludeBought = ExcludeBought,
        AllowRepeats = AllowRepeats,
        Mix = Mix,
        ExcludeSeen = ExcludeSeen,
        Exploration = Exploration,
        Rotation = Rotation,
        Strict = Strict,
        Filter = FilterExpression.Get(Filter),
        Attributes = [.. (Attributes ?? []).Distinct()],
        Language = Language is null ? null : Languages.Normalise(Language),
        ReasonTexts = ReasonTexts is null ? Cards.ReasonTexts.BuiltIn : new(ReasonTexts),
    };

    private void ValidateCards(Dictionary<string, string[]> errors)
    {
        if (Attributes?.Count > MaxAttributes)
        {
            errors["attributes"] = [$"At most {MaxAttributes} names."];
        }

        foreach (var name in (Attributes ?? []).Take(MaxAttributes))
        {
            errors.CheckText("attributes", name);
            if (!errors.ContainsKey("attributes") && ConfidentialAttributes.Contains(name))
            {
                errors["attributes"] = [ConfidentialAttributes.Describe(name)];
            }
        }

        if (Language is not null && !Languages.IsValid(Language))
        {
            errors["language"] = ["Must be a language tag, such as de or pt-BR."];
        }

        if (Cards.ReasonTexts.Validate(ReasonTexts ?? []).ToArray() is { Length: > 0 } problems)
        {
            errors["reasonTexts"] = problems;
        }
    }

    private static void ValidateSources(Dictionary<string, string[]> errors, string path, IReadOnlyList<string>? names)
    {
        foreach (var (index, name) in (names ?? []).Index())
        {
            if (PlacementSources.Find(name) is null)
            {
                var known = string.Join(", ", PlacementSources.Names);
                errors[$"{path}[{index}]"] = [$"\"{name}\" is not a list. One of: {known}."];
            }
            else if (names!.Take(index).Contains(name))
            {
                errors[$"{path}[{index}]"] = [$"\"{name}\" is listed twice."];
            }
        }
    }
}

/// <summary>Converts between list sources and their names.</summary>
internal static class PlacementSources
{
    // BoughtTogether → bought-together.
    private static readonly string[] _names = [.. Enum.GetValues<ListSource>().Select(source =>
        System.Text.Json.JsonNamingPolicy.KebabCaseLower.ConvertName(source.ToString()))];

    private static readonly Dictionary<string, ListSource> _byName =
        Enum.GetValues<ListSource>().ToDictionary(GetName, StringComparer.Ordinal);

    public static IReadOnlyList<string> Names => _names;

    public static ListSource? Find(string? name) =>
        name is not null && _byName.TryGetValue(name, out var source) ? source : null;

    public static IReadOnlyList<ListSource> Known(IReadOnlyList<string>? names) =>
        [.. (names ?? []).Select(Find).OfType<ListSource>()];

    public static string GetName(ListSource source) => _names[(int)source];
}
