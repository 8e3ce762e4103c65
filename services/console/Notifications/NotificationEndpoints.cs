using System.ComponentModel;
using System.Security.Claims;
using Ecom.Console.Accounts;
using Ecom.Console.Sessions;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Storage.Audit;
using Ecom.Webhooks;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.Extensions.Options;

namespace Ecom.Console.Notifications;

/// <summary>Lets people choose their e-mail, and administrators manage chat channels.</summary>
internal static class NotificationEndpoints
{
    private const int MaxNameLength = 80;
    private const int TestsPerMinute = 5;
    private const string Email = "The person's e-mail address. Only an administrator may name someone else.";
    private const string Name = "The channel's name in Ecom.";
    private const string TestDescription = "If the message is not accepted, the status is 409 and `detail` says why.";

    public static void MapNotifications(this IEndpointRouteBuilder app)
    {
        var own = app.MapGroup("/v1/notifications/people/{email}").WithTags("Notifications").RequireScope(Scopes.View);
        own.MapGet("", GetTopics).ProducesErrors(404)
            .WithSummary("Returns what a person gets by e-mail.");
        own.MapPut("", ChooseTopics).Audited().ProducesErrors(404)
            .WithSummary("Chooses what a person gets by e-mail, within their roles.");
        own.MapPost("/test", TestMail).ProducesErrors(404, 409)
            .WithSummary("Sends a test e-mail to a person.").WithDescription(TestDescription);

        var admin = app.MapGroup("/v1/notifications").WithTags("Notifications").RequireScope(Scopes.Admin);
        admin.MapGet("", ListNotifications)
            .WithSummary("Lists the messages of the last 30 days, newest first.");
        admin.MapGet("/setup", GetNotificationSetup)
            .WithSummary("Returns the mail server and the chat channels, without their secrets.");
        admin.MapPut("/channels/{name}", SaveChannel).Audited()
            .WithSummary("Adds or changes a chat channel.");
        admin.MapDelete("/channels/{name}", RemoveChannel).Audited().ProducesErrors(404)
            .WithSummary("Removes a chat channel and its messages.");
        admin.MapPost("/channels/{name}/test", TestChannel).ProducesErrors(404, 409)
            .WithSummary("Sends a test message to a chat channel.").WithDescription(TestDescription);
    }

    private static async Task<Results<Ok<PersonTopics>, ProblemHttpResult>> GetTopics(
        [Description(Email)] string email,
        ClaimsPrincipal caller,
        PersonStore people,
        SubscriptionStore subscriptions,
        MailSender mail,
        CancellationToken cancellation)
    {
        if (await FindAsync(email, caller, people, cancellation) is not { } account)
        {
            return NoPerson();
        }

        var allowed = GetAllowed(account);
        var chosen = await subscriptions.ListAsync(new(account.Email), cancellation);
        return TypedResults.Ok(
            new PersonTopics([.. allowed.Intersect(chosen.Select(one => one.TopicName))], allowed, mail.IsConfigured));
    }

