namespace Ecom.Ingestion.Connectors;

/// <summary>A connector, without its secrets.</summary>
/// <param name="ConnectorId">The connector's name.</param>
/// <param name="Vendor">One of shopify, woocommerce and stripe.</param>
/// <param name="Status">One of incomplete, waiting, loading, connected, attention and paused.</param>
/// <param name="Url">The address of the shop or API.</param>
/// <param name="CashOnDelivery">Whether cash-on-delivery orders are sales before they are shipped.</param>
/// <param name="Pending">The number of deliveries that have yet to be processed.</param>
/// <param name="Failed">The number of deliveries that need attention.</param>
/// <param name="Webhooks">The state of the webhooks.</param>
/// <param name="Pull">The state of the pulls, or null if the connector has no API credentials.</param>
internal sealed record ConnectorResponse(
    string ConnectorId,
    string Vendor,
    string Status,
    string? Url,
    bool CashOnDelivery,
    long Pending,
    long Failed,
    WebhookStatus Webhooks,
    PullStatus? Pull)
{
    /// <summary>Whether orders are held in the shop while they are reviewed for fraud.</summary>
    public bool HoldOrders { get; init; }

    /// <summary>Why an order could not be held or released, or null. It is tried again.</summary>
    public string? HoldError { get; init; }

    public static ConnectorResponse From(
        Connector connector, ConnectorActivity activity, string? publicUrl, DateTimeOffset now)
    {
        var (settings, state) = (connector.Settings, connector.Pull);
        var webhooks = new WebhookStatus(
            connector.GetWebhookUrl(publicUrl),
            connector.Secrets.WebhookSecret is not null,
            activity.LastWebhookAt,
            activity.RejectedAt < activity.LastWebhookAt || activity.RejectedAt < now.AddDays(-1)
                ? null : activity.Rejection);
        var isRunning = !settings.Paused && state.Error is null && (state.Requests.Count > 0 || state.NextAt <= now);
        var nextAt = state.NextAt > now ? state.NextAt : (DateTimeOffset?)null;
        var pull = !connector.CanPull ? null : new PullStatus(
            isRunning, state.Objects, state.FinishedAt, nextAt, state.Error, state.Warnings);
        var holdError = settings.HoldOrders ? activity.HoldError : null;
        var status = settings.Paused ? "paused"
            : pull is null && !webhooks.HasSecret ? "incomplete"
            : (pull?.Error ?? webhooks.Error ?? holdError) is not null || activity.Failed > 0 ? "attention"
            : pull is not null && state.IsHistory ? "loading"
            : pull is null && webhooks.LastReceivedAt is null ? "waiting"
            : "connected";
        return new ConnectorResponse(
            connector.Id, connector.Protocol.Name, status, settings.Url, settings.CashOnDelivery, activity.Pending,
            activity.Failed, webhooks, pull)
        {
            HoldOrders = settings.HoldOrders,
            HoldError = holdError,
        };
    }
}

/// <summary>The state of a connector's webhooks.</summary>
/// <param name="Url">Where the vendor must send them. It is only a path unless Proxy:PublicUrl is set.</param>
/// <param name="HasSecret">Whether a signing secret is stored.</param>
/// <param name="LastReceivedAt">When the last valid webhook arrived.</param>
/// <param name="Error">Why the latest webhook was rejected, if that happened within the last day.</param>
internal sealed record WebhookStatus(string Url, bool HasSecret, DateTimeOffset? LastReceivedAt, string? Error);

/// <summary>The state of a connector's pulls.</summary>
/// <param name="Running">Whether a pull is in progress or due.</param>
/// <param name="Objects">The number of objects that the current or last pull has read.</param>
/// <param name="FinishedAt">When the last complete pull ended.</param>
/// <param name="NextAt">When the next pull or attempt starts.</param>
/// <param name="Error">Why the pull has stopped, and what to do.</param>
/// <param name="Warnings">What the credentials cannot read.</param>
internal sealed record PullStatus(
    bool Running,
    long Objects,
    DateTimeOffset? FinishedAt,
    DateTimeOffset? NextAt,
    string? Error,
    IReadOnlyList<string> Warnings);
