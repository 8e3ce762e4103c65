using Ecom.Hosting;

namespace Ecom.Console.Notifications;

/// <summary>Registers e-mail and chat messages.</summary>
internal static class NotificationServices
{
    public static void AddNotifications(this WebApplicationBuilder builder)
    {
        var mail = builder.Configuration.GetSection($"{ConsoleOptions.Section}:Mail").Get<MailOptions>();
        if (mail?.Validate() is { } problem)
        {
            throw new InvalidOperationException(problem);
        }

        var services = builder.Services;
        services.AddSingleton<SubscriptionStore>().AddSingleton<ChannelStore>().AddSingleton<TopicSources>();
        services.AddSingleton<NotificationStore>().AddSingleton<PasswordMailStore>();
        services.AddSingleton<MailSender>().AddSingleton<ChatSender>();
        services.AddHostedService<WatchJob>().AddHosted<DeliveryJob>();
        services.AddHealthChecks()
            .AddCheck<DeliveryCheck>("notifications", tags: ["watch"], timeout: TimeSpan.FromSeconds(2));
    }
}
