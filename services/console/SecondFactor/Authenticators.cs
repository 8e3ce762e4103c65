using Ecom.Console.Accounts;
using Ecom.Console.Sessions;
using Microsoft.AspNetCore.Identity;

namespace Ecom.Console.SecondFactor;

/// <summary>The outcome of a change to a second factor: new recovery codes, or why nothing was changed.</summary>
internal sealed record FactorChange(string[]? RecoveryCodes = null, string? Problem = null);

/// <summary>Checks one-time codes and changes people's own second factors, with ASP.NET Core Identity.</summary>
internal sealed class Authenticators(
    UserManager<Account> users,
    SecondFactorStore store,
    FactorSecrets secrets,
    LockoutStore lockouts,
    SignInAudit audit)
{
    public const string ChangedMessage = "The second factor was changed in the meantime. Try again.";

    private const int RecoveryCodeCount = 10;
    private const string WrongMessage =
        "The code is wrong or has expired. Enter the app's current code, and check that your phone's clock is right.";

    /// <summary>Uses up an app's code or a recovery code. A rejected one counts towards locking the account.</summary>
    /// <returns>The reason why the code is rejected, or null.</returns>
    public async Task<string?> CheckAsync(Account account, string code, CancellationToken cancellation)
    {
        if (await users.GetAuthenticatorKeyAsync(account) is null)
        {
            return "Your second factor was stored with another privacy key. Ask an administrator to reset it.";
        }

        return await lockouts.TryAsync(
            account.Email,
            Attempt.Code,
            () => secrets.IsRecoveryCode(account, code)
                ? UseRecoveryCodeAsync(account, code)
                : UseAppCodeAsync(account, code, cancellation),
            cancellation);
    }

    /// <summary>Stores a new key, if the code shows that the person's app has it.</summary>
    public async Task<FactorChange> SetUpAsync(
        Account account, string key, string code, Guid? session, CancellationToken cancellation)
    {
        audit.Begin("SetUpSecondFactor", account.Email);
        var changed = account with { AuthenticatorKey = secrets.Encrypt(key) };
        return await UseAppCodeAsync(changed, code, cancellation) is { } problem
            ? new(Problem: problem)
            : await SaveWithNewCodesAsync(account, changed, session, cancellation);
    }

    public async Task<FactorChange> ReplaceRecoveryCodesAsync(
        Account account, Guid session, CancellationToken cancellation)
    {
        audit.Begin("ReplaceRecoveryCodes", account.Email);
        return await SaveWithNewCodesAsync(account, account, session, cancellation);
    }

    public async Task<FactorChange> TurnOffAsync(Account account, Guid session, CancellationToken cancellation)
    {
        audit.Begin("TurnOffSecondFactor", account.Email);
        return await store.IsRequiredAsync(cancellation) ? new(Problem: "This shop requires a second factor.")
            : await store.TryRemoveAsync(account, session, cancellation) ? new()
            : new(Problem: ChangedMessage);
    }

    private async Task<FactorChange> SaveWithNewCodesAsync(
        Account before, Account after, Guid? session, CancellationToken cancellation)
    {
        var codes = await users.GenerateNewTwoFactorRecoveryCodesAsync(after, RecoveryCodeCount);
        return codes is not null && await store.TryReplaceAsync(before, after, session, cancellation)
            ? new(RecoveryCodes: [.. codes])
            : new(Problem: ChangedMessage);
    }

    private async Task<string?> UseRecoveryCodeAsync(Account account, string code)
    {
        audit.Begin("UseRecoveryCode", account.Email);
        return (await users.RedeemTwoFactorRecoveryCodeAsync(account, code)).Succeeded
            ? null
            : "This recovery code has already been used. Enter another one.";
    }

    private async Task<string?> UseAppCodeAsync(Account account, string code, CancellationToken cancellation)
    {
        // Identity reads a number, so a used code would pass again with a leading zero or plus.
        var digits = FactorSecrets.Normalize(code);
        var isValid = digits.Length == 6 && digits.All(char.IsAsciiDigit)
            && await users.VerifyTwoFactorTokenAsync(account, TokenOptions.DefaultAuthenticatorProvider, digits);
        return !isValid ? WrongMessage
            : await store.TryUseAppCodeAsync(account.Email, secrets.Hash(account, digits), cancellation) ? null
            : "This code has already been used. Wait until your app shows the next one.";
    }
}
