using System.Globalization;
using System.Text;

namespace Ecom.Shops.Cleaning;

/// <summary>Gives all e-mail addresses that reach one mailbox the same form.</summary>
/// <remarks>Hashes of this form are stored, so it must not change.</remarks>
public static class Mailboxes
{
    /// <summary>Returns the normal form of a lower-case address that has one @.</summary>
    public static string Normalize(string address)
    {
        var at = address.IndexOf('@', StringComparison.Ordinal);
        var name = RemoveTag(address[..at].Trim('"'), '+');
        var domain = NormalizeDomain(address[(at + 1)..]);
        return domain.Split('.') switch
        {
            ["gmail" or "googlemail", "com"] => $"{Remove(name, ".")}@gmail.com",
            ["me" or "mac", "com"] => $"{name}@icloud.com",
            ["proton" or "pm", "me"] or ["protonmail", "com" or "ch"] => $"{Remove(name, ".-_")}@protonmail.com",
            ["yandex", "ru" or "com" or "by" or "kz" or "ua"] or ["ya", "ru"] => $"{name.Replace('-', '.')}@yandex.ru",
            ["yahoo", _] or ["yahoo", "co" or "com", not "jp"] or ["ymail", "com"] =>
                $"{RemoveTag(name, '-')}@{domain}",
            [var user, "fastmail", ("com" or "fm") and var top] => $"{user}@fastmail.{top}",
            _ => $"{name}@{domain}",
        };
    }

    /// <summary>Returns a domain in lower case and Punycode, without a final dot.</summary>
    public static string NormalizeDomain(string domain)
    {
        domain = domain.ToLowerInvariant().TrimEnd('.');
        try
        {
            return Ascii.IsValid(domain) ? domain : new IdnMapping().GetAscii(domain);
        }
        catch (ArgumentException)
        {
            return domain;
        }
    }

    /// <summary>Returns whether a lower-case address is what staff enter for a customer who has none.</summary>
    internal static bool IsPlaceholder(string address) => Remove(address.Split('@')[0], ".-_")
        is "noemail" or "nomail" or "none" or "noreply" or "donotreply" or "unknown" or "placeholder";

    private static string RemoveTag(string name, char mark) =>
        name.IndexOf(mark, StringComparison.Ordinal) is > 0 and var start ? name[..start] : name;

    private static string Remove(string name, string ignored) => string.Concat(name.Split(ignored.ToCharArray()));
}
