using Ecom.Console.Accounts;
using Microsoft.AspNetCore.Identity;

namespace Ecom.Console.SignIn;

/// <summary>Lets ASP.NET Core Identity check an authenticator's codes, and create and redeem recovery codes.</summary>
internal sealed partial class IdentityStore
    : IUserTwoFactorStore<Account>, IUserAuthenticatorKeyStore<Account>, IUserTwoFactorRecoveryCodeStore<Account>
{
    public Task<bool> GetTwoFactorEnabledAsync(Account user, CancellationToken cancellationToken) =>
        Task.FromResult(user.HasSecondFactor);

    public Task<string?> GetAuthenticatorKeyAsync(Account user, CancellationToken cancellationToken) =>
        Task.FromResult(secrets.Decrypt(user.AuthenticatorKey));

    // The caller stores the codes in one transaction with the key and the audit record.
    public Task ReplaceCodesAsync(Account user, IEnumerable<string> recoveryCodes, CancellationToken cancellationToken)
    {
        user.RecoveryCodes = [.. recoveryCodes.Select(code => secrets.Hash(user, code))];
        return Task.CompletedTask;
    }

    public async Task<bool> RedeemCodeAsync(Account user, string code, CancellationToken cancellationToken) =>
        secrets.IsRecoveryCode(user, code)
        && await factors.TryUseRecoveryCodeAsync(user.Email, secrets.Hash(user, code), cancellationToken);

    public Task<int> CountCodesAsync(Account user, CancellationToken cancellationToken) =>
        factors.CountRecoveryCodesAsync(user, cancellationToken);

    public Task SetTwoFactorEnabledAsync(Account user, bool enabled, CancellationToken cancellationToken) =>
        throw new NotSupportedException();

    public Task SetAuthenticatorKeyAsync(Account user, string key, CancellationToken cancellationToken) =>
        throw new NotSupportedException();
}
