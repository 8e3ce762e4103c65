using System.Security.Cryptography;
using Ecom.Console.Accounts;
using Ecom.Storage.Jobs;
using Ecom.Webhooks;

namespace Ecom.Console.Notifications;

/// <summary>Sends the messages of the outbox, and retries them for three days.</summary>
internal sealed partial class DeliveryJob(
    NotificationStore notifications,
    SubscriptionStore subscriptions,
    ChannelStore channels,
    PasswordMailStore passwords,
    OneTimeLinkStore links,
    MailSender mail,
    ChatSender chat,
    TimeProvider clock,
    Leases leases,
    ILogger<DeliveryJob> logger) : LeasedJob("send-notifications", TimeSpan.FromSeconds(10), leases, logger)
{
    // The waits stop growing at 15 minutes, so that mail soon follows the repair of its server.
    private const int LastRetryStep = 4;

    private static readonly TimeSpan _giveUpAfter = TimeSpan.FromDays(3);

    public override IReadOnlyList<string> Tables => ["notifications", "password_requests"];

    protected override TimeSpan IdleInterval => TimeSpan.Zero;

    /// <summary>Makes one attempt. Sending cannot be cancelled, because its outcome would then be unknown.</summary>
    /// <returns>Why it failed, or null.</returns>
    public async Task<string?> DeliverAsync(DueNotification due, CancellationToken cancellation)
    {
        DeliveryFailure? failure;
        try
        {
            var message = notifications.Decrypt(due);
            var url = due.Channel is null ? null : await channels.FindUrlAsync(due.Channel, cancellation);
            if ((url ?? due.Email) is null || !await IsStillWantedAsync(due, message, cancellation))
            {
                await notifications.WithdrawAsync(due.Id, cancellation);
                return "The message was withdrawn.";
            }

            failure = await (url is null ? mail.SendAsync(due, message) : chat.SendAsync(url, message));
        }
        catch (CryptographicException)
        {
            failure = new("Privacy:HashKey has changed. Enter the URLs of the channels again.");
        }

        await notifications.RecordAttemptAsync(due.Id, failure?.Reason, GetRetryDelay(due, failure));
        if (failure is not null && due.Attempts == 1)
        {
            LogUndelivered(due.Kind, failure.Reason);
        }

        return failure?.Reason;
    }

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        if (mail.CanSendLinks)
        {
            await passwords.HandleRequestsAsync(cancellation);
        }

        while (await notifications.ClaimAsync(cancellation) is { } due)
        {
            await DeliverAsync(due, cancellation);
        }
    }

    private TimeSpan? GetRetryDelay(DueNotification due, DeliveryFailure? failure) =>
        failure is { IsFinal: false } && due.Kind != DueNotification.Test
        && clock.GetUtcNow() - due.CreatedAt < _giveUpAfter
            ? failure.RetryAfter ?? RetrySchedule.After(Math.Min(due.Attempts, LastRetryStep))
            : null;

    private async Task<bool> IsStillWantedAsync(DueNotification due, Message message, CancellationToken cancellation) =>
        due.Kind switch
        {
            DueNotification.Test => true,
            DueNotification.PasswordLink => await links.FindAsync(message.Path.Split("token=")[^1], cancellation)
                is { IsOpen: true, Email: not null },
            _ => (await subscriptions.ListAsync(new(due.Email, due.Channel), cancellation))
                .Exists(one => one.TopicName == due.Kind && message.Scopes.All(one.Allows)),
        };

    [LoggerMessage(Level = LogLevel.Warning, Message = "A notification of the kind {Kind} was not delivered: {Reason}")]
    private partial void LogUndelivered(string kind, string reason);
}