    private static async Task<Results<NoContent, ValidationProblem, ProblemHttpResult>> ChooseTopics(
        [Description(Email)] string email,
        TopicsRequest request,
        ClaimsPrincipal caller,
        PersonStore people,
        SubscriptionStore subscriptions,
        CancellationToken cancellation)
    {
        if (await FindAsync(email, caller, people, cancellation) is not { } account)
        {
            return NoPerson();
        }

        var allowed = GetAllowed(account);
        if (request.Topics is null || request.Topics.Except(allowed).Any())
        {
            return ApiErrors.Invalid("topics", $"This person's roles allow {string.Join(", ", allowed)}.");
        }

        await subscriptions.ChooseAsync(account.Email, [.. request.Topics.Distinct().Order()], cancellation);
        return TypedResults.NoContent();
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> TestMail(
        [Description(Email)] string email,
        ClaimsPrincipal caller,
        PersonStore people,
        MailSender mail,
        NotificationStore notifications,
        DeliveryJob delivery,
        CancellationToken cancellation) =>
        await FindAsync(email, caller, people, cancellation) is not { } account ? NoPerson()
        : !mail.IsConfigured ? ApiErrors.Conflict(MailSender.NotConfigured)
        : await TestAsync(new(account.Email), notifications, delivery, cancellation);

    private static async Task<Results<Ok<IReadOnlyList<Notification>>, ValidationProblem>> ListNotifications(
        NotificationStore store, [AsParameters] OffsetPaging paging, CancellationToken cancellation, int limit = 50)
    {
        if (Paging.Validate(limit) is { Count: > 0 } errors)
        {
            return ApiErrors.Invalid(errors);
        }

        var (page, total) = await store.ListAsync(paging.Offset, limit, cancellation);
        paging.SetTotal(total);
        return TypedResults.Ok(paging.Page(page, limit));
    }

    private static async Task<NotificationSetup> GetNotificationSetup(
        IOptions<ConsoleOptions> options,
        IOptions<ProxyOptions> proxy,
        ChannelStore channels,
        NotificationStore notifications,
        CancellationToken cancellation) => new(
            options.Value.Mail is { Host.Length: > 0 } mail ? $"{mail.Host}:{mail.Port}" : null,
            options.Value.Mail.From,
            proxy.Value.PublicUrl,
            await channels.ListAsync(cancellation),
            await notifications.ListErrorsAsync(cancellation));

    private static async Task<Results<NoContent, ValidationProblem>> SaveChannel(
        [Description(Name)] string name,
        ChannelRequest request,
        IOptions<ConsoleOptions> options,
        ChannelStore channels,
        CancellationToken cancellation)
    {
        if (name.Length > MaxNameLength || !name.All(letter => char.IsLetterOrDigit(letter) || letter is '-' or '_'))
        {
            return ApiErrors.Invalid("name", $"Use at most {MaxNameLength} letters, digits, hyphens and underscores.");
        }

        if (request.Topics is null || request.Topics.Any(topic => Topic.Find(topic) is null))
        {
            var known = string.Join(", ", Topic.All.Select(topic => topic.Name));
            return ApiErrors.Invalid("topics", $"Known topics are {known}.");
        }

        if (request.Url is not null && WebhookTarget.Validate(request.Url, options.Value.Webhooks) is { } problem)
        {
            return ApiErrors.Invalid("url", problem);
        }

        return await channels.SaveAsync(name, request.Url, [.. request.Topics.Distinct().Order()], cancellation)
            ? TypedResults.NoContent()
            : ApiErrors.Invalid("url", "A new channel needs the URL of its incoming webhook.");
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> RemoveChannel(
        [Description(Name)] string name, ChannelStore channels, CancellationToken cancellation) =>
        await channels.RemoveAsync(name, cancellation) ? TypedResults.NoContent() : NoChannel();

    private static async Task<Results<NoContent, ProblemHttpResult>> TestChannel(
        [Description(Name)] string name,
        ChannelStore channels,
        NotificationStore notifications,
        DeliveryJob delivery,
        CancellationToken cancellation) =>
        (await channels.ListAsync(cancellation)).Exists(channel => channel.Name == name)
            ? await TestAsync(new(Channel: name), notifications, delivery, cancellation)
            : NoChannel();

    private static async Task<Results<NoContent, ProblemHttpResult>> TestAsync(
        Recipient to, NotificationStore notifications, DeliveryJob delivery, CancellationToken cancellation)
    {
        if (await notifications.CountRecentTestsAsync(to, cancellation) >= TestsPerMinute)
        {
            return ApiErrors.Conflict($"A recipient gets at most {TestsPerMinute} tests a minute. Try again shortly.");
        }

        var message = new Message("A test from Ecom", ["Ecom can send you notifications here."], "/");
        var due = await notifications.AddAsync(to, DueNotification.Test, message, cancellation);
        return await delivery.DeliverAsync(due, cancellation) is { } reason
            ? ApiErrors.Conflict(reason)
            : TypedResults.NoContent();
    }

    private static async Task<Account?> FindAsync(
        string email, ClaimsPrincipal caller, PersonStore people, CancellationToken cancellation) =>
        (caller.HasScope(Scopes.Admin) || caller.HasClaim(ConsoleTokens.PersonClaim, Account.Normalize(email)))
        && await people.FindAsync(email, cancellation) is { Disabled: false } account
            ? account
            : null;

    private static string[] GetAllowed(Account account)
    {
        var person = Subscription.ToPrincipal(Roles.GetScopes(account.Roles));
        return [.. Topic.All.Where(topic => Access.Allows(person, topic.Scope)).Select(topic => topic.Name)];
    }

    private static ProblemHttpResult NoPerson() => ApiErrors.NotFound(
        "No such person", "The person is unknown or disabled. Only an administrator may name someone else.");

    private static ProblemHttpResult NoChannel() => ApiErrors.NotListed("channel", "/v1/notifications/setup");
}
