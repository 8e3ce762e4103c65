using System.Security.Claims;
using Ecom.Console.Sessions;
using Ecom.Hosting.Keys;

namespace Ecom.Console.Notifications;

/// <summary>A topic that a channel or an enabled person has chosen.</summary>
internal sealed record Subscription
{
    public Guid Id { get; init; }

    public string? Email { get; init; }

    public string? Channel { get; init; }

    public required string TopicName { get; init; }

    public DateTimeOffset? CheckedAt { get; init; }

    public string[]? PersonRoles { get; init; }

    public string[] ChannelTopics { get; init; } = [];

    /// <summary>The recipient's current rights. A channel has those that its topics need.</summary>
    public string[] Rights => PersonRoles is null
        ? [.. Topic.All.Where(topic => ChannelTopics.Contains(topic.Name)).Select(topic => topic.Scope).Distinct()]
        : Roles.GetScopes(PersonRoles);

    public static ClaimsPrincipal ToPrincipal(string[] scopes) => new(new ClaimsIdentity(
        [new Claim(ClaimTypes.Name, "notifications"), .. scopes.Select(scope => new Claim(Scopes.ClaimType, scope))],
        nameof(Subscription)));

    public bool Allows(string scope) => Access.Allows(ToPrincipal(Rights), scope);
}
