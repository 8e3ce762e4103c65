namespace Ecom.Console.Customers.Destinations;

/// <summary>A connected mail tool. Only the response that creates a webhook has its secret.</summary>
public sealed record Destination(
    Guid DestinationId,
    string Name,
    string Kind,
    string? Url,
    string? KeyHeader,
    bool SendPredictions,
    int RecommendedProducts,
    bool IsConsentSource,
    bool IsPaused,
    string State,
    string? Error,
    DateTimeOffset? RetryAt,
    DateTimeOffset? ContactsReadAt,
    long Unsubscribed,
    long PendingUpdates,
    long RejectedUpdates,
    long PendingErasures,
    IReadOnlyList<ListSync> Syncs,
    string? Secret)
{
    public const string Webhook = "webhook";
    public const string Deleting = "deleting";
}

/// <summary>An audience or a campaign that is kept in step with a list of a destination.</summary>
public sealed record ListSync(
    Guid SyncId,
    Guid ListId,
    string ListName,
    string ListKind,
    string? RemoteListName,
    string State,
    string? Error,
    long Members,
    long Pending,
    long Unmatched,
    long Rejected);

internal sealed record ConnectionTest(bool IsConnected, string? Error);
