using Ecom.Console.Sessions;
using Microsoft.AspNetCore.Identity;

namespace Ecom.Console.Accounts;

/// <summary>Checks and sets passwords with ASP.NET Core Identity.</summary>
internal sealed class Passwords(
    UserManager<Account> users, PersonStore people, LockoutStore lockouts, SignInAudit audit)
{
    public const int MinLength = 12;
    public const int MaxLength = 200;

    private const string WrongMessage = "The current password is wrong.";

    private static readonly Account _nobody = new() { Email = "", Roles = [] };

    public static void Configure(IdentityOptions options)
    {
        options.User.AllowedUserNameCharacters = "";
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
    public async Task<SignInResult> CheckAsync(
        string email, string password, bool isKnownBrowser, CancellationToken cancellation)
    {
        if (!Account.IsEmail(email) || await people.FindAsync(email, cancellation) is not { PasswordHash: { } } account)
        {
            // An unknown address takes as long as a wrong password.
            users.PasswordHasher.HashPassword(_nobody, password);
            return SignInResult.Failed;
        }

        var problem = await lockouts.TryAsync(
            account.Email,
            isKnownBrowser ? Attempt.KnownBrowser : Attempt.Password,
            async () => await users.CheckPasswordAsync(account, password) ? null : WrongMessage,
            cancellation);
        return problem switch
        {
            null => account.Disabled ? SignInResult.NotAllowed : SignInResult.Success,
            LockoutStore.Message => SignInResult.LockedOut,
            _ => SignInResult.Failed,
        };
    }

    /// <summary>Checks a signed-in person's password before a change, and returns why it is rejected or null.</summary>
    public async Task<string?> ConfirmAsync(string email, string password, CancellationToken cancellation) =>
        await CheckAsync(email, password, isKnownBrowser: true, cancellation) switch
        {
            { IsLockedOut: true } => LockoutStore.Message,
            { Succeeded: false } => WrongMessage,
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
        var hash = users.PasswordHasher.HashPassword(_nobody, password);
        return await people.SetPasswordAsync(email, hash, token, session, cancellation)
            ? null
            : "This link has already been used.";
    }
}
