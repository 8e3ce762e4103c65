using System.Text.RegularExpressions;

namespace Ecom.Console.Otlp;

/// <summary>
/// Keeps personal data out of stored telemetry. Customer ids are retained, because they are the shop's pseudonyms and
/// are used to find traces.
/// </summary>
internal static class Masking
{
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

    /// <summary>Returns whether an attribute is personal data, whose value is never stored.</summary>
    public static bool IsPersonal(string attribute) =>
        _personal.Contains(attribute) || attribute.StartsWith("http.request.header.", StringComparison.Ordinal);

    // NonBacktracking runs in linear time for any input. A timeout would fail entire exports on a busy machine.
    private static readonly Regex _emailAddress = new(
        @"[\w.+%-]+@[\w-]+(\.[\w-]+)+", RegexOptions.NonBacktracking | RegexOptions.CultureInvariant);

    /// <summary>Masks e-mail addresses, regardless of the attribute name.</summary>
    public static string Mask(string text) =>
        text.Contains('@', StringComparison.Ordinal) ? _emailAddress.Replace(text, Masked) : text;
}
