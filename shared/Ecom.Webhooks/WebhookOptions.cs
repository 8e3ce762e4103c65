namespace Ecom.Webhooks;

/// <summary>
/// The <c>Webhooks</c> subsection of a service's configuration, which restricts where events may be sent.
/// </summary>
public sealed class WebhookOptions
{
    /// <summary>Whether outgoing requests may use HTTP or HTTPS to this machine, for development.</summary>
    public bool AllowLoopback { get; init; }

    /// <summary>Whether outgoing requests may use HTTPS to private networks.</summary>
    public bool AllowPrivateNetworks { get; init; }
}
