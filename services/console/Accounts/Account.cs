using System.Diagnostics.CodeAnalysis;
using System.Net.Mail;

namespace Ecom.Console.Accounts;

/// <summary>A person's credentials and rights. It is the user type of ASP.NET Core Identity.</summary>
internal sealed record Account
{
    public const int MaxEmailLength = 200;

    public required string Email { get; init; }

    public required string[] Roles { get; init; }

    public bool Disabled { get; init; }

    public string? PasswordHash { get; init; }

    /// <summary>The issuer and subject of a person who uses single sign-on.</summary>
    public string? ExternalId { get; init; }

    /// <summary>The encrypted key of the person's authenticator app, or null without a second factor.</summary>
    public byte[]? AuthenticatorKey { get; init; }

    /// <summary>The hashes of the person's recovery codes, including used ones.</summary>
    public string[] RecoveryCodes { get; set; } = [];

    public bool HasSecondFactor => AuthenticatorKey is not null;

    /// <summary>The subject of the person's audit records.</summary>
    public string Subject => $"person:{Email}";

    /// <summary>What audit records show of the person.</summary>
    public object State => new { Roles, Disabled };

    public static string Normalize(string email) => email.Trim().ToLowerInvariant();

    public static bool IsEmail([NotNullWhen(true)] string? text) =>
        text?.Trim() is { Length: <= MaxEmailLength } email
        && MailAddress.TryCreate(email, out var parsed)
        && parsed.Address == email;
}
