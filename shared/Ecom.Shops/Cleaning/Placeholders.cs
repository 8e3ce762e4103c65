using System.Buffers;
using System.Collections.Frozen;
using System.Text.RegularExpressions;

namespace Ecom.Shops.Cleaning;

/// <summary>
/// Detects placeholders that a faulty sender writes instead of an id. They would merge everyone without an id into one
/// person.
/// </summary>
/// <remarks>
/// Only text that no shop could intend as an id counts. A word must be the entire id, so "null-42" and "none1" are
/// valid.
/// </remarks>
public static partial class Placeholders
{
    private const int MinZeros = 8;

    // Words that languages print for null, NaN, Booleans and objects without a string form.
    private static readonly FrozenSet<string> _words = FrozenSet.Create(
        StringComparer.OrdinalIgnoreCase,
        "null", "nil", "none", "undefined", "NoneType", "DBNull", "NaN", "NaT", "true", "false", "array");

    private static readonly FrozenSet<string>.AlternateLookup<ReadOnlySpan<char>> _word =
        _words.GetAlternateLookup<ReadOnlySpan<char>>();

    // Names that shops use for visitors who are not signed in.
    private static readonly FrozenSet<string> _guests = FrozenSet.Create(
        StringComparer.OrdinalIgnoreCase,
        "guest", "guest user", "guest customer", "anonymous", "anonymous user", "anonymous customer", "anon",
        "unknown", "unknown user", "unknown customer", "not logged in", "not signed in", "not authenticated",
        "unauthenticated", "logged out");

    // Every template and printed object contains at least one of these characters.
    private static readonly SearchValues<char> _marks = SearchValues.Create("{}[]()<>%$#*@`'");

    /// <summary>Returns whether a cleaned text of at most 100 characters is a placeholder for a missing id.</summary>
    public static bool Contains(string id) =>
        IsNullLike(id) || (id.AsSpan().ContainsAny(_marks) && (Template().IsMatch(id) || PrintedObject().IsMatch(id)));

    /// <summary>
    /// Returns whether an id is a generic name for visitors who are not signed in, such as "guest" or "not_logged_in".
    /// </summary>
    public static bool IsGuest(string id) => _guests.Contains(id.Replace('_', ' ').Replace('-', ' '));

    /// <summary>
    /// Returns whether an id is a number that many shops use for guests. Other shops use it for a real customer, so it
    /// means a guest only if another field identifies the person.
    /// </summary>
    public static bool IsGuestNumber(string id) => id is "0" or "-1";

    // True if the text has only null-like words, no letters or digits at all, or only a long run of zeros.
    private static bool IsNullLike(ReadOnlySpan<char> id)
    {
        var zeros = 0;
        var start = 0;
        while (start < id.Length)
        {
            if (!IsContent(id[start]))
            {
                start++;
                continue;
            }

            var end = start + 1;
            while (end < id.Length && IsContent(id[end]))
            {
                end++;
            }

            var part = id[start..end];
            if (part.ContainsAnyExcept('0'))
            {
                if (!_word.Contains(part))
                {
                    return false;
                }
            }
            else
            {
                zeros += part.Length;
            }

            start = end;
        }

        return zeros is 0 or >= MinZeros;
    }

    // Content is letters, digits and symbols such as emoji, in any script. Punctuation, white space and format
    // characters are not.
    private static bool IsContent(char character) =>
        char.IsAsciiLetterOrDigit(character)
        || (!char.IsAscii(character) && !char.IsPunctuation(character) && !char.IsWhiteSpace(character)
            && char.GetUnicodeCategory(character) != System.Globalization.UnicodeCategory.Format);

    // Matches {{ id }} {% id %} ${id} #{id} %{id} <%= id %> <?= id ?> [[id]] *|ID|* %%id%% %ID% $(id) $user_id
    // {user_id} {0} <user_id> %s, and the URL-encoded form of the first. A GUID in braces is a valid id.
    [GeneratedRegex(
        @"\{\{.*\}\}|%7B%7B.*%7D%7D|\{%.*%\}|[$#%@]\{[^}]*\}|<[%?].*[%?]>|\[\[.*\]\]|\*\|.+\|\*|%%\w+%%|^%[a-z_]\w*%$"
        + @"|\$\([\w.]+\)|^\$(\w+_)?id$|^(?-i:\$\w*[a-z]I[dD])$|\{(?![0-9a-f]{32}\})[a-z_][\w. ]*\}|\{[0-9]\}"
        + @"|^<[a-z_ ]+>$|(?<!\w)%[sdvi@](?!\w)",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Template();

    // [object Object] · <User object at 0x7f…> · #<User:0x…> · HASH(0x…) · com.shop.User@1b6d3586 · System.String[] ·
    // List`1[…] · Instance of 'User' · function () {…} · Optional(nil) · map[] · %!s(<nil>) · -nan(ind) · #N/A
    [GeneratedRegex(
        @"\[object \w+\]|[<(#:]\s*.*\b0x[0-9a-f]+\s*[>)]|^#<.*>$|^\[?(\w+\.)+[\w$]+;?@[0-9a-f]{6,8}$"
        + @"|^System\.[\w.]+\[\]$|`[0-9]\[.*\]$|^Instance of '.*'$|^(async )?function\b.*\(.*\)|^\(.*\) ?=>"
        + @"|\[native code\]|^\[Function\b.*\]$|^Symbol\(.*\)$|^Optional\((nil|null)\)$|^map\[\]$|%!\w?\(.*\)"
        + @"|^-?nan\(\w*\)$|^#(N/A|NAME\?|REF!|VALUE!|NULL!)$|^<NA>$|^<class '.*'>$"
        + @"|^<(bound method|function|built-in) .*>$",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex PrintedObject();
}
