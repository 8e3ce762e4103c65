using System.ComponentModel.DataAnnotations;
using Ecom.Console.Notifications;
using Ecom.Console.Sessions;
using Ecom.Hosting.Settings;
using Ecom.Webhooks;

namespace Ecom.Console;

/// <summary>The <c>Console</c> settings, which are validated at startup.</summary>
internal sealed class ConsoleOptions
{
    public const string Section = "Console";

    /// <summary>Overrides <c>Proxy:PublicUrl</c> for the console, whose address cannot have a path.</summary>
    public string? PublicUrl { get; init; }

    /// <summary>How many days traces and logs are kept.</summary>
    [Range(1, 90)]
    public int RetentionDays { get; init; } = 3;

    /// <summary>The disk space for spans. Beyond it, the oldest days are deleted early.</summary>
    [Range(1, 1_000_000)]
    public int MaxTraceMegabytes { get; init; } = 1_024;

    /// <summary>The number of spans that may wait for the database. Further ones are dropped.</summary>
    [Range(100, 1_000_000)]
    public int QueueLength { get; init; } = 50_000;

    /// <summary>How long spans are collected before they are written.</summary>
    [DurationRange("00:00:00.010", "00:00:10")]
    public TimeSpan FlushInterval { get; init; } = TimeSpan.FromMilliseconds(250);

    /// <summary>How often an open status page is refreshed.</summary>
    [DurationRange("00:00:00.100", "00:01:00")]
    public TimeSpan PollInterval { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>How long a session lasts after the user's last action.</summary>
    [DurationRange("00:05:00", "7.00:00:00")]
    public TimeSpan SessionLength { get; init; } = TimeSpan.FromHours(8);

    /// <summary>How many sign-ins one IP address may attempt in a minute.</summary>
    [Range(1, 1_000)]
    public int LoginsPerMinute { get; init; } = 10;

    /// <summary>The provider for single sign-on.</summary>
    public OidcOptions Oidc { get; init; } = new();

    /// <summary>The shop's SMTP server.</summary>
    public MailOptions Mail { get; init; } = new();

    /// <summary>The addresses that chat channels may have.</summary>
    public WebhookOptions Webhooks { get; init; } = new();
}
