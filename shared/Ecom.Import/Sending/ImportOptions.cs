using System.Text.Json;
using System.Text.Json.Serialization;
using Ecom.Import.Mappings;
using Ecom.Import.Tables;

namespace Ecom.Import.Sending;

/// <summary>
/// How to read the files of an import. Anything that is omitted is asked if the values leave it open.
/// </summary>
/// <example>{"timeZone": "Europe/Berlin", "answers": {"orders.csv:dates": "day-first"}}</example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record ImportOptions
{
    private const int MaxShiftDays = 100_000;

    /// <summary>The answers by question id. An id without a file name applies to all files.</summary>
    public IReadOnlyDictionary<string, string>? Answers { get; init; }

    /// <summary>Your own mappings, which are used instead of the saved ones.</summary>
    public IReadOnlyList<JsonElement>? Mappings { get; init; }

    /// <summary>
    /// The dates: "day-first", "month-first", a language such as "de", or a pattern such as "d.M.yy".
    /// </summary>
    public string? Dates { get; init; }

    /// <summary>The decimal separator: "point" or "comma".</summary>
    public string? DecimalSeparator { get; init; }

    /// <summary>Whether ids such as 1,001 are "numbers" or stay "as-written".</summary>
    public string? Ids { get; init; }

    /// <summary>Whether to "keep" or "drop" identical rows of one order.</summary>
    public string? RepeatedRows { get; init; }

    /// <summary>The text encoding, such as windows-1251.</summary>
    public string? Encoding { get; init; }

    /// <summary>The time zone of times without one. The default is the shop's.</summary>
    public string? TimeZone { get; init; }

    /// <summary>The currency of amounts without one. The default is the shop's.</summary>
    public string? Currency { get; init; }

    /// <summary>The number of days to add to every date, for demonstrations.</summary>
    public int ShiftDays { get; init; }

    /// <exception cref="SetupException">An option is invalid.</exception>
    public ReadOptions ToReadOptions(ShopSettings shop) => ShiftDays is < -MaxShiftDays or > MaxShiftDays
        ? throw new SetupException($"Dates can be shifted by at most {MaxShiftDays:N0} days.")
        : new()
        {
            Answers = GetAnswers(),
            RepeatedRows = Require("repeatedRows", RepeatedRows, "keep", "drop") is { } repeated
                ? Enum.Parse<RepeatedRows>(repeated, ignoreCase: true) : null,
            ShopCurrency = shop.Currency,
            Zone = TimeZoneInfo.TryFindSystemTimeZoneById(TimeZone ?? shop.TimeZone, out var zone) ? zone
                : throw new SetupException(
                    $"{TimeZone} is not a time zone. Write an IANA name, such as Europe/Berlin, or UTC."),
            Currency = Currency is null || (Currency.Length == 3 && Currency.All(char.IsAsciiLetter))
                ? Currency?.ToUpperInvariant()
                : throw new SetupException($"The currency {Currency} is not an ISO 4217 code such as EUR."),
        };

    /// <summary>Returns the mappings of these options, or else the saved ones.</summary>
    /// <exception cref="SetupException">A mapping is invalid.</exception>
    public IReadOnlyList<Mapping> ParseMappings(IEnumerable<SavedMapping> saved) =>
        MappingFile.Parse(JsonSerializer.Serialize(Mappings ?? saved.Select(one => one.Mapping)), "mappings");

    // An option is the answer to its question for all files.
    private Dictionary<string, string> GetAnswers()
    {
        (string Id, string? Value)[] options =
        [
            ("dates", Dates is null ? null : DateFormat.Parse(Dates).Name),
            ("decimal", Require("decimalSeparator", DecimalSeparator, "point", "comma")),
            ("ids", Require("ids", Ids, "numbers", "as-written")),
            (TextEncoding.QuestionId, Encoding),
        ];
        var given = options.Where(one => one.Value is not null).ToDictionary(one => one.Id, one => one.Value!);
        return (Answers ?? given).Where(one => !given.ContainsKey(one.Key.Split(':')[^1])).Concat(given).ToDictionary();
    }

    private static string? Require(string option, string? given, string one, string other) =>
        given is null || given == one || given == other ? given
        : throw new SetupException($"{option} must be {one} or {other}.");
}
