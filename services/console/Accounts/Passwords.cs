using Ecom.Console.Sessions;
using Microsoft.AspNetCore.Identity;

namespace Ecom.Console.Accounts;

/// <summary>Checks and sets passwords with ASP.NET Core Identity.</summary>
internal sealed class Passwords(SignInManager<Account> identity, PersonStore people, SignInAudit audit)
{
    public const int MinLength = 12;
    public const int MaxLength = 200;
    public const string LockedMessage = "This account is locked after five failed attempts. Try again in five minutes.";

    private static readonly Account _nobody = new() { Email = "", Roles = [] };

    public static void Configure(IdentityOptions options)
    {
        options.User.AllowedUserNameCharacters = "";
        options.Lockout.MaxFailedAccessAttempts = 5;
        options.Lockout.DefaultLockoutTimeSpan = TimeSpan.FromMinutes(5);
        options.Password = new PasswordOptions
        {
            RequiredLength = MinLength,
            RequiredUniqueChars = 5,
            RequireDigit = false,
            RequireLowercase = false,
            RequireUppercase = false,
            RequireNonAlphanumeric = false,
        };
    }

    /// <summary>Checks a password. A wrong one counts towards locking the account.</summary>
    public async Task<SignInResult> CheckAsync(string email, string password, CancellationToken cancellation)
    {
        if (!Account.IsEmail(email) || await people.FindAsync(email, cancellation) is not { PasswordHash: { } } account)
        {
            // An unknown address takes as long as a wrong password.
            identity.UserManager.PasswordHasher.HashPassword(_nobody, password);
            return SignInResult.Failed;
        }

        var result = await identity.CheckPasswordSignInAsync(account, password, lockoutOnFailure: true);
        return result.Succeeded && account.Disabled ? SignInResult.NotAllowed : result;
    }

    /// <summary>Checks a signed-in person's password before a change, and returns why it is rejected or null.</summary>
    public async Task<string?> ConfirmAsync(string email, string password, CancellationToken cancellation) =>
        await CheckAsync(email, password, cancellation) switch
        {
            { IsLockedOut: true } => LockedMessage,
            { Succeeded: false } => "The current password is wrong.",
            _ => null,
        };

    /// <summary>Returns why a new password is not acceptable, or null.</summary>
    public async Task<string?> ValidateAsync(string password, string repeated)
    {
        if (password != repeated)
        {
            return "The two passwords differ.";
        }

        if (password.Length > MaxLength)
        {
            return $"Passwords must be at most {MaxLength} characters.";
        }

        var users = identity.UserManager;
        foreach (var validator in users.PasswordValidators)
        {
            if (await validator.ValidateAsync(users, _nobody, password) is { Succeeded: false } result)
            {
                return result.Errors.First().Description;
            }
        }

        return null;
    }

    /// <summary>Sets a password with the token of a link, or in a session whose old password was checked.</summary>
    /// <returns>The reason why the password was not set, or null.</returns>
    public async Task<string?> SetAsync(
        string email, string password, string repeated, string? token, Guid? session, CancellationToken cancellation)
    {
        if (await ValidateAsync(password, repeated) is { } problem)
        {
            return problem;
        }

        audit.Begin("SetPassword", email);
        var hash = identity.UserManager.PasswordHasher.HashPassword(_nobody, password);
        return await people.SetPasswordAsync(email, hash, token, session, cancellation)
            ? null
            : "This link has already been used.";
    }
}
