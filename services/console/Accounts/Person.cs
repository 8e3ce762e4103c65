using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;

namespace Ecom.Console.Accounts;

/// <summary>Someone who uses the console.</summary>
public sealed record Person
{
    /// <summary>The e-mail address in lower case. It identifies the person, also in audit records.</summary>
    public required string Email { get; init; }

    /// <summary>The person's roles.</summary>
    public required string[] Roles { get; init; }

    /// <summary>One of invited, invitation_expired, active, locked and disabled.</summary>
    public required string Status { get; init; }

    /// <summary>Whether the person signs in through OpenID Connect, whose groups then decide the roles.</summary>
    public required bool SingleSignOn { get; init; }

    /// <summary>Whether the person has set up an authenticator app.</summary>
    public bool HasSecondFactor { get; init; }

    /// <summary>When the person last signed in, or null if they never have.</summary>
    public DateTimeOffset? LastSignInAt { get; init; }
}

/// <summary>The person to invite.</summary>
/// <param name="Email">An e-mail address of at most 200 characters.</param>
/// <param name="Roles">One or more of viewer, fraud, planner, marketer, merchandiser, scientist, ops and admin.</param>
/// <example>{"email": "ann@shop.example", "roles": ["fraud"]}</example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record InvitationRequest(
    [property: Required] string? Email = null, [property: Required] string[]? Roles = null);

/// <summary>A change to a person. A field that is left out stays as it is.</summary>
/// <param name="Roles">The roles that replace the current ones.</param>
/// <param name="Disabled">True ends the person's sessions and rejects further sign-ins.</param>
/// <example>{"roles": ["planner", "marketer"]}</example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record PersonChange(string[]? Roles = null, bool? Disabled = null);
