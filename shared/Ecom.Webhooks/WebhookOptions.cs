namespace Ecom.Webhooks;

/// <summary>
/// The <c>Webhooks</c> subsection of a service's configuration, which restricts where events may be sent.
/// </summary>
public sealed class WebhookOptions
{
    /// <summary>Whether http and https to this machine are allowed: for development. Default false.</summary>
    public bool AllowLoopback { get; init; }

    /// <summary>Whether https to private networks is allowed. Default false.</summary>
    public bool AllowPrivateNetworks { get; init; }
}
