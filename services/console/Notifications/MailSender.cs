using System.Net.Sockets;
using Ecom.Hosting.Http;
using MailKit;
using MailKit.Net.Smtp;
using MailKit.Security;
using Microsoft.Extensions.Options;
using MimeKit;

namespace Ecom.Console.Notifications;

/// <summary>Hands a message to the shop's SMTP server.</summary>
internal sealed class MailSender(IOptions<ConsoleOptions> options, IOptions<ProxyOptions> proxy)
{
    public const string NotConfigured = "No mail server is set. Name one in Console:Mail:Host.";

    private static readonly TimeSpan _timeout = TimeSpan.FromSeconds(45);

    private readonly MailOptions _mail = options.Value.Mail;

    public bool IsConfigured => !string.IsNullOrEmpty(_mail.Host);

    /// <summary>A link needs the configured address, because anyone can choose a request's Host header.</summary>
    public bool CanSendLinks => IsConfigured && proxy.Value.PublicUrl is not null;

    /// <returns>Null if the server accepted the message.</returns>
    public async Task<DeliveryFailure?> SendAsync(DueNotification due, Message message)
    {
        if (!IsConfigured)
        {
            return new(NotConfigured);
        }

        using var timeout = new CancellationTokenSource(_timeout);
        using var client = new SmtpClient();
        var isAccepted = false;
        try
        {
            using var mail = CreateMail(due, message);
            await ConnectAsync(client, timeout.Token);
            await client.SendAsync(mail, timeout.Token);
            isAccepted = true;
            await client.DisconnectAsync(quit: true, timeout.Token);
            return null;
        }
        catch (Exception error) when (Explain(error) is { } failure)
        {
            return isAccepted ? null : failure;
        }
    }

    // The server's own words are left out, because they can repeat addresses and credentials.
    private static DeliveryFailure? Explain(Exception error) => error switch
    {
        AuthenticationException => new("The mail server rejected the user name or the password. "
            + "Check Console:Mail:User and Console:Mail:Password."),
        ServiceNotAuthenticatedException => new(
            "The mail server requires a sign-in. Set Console:Mail:User and Console:Mail:Password."),
        SslHandshakeException => new("TLS with the mail server failed. Console:Mail:Security must suit the port, and "
            + "the certificate must be valid for the host. Name a private CA in Console:Mail:CaFile."),
        NotSupportedException => new("The mail server does not offer STARTTLS, sign-in with a password, or "
            + "international addresses. Check Console:Mail:Port and Console:Mail:Security."),
        SmtpCommandException { ErrorCode: SmtpErrorCode.SenderNotAccepted, StatusCode: var status } => new(
            $"The mail server refused the sender with status {(int)status}. Check Console:Mail:From."),
        SmtpCommandException { ErrorCode: SmtpErrorCode.RecipientNotAccepted, StatusCode: var status } => new(
            $"The mail server refused the recipient with status {(int)status}.", IsFinal: (int)status >= 500),
        SmtpCommandException { StatusCode: var status } => new(
            $"The mail server refused the message with status {(int)status}."),
        ParseException or SmtpUtf8AddressException =>
            new("The recipient's address cannot be used for e-mail.", IsFinal: true),
        SocketException or IOException or ProtocolException or OperationCanceledException or TimeoutException
            or ServiceNotConnectedException => new("The mail server does not answer. "
                + "Check Console:Mail:Host, Console:Mail:Port and Console:Mail:Security."),
        _ => null,
    };

    private async Task ConnectAsync(SmtpClient client, CancellationToken cancellation)
    {
        // Many networks block the revocation lists, and a private CA has none.
        client.CheckCertificateRevocation = false;
        client.ServerCertificateValidationCallback = ServerCertificate.CreateValidator(
            "The mail server", string.IsNullOrEmpty(_mail.CaFile) ? null : _mail.CaFile);
        var security = _mail.Security switch
        {
            MailSecurity.None => SecureSocketOptions.None,
            MailSecurity.Tls => SecureSocketOptions.SslOnConnect,
            _ => SecureSocketOptions.StartTls,
        };
        await client.ConnectAsync(_mail.Host!, _mail.Port, security, cancellation);
        if (!string.IsNullOrEmpty(_mail.User))
        {
            await client.AuthenticateAsync(_mail.User, _mail.Password!, cancellation);
        }
    }

    private MimeMessage CreateMail(DueNotification due, Message message)
    {
        var from = MailboxAddress.Parse(_mail.From!);
        var footer = Topic.Find(due.Kind) is { } topic
            ? $"\n\nYou get “{topic.Title}” from Ecom. You can change this under Account in the console."
            : "";
        return new MimeMessage
        {
            From = { from },
            To = { new MailboxAddress("", due.Email!) },
            Subject = message.Subject,
            Date = due.CreatedAt,

            // Every attempt has the same id, by which a mailbox can drop a duplicate.
            MessageId = $"{due.Id:N}@{from.Domain}",
            Headers = { { "Auto-Submitted", "auto-generated" } },
            Body = new TextPart("plain") { Text = message.GetBody(proxy.Value.PublicUrl) + footer },
        };
    }
}
