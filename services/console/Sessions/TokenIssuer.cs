using System.Security.Claims;
using Ecom.Hosting.Keys;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;

namespace Ecom.Console.Sessions;

/// <summary>Signs the tokens that tell a service who is acting, and publishes the key that verifies them.</summary>
public sealed class TokenIssuer(SigningKeyStore keys, TimeProvider clock)
{
    private const string KeysPath = "/.well-known/jwks.json";

    private static readonly TimeSpan _lifetime = TimeSpan.FromMinutes(2);
    private static readonly JsonWebTokenHandler _handler = new() { SetDefaultTimesOnTokenCreation = false };

    public static void MapPublicKey(IEndpointRouteBuilder app)
    {
        var documents = app.MapGroup("").AllowAnonymous().ExcludeFromDescription();
        documents.MapGet(ConsoleTokens.DiscoveryPath, (HttpRequest request) => new Dictionary<string, string>
        {
            ["issuer"] = ConsoleTokens.Issuer,
            ["jwks_uri"] = $"{request.Scheme}://{request.Host}{KeysPath}",
        });
        documents.MapGet(KeysPath, async (SigningKeyStore keys, CancellationToken cancellation) =>
        {
            var key = JsonWebKeyConverter.ConvertFromECDsaSecurityKey(await keys.GetAsync(cancellation));

            // The converted key also has the private part.
            return new { Keys = new[] { new { key.Kid, key.Kty, key.Crv, key.X, key.Y, Use = "sig" } } };
        });
    }

    /// <summary>Creates a token with the user's name and scopes that only one service accepts.</summary>
    public async Task<string> CreateAsync(ClaimsPrincipal user, string service, CancellationToken cancellation) =>
        _handler.CreateToken(new SecurityTokenDescriptor
        {
            Issuer = ConsoleTokens.Issuer,
            Audience = service,
            Expires = (clock.GetUtcNow() + _lifetime).UtcDateTime,
            Subject = new ClaimsIdentity(user.Claims
                .Where(claim => claim.Type is Scopes.ClaimType or ConsoleTokens.PersonClaim)
                .Append(new Claim(ConsoleTokens.NameClaim, user.Identity!.Name!))),
            SigningCredentials = new SigningCredentials(
                await keys.GetAsync(cancellation), SecurityAlgorithms.EcdsaSha256),
        });
}
