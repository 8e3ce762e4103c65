using System.Text.RegularExpressions;

namespace Ecom.Import.Mappings;

/// <summary>Detects whether a spreadsheet added thousands separators to a column of ids: 999, 1,000, 1,001.</summary>
/// <remarks>A single id is inconclusive, since 10.205 may be a product code, so the entire column must match.</remarks>
/// <param name="target">The field.</param>
public sealed partial class GroupedIds(string target)
{
    private string? _separator;
    private string? _example;
    private bool _hasOthers;

    public string Target => target;

    /// <summary>An id with a separator; null if there is none.</summary>
    public string? Example => _example;

    /// <summary>Whether some ids have a separator and all are integers in that format.</summary>
    public bool AreAllGrouped => _example is not null && !_hasOthers;

    /// <summary>Removes the separators from an id. Words such as "guest" are unchanged.</summary>
    public static string Digits(string id) => Number().Match(id) is { Success: true } number
        ? string.Concat(number.Groups["whole"].Value.Where(char.IsAsciiDigit)) : id;

    public void Observe(string? id)
    {
        if (id is null || (_hasOthers && _example is not null))
        {
            return;
        }

        if (Number().Match(id) is not { Success: true } number)
        {
            _hasOthers |= !CellValues.IsAnonymous(id);
        }
        else if (number.Groups["separator"] is { Success: true, Value: var separator })
        {
            _example ??= id;
            _hasOthers |= separator != (_separator ??= separator);
        }
    }

    // The format of a spreadsheet may add a fraction of zeros: 1,001.00.
    [GeneratedRegex(@"\A(?<whole>0|[1-9][0-9]{0,2}"
        + @"((?<separator>[,.' \u00a0\u202f\u2009\u2019])[0-9]{3}(\k<separator>[0-9]{3})*)?)([.,]00?)?\z")]
    private static partial Regex Number();
}
