using System.Text.RegularExpressions;

namespace Ecom.Hosting.Telemetry;

/// <summary>Keeps personal data out of the telemetry that services export and that the console stores.</summary>
public static class Masking
{
    /// <summary>The attribute whose values are replaced with keyed hashes, by which traces can be found.</summary>
    public const string CustomerId = "ecom.customer.id";

    /// <summary>Starts such a hash, so that the console does not hash it again.</summary>
    public const string HashPrefix = "hash:";

    /// <summary>The text that replaces a personal value.</summary>
    public const string Masked = "(masked)";

    private static readonly HashSet<string> _personal = new(StringComparer.Ordinal)
    {
        "client.address",
        "client.socket.address",
        "net.peer.ip",
        "net.sock.peer.addr",
        "network.peer.address",
        "http.client_ip",
        "enduser.id",
        "user.email",
        "user.full_name",
        "user.name",
        "user_agent.original",
        "http.user_agent",
    };

    /// <summary>Returns whether an attribute is personal data, whose value is always masked.</summary>
    public static bool IsPersonal(string attribute) =>
        _personal.Contains(attribute) || attribute.StartsWith("http.request.header.", StringComparison.Ordinal);

    /// <summary>Returns whether a customer id has been hashed already.</summary>
    public static bool IsHash(string id) =>
        id.Length == HashPrefix.Length + 64 && id.StartsWith(HashPrefix, StringComparison.Ordinal);

    // NonBacktracking runs in linear time for any input. A timeout would fail entire exports on a busy machine.
    private static readonly Regex _emailAddress = new(
        @"[\w.+%-]+@[\w-]+(\.[\w-]+)+", RegexOptions.NonBacktracking | RegexOptions.CultureInvariant);

    private static readonly Regex _personalPath = new(
        @"((?:/v1)?/customers/|/v1/features/\w+/)[^/?{][^/?]*",
        RegexOptions.NonBacktracking | RegexOptions.CultureInvariant);

    /// <summary>Masks e-mail addresses and people's ids in paths, regardless of the attribute name.</summary>
    public static string Mask(string text)
    {
        text = text.Contains('/', StringComparison.Ordinal) ? _personalPath.Replace(text, MaskId) : text;
        return text.Contains('@', StringComparison.Ordinal) ? _emailAddress.Replace(text, Masked) : text;

        static string MaskId(Match path) =>
            path.Value is "/v1/customers/search" or "/v1/customers/contacts" or "/customers/orders"
                ? path.Value
                : path.Groups[1].Value + Masked;
    }
}
