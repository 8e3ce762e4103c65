using System.Collections.Frozen;
using System.Text.Json;
using Ecom.Import.Tables;

namespace Ecom.Import.Mappings;

/// <summary>Parses record values as numbers, times and flags, and adds invalid ones to the errors, if any.</summary>
public static class RecordValues
{
    /// <summary>Larger numbers are ids in the wrong column, and their products would overflow.</summary>
    public const decimal MaxNumber = 1e13m;

    private static readonly FrozenDictionary<string, bool> _flags = new (string Words, bool Flag)[]
    {
        ("yes true 1 y on active enabled published visible subscribed confirmed ja j wahr aktiv oui vrai actif "
            + "si activo verdadero attivo vero actief waar tak prawda aktywny sim ativo verdadeiro 是 はい да evet", true),
        ("no false 0 n off inactive disabled unpublished hidden unsubscribed nein falsch inaktiv non faux inactif "
            + "inactivo falso inattivo nee inactief onwaar nie falsz nieaktywny nao inativo 否 "
            + "いいえ нет hayir nej nei", false),
    }.SelectMany(row => row.Words.Split(' ').Select(word => KeyValuePair.Create(word, row.Flag)))
        .ToFrozenDictionary();

    /// <summary>Parses a number; null if it is missing or invalid.</summary>
    public static decimal? Number(this Record row, string target, RowErrors? errors = null)
    {
        if (row[target] is not { } text)
        {
            return null;
        }

        if (TryReadSum(text, row.Table.DecimalSeparator, out var number))
        {
            return row.Table.Mapping.Scale.TryGetValue(target, out var factor) ? number * factor : number;
        }

        errors?.Add(row, $"{target} '{text}' is not a number", target);
        return null;
    }

    /// <summary>Parses a number, or the amounts of joined columns, such as "2.50 + 1.00".</summary>
    public static bool TryReadSum(ReadOnlySpan<char> text, char point, out decimal sum)
    {
        sum = 0;
        foreach (var part in text.Split(Columns.Join))
        {
            if (NumberText.Read(text[part], point) is not { } number || Math.Abs(number) >= MaxNumber)
            {
                return false;
            }

            sum += number;
        }

        return true;
    }

    /// <summary>Parses a time; null if it is missing or invalid.</summary>
    public static DateTimeOffset? Time(this Record row, string target, RowErrors? errors = null)
    {
        if (row[target] is not { } text)
        {
            return null;
        }

        if (row.Table.Dates.TryRead(text, row.Table.Zone, out var time))
        {
            return time.ToUniversalTime();
        }

        errors?.Add(row, $"{target} '{text}' is not a date", target);
        return null;
    }

    /// <summary>Parses a yes/no word; null if it is neither.</summary>
    public static bool? ParseFlag(string text) =>
        _flags.TryGetValue(TextFolding.Fold(CellValues.AsCode(text)), out var flag) ? flag : null;

    /// <summary>Parses a yes/no value; null if it is missing or neither.</summary>
    public static bool? Flag(this Record row, string target, RowErrors? errors = null)
    {
        var text = row[target];
        var flag = text is null ? null : ParseFlag(text);
        if (flag is null && text is not null)
        {
            errors?.Add(row, $"{target} '{text}' is neither yes nor no; a mapping says what it means");
        }

        return flag;
    }

    /// <summary>ISO 4217 code of the amounts in a row; null: the shop's.</summary>
    public static string? Currency(this Record row) => row.Table.ResolveCurrency(row[Targets.Currency]);

    /// <summary>ISO 4217 code of the amounts in some rows; null: the shop's.</summary>
    public static string? Currency(this IReadOnlyList<Record> rows) =>
        (rows.With(Targets.Currency) ?? rows[0]).Currency();

    /// <summary>Returns the first row with a value for a field; null if there is none.</summary>
    public static Record? With(this IReadOnlyList<Record> rows, string target)
    {
        // Fast path: most files do not have most fields.
        if (rows[0].Table == rows[^1].Table && !rows[0].Table.Has(target))
        {
            return null;
        }

        foreach (var row in rows)
        {
            if (row[target] is not null)
            {
                return row;
            }
        }

        return null;
    }

    /// <summary>Returns the first value of a field; null if there is none.</summary>
    public static string? First(this IReadOnlyList<Record> rows, string target) => rows.With(target)?[target];

    /// <summary>Parses the first value of a field as a number.</summary>
    public static decimal? Number(this IReadOnlyList<Record> rows, string target, RowErrors? errors = null) =>
        rows.With(target)?.Number(target, errors);

    /// <summary>
    /// Parses an order amount. Equal values in several rows count once, and differing values are summed.
    /// </summary>
    public static decimal? Amount(this IReadOnlyList<Record> rows, string target, RowErrors? errors = null)
    {
        if (rows.With(target) is not { } first)
        {
            return null;
        }

        var isSame = rows.All(row => row[target] is not { } text || text == first[target]);
        return isSame ? first.Number(target, errors) : rows.Sum(row => row.Number(target, errors) ?? 0);
    }

    /// <summary>Parses the first value of a field as a time.</summary>
    public static DateTimeOffset? Time(this IReadOnlyList<Record> rows, string target, RowErrors? errors = null) =>
        rows.With(target)?.Time(target, errors);

    /// <summary>Parses the first value of a field as a JSON array.</summary>
    /// <param name="members">What the objects must have, for the error.</param>
    public static IEnumerable<T> List<T>(
        this IReadOnlyList<Record> rows, string target, JsonSerializerOptions options, string members, RowErrors errors)
    {
        try
        {
            var items = rows.First(target) is { } json ? JsonSerializer.Deserialize<T?[]>(json, options) : null;
            return items?.OfType<T>() ?? [];
        }
        catch (JsonException)
        {
            errors.Add(rows.With(target)!, $"the {target} are not a JSON array of objects with {members}");
            return [];
        }
    }
}
