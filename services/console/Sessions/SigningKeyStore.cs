using System.Security.Cryptography;
using Ecom.Storage.Postgres;
using Microsoft.IdentityModel.Tokens;
using Npgsql;

namespace Ecom.Console.Sessions;

/// <summary>Holds the key that signs the console's tokens. The first replica that needs it creates it.</summary>
public sealed class SigningKeyStore(NpgsqlDataSource database) : IHostedService
{
    private ECDsaSecurityKey? _key;

    public async Task<ECDsaSecurityKey> GetAsync(CancellationToken cancellation) =>
        _key ??= await LoadAsync(cancellation);

    /// <summary>Loads the key at startup, so that tokens can be signed while PostgreSQL is unavailable.</summary>
    public Task StartAsync(CancellationToken cancellationToken) => GetAsync(cancellationToken);

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    private async Task<ECDsaSecurityKey> LoadAsync(CancellationToken cancellation)
    {
        var algorithm = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var stored = await database.ExecuteScalarAsync<byte[]>("select pkcs8 from signing_key", null, cancellation);
        stored ??= await database.QuerySingleAsync<byte[]>(
            """
            insert into signing_key (pkcs8) values (@created)
            on conflict (id) do update set pkcs8 = signing_key.pkcs8
            returning pkcs8
            """,
            new { created = algorithm.ExportPkcs8PrivateKey() },
            cancellation);
        algorithm.ImportPkcs8PrivateKey(stored, out _);
        var key = new ECDsaSecurityKey(algorithm);
        key.KeyId = Base64UrlEncoder.Encode(key.ComputeJwkThumbprint());
        return key;
    }
}
