using System.Text.RegularExpressions;
using Ecom.Import.Tables;

namespace Ecom.Import.Mappings;

/// <summary>
/// Repairs ids that a spreadsheet converted to numbers, such as "17850.0" and "5.36365E5". An id such as "4.00638E+12"
/// cannot be recovered.
/// </summary>
public static partial class SpreadsheetId
{
    // Formula error values in English, German, French and Spanish spreadsheets.
    private static readonly HashSet<string> _errors = new(
        ("#DIV/0! #REF! #VALUE! #NAME? #NUM! #NULL! #SPILL! #ERROR! #BEZUG! #WERT! #ZAHL! #VALEUR! #NOM? #NOMBRE! "
            + "#¡DIV/0! #¡REF! #¡VALOR! #¿NOMBRE? #¡NUM!").Split(' '),
        StringComparer.Ordinal);

    /// <summary>
    /// Returns whether a whole column has thousands separators. 10.205 alone may be a product's code.
    /// </summary>
    public static bool AreGrouped(string[] ids) => ids.All(id => CellValues.IsAnonymous(id) || Grouped().IsMatch(id))
        && ids.Select(id => Grouped().Match(id).Groups["separator"].Value).Except([""]).Count() == 1;

    /// <summary>Removes the thousands separators from an id. Words such as "guest" are unchanged.</summary>
    public static string Ungroup(string id) => Grouped().Match(id) is { Success: true } number
        ? string.Concat(number.Groups["whole"].Value.Where(char.IsAsciiDigit)) : id;

    /// <returns>Null on success, or the reason why the id cannot be recovered.</returns>
    public static string? Repair(ref ReadOnlySpan<char> id)
    {
        if (id is ['#', .., '!' or '?'] && _errors.Contains(id.ToString()))
        {
            return $"the id {id} is an error of a spreadsheet's formula";
        }

        if (id is [_, .., '.' or ',', '0'] && !id[..^2].ContainsAnyExceptInRange('0', '9'))
        {
            id = id[..^2];
        }
        else if (id is [_, '.' or ',', ..] && Scientific().Match(id.ToString()) is { Success: true } found)
        {
            // Fewer digits than the number has: the rest were dropped when the file was saved.
            if (int.TryParse(found.Groups["power"].Value, out var power) && power > found.Groups["digits"].Length)
            {
                return $"the id {id} was shortened by a spreadsheet; export it as text";
            }

            // Rounding a fraction would merge different ids.
            id = NumberText.Read(id, id[1]) is { } number && decimal.IsInteger(number) ? $"{number:0}" : id;
        }

        return null;
    }

    [GeneratedRegex(@"\A[0-9][.,](?<digits>[0-9]+)[eE](?<power>[-+]?[0-9]+)\z")]
    private static partial Regex Scientific();

    // The format of a spreadsheet may add a fraction of zeros: 1,001.00.
    [GeneratedRegex(@"\A(?<whole>0|[1-9][0-9]{0,2}"
        + @"((?<separator>[,.' \u00a0\u202f\u2009\u2019])[0-9]{3}(\k<separator>[0-9]{3})*)?)([.,]00?)?\z")]
    private static partial Regex Grouped();
}
