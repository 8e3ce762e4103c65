using System.Globalization;

namespace Ecom.Ingestion.Privacy;

/// <summary>Writes the confirmation of a completed request, for the shop's files or for the person.</summary>
internal static class ConfirmationText
{
    public static string Write(PrivacyRequest request)
    {
        List<string> lines =
        [
            $"Confirmation of {request.Kind}",
            "",
            $"Request: {request.Id}",
            $"Reference: {request.Reference ?? "none"}",
            $"Requested: {Format(request.RequestedAt)} by {request.RequestedBy}",
            $"Due: {Format(request.DueAt)}",
            $"Completed: {Format(request.CompletedAt)}",
            .. List("These services have confirmed:", request.Services),
            .. List("Deletions in connected tools:", request.Destinations),
        ];
        if (request.LegalHold is { } hold)
        {
            lines.AddRange("", $"Legal hold: {hold.Reason}");
            lines.Add($"Payments kept until {Format(hold.Until)}: {hold.Payments}");
        }

        if (request.Kind == PrivacyRequest.Erasure)
        {
            lines.AddRange(
                "",
                "Sales figures remain without the person. Keyed hashes keep the data from being imported again.",
                "Copies in backups and server files remain until these expire.");
        }

        return string.Concat(lines.Select(line => $"{line.ReplaceLineEndings(" ")}\n"));
    }

    private static string[] List(string title, IReadOnlyList<Confirmation> all) => all.Count == 0
        ? []
        : ["", title, .. all.Select(one => $"- {one.Name}: {one.Error ?? Format(one.ConfirmedAt)}{Count(one)}")];

    private static string Count(Confirmation tool) =>
        (tool.DeletedContacts is { } deleted ? $". Contacts deleted: {deleted}" : "")
        + (tool.KeptContacts is > 0 and var kept ? $". Kept, because only the external id matches: {kept}" : "");

    private static string? Format(DateTimeOffset? at) =>
        at?.UtcDateTime.ToString("yyyy-MM-dd HH:mm:ss 'UTC'", CultureInfo.InvariantCulture);
}
