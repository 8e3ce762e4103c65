using System.ComponentModel.DataAnnotations;
using Ecom.Console.Notifications;
using Ecom.Console.Sessions;
using Ecom.Webhooks;

namespace Ecom.Console;

/// <summary>The <c>Console</c> settings, which are validated at startup.</summary>
internal sealed class ConsoleOptions
{
    public const string Section = "Console";

    /// <summary>Overrides <c>Proxy:PublicUrl</c>, through which it is read.</summary>
    public string? PublicUrl { get; init; }

    /// <summary>The number of full days for which spans and log records are retained. The default is 3.</summary>
    [Range(1, 90)]
    public int RetentionDays { get; init; } = 3;

    /// <summary>The disk space for spans. Beyond it, the oldest days are deleted early. The default is 1,024.</summary>
    [Range(1, 1_000_000)]
    public int MaxTraceMegabytes { get; init; } = 1_024;

    /// <summary>The maximum size of an OTLP request in bytes, after decompression. The default is 4 MiB.</summary>
    [Range(1_024, 64 * 1_024 * 1_024)]
    public int MaxOtlpBytes { get; init; } = 4 * 1_024 * 1_024;

    /// <summary>
    /// The maximum number of spans waiting to be written. Further spans are dropped and counted. The default is 50,000.
    /// </summary>
    [Range(100, 1_000_000)]
    public int QueueLength { get; init; } = 50_000;

    /// <summary>The maximum number of spans written by one statement. The default is 2,000.</summary>
    [Range(1, 20_000)]
    public int BatchSize { get; init; } = 2_000;

    /// <summary>How long the writer collects spans before it writes them. The default is 250 ms.</summary>
    [Range(typeof(TimeSpan), "00:00:00.010", "00:00:10")]
    public TimeSpan FlushInterval { get; init; } = TimeSpan.FromMilliseconds(250);

    /// <summary>How often an open status page is refreshed. The default is 5 seconds.</summary>
    [Range(typeof(TimeSpan), "00:00:00.100", "00:01:00")]
    public TimeSpan PollInterval { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>How long a session lasts after the user's last action. The default is 8 hours.</summary>
    [Range(typeof(TimeSpan), "00:05:00", "7.00:00:00")]
    public TimeSpan SessionLength { get; init; } = TimeSpan.FromHours(8);

    /// <summary>The maximum number of sign-in attempts per IP address per minute. The default is 10.</summary>
    [Range(1, 1_000)]
    public int LoginsPerMinute { get; init; } = 10;

    /// <summary>The provider for single sign-on.</summary>
    public OidcOptions Oidc { get; init; } = new();

    /// <summary>The shop's SMTP server.</summary>
    public MailOptions Mail { get; init; } = new();

    /// <summary>The addresses that chat channels may have.</summary>
    public WebhookOptions Webhooks { get; init; } = new();
}
