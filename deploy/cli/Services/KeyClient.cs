using System.Text.Json.Nodes;
using Ecom.Cli.Demo;
using Ecom.Cli.Setup;

namespace Ecom.Cli.Services;

/// <summary>Manages the API keys of a running system through its console. Keys are given by name or id.</summary>
internal sealed class KeyClient(Installation installation)
{
    private const int PageSize = 500;

    private static readonly string[] _rights = ["scopes", "origins", "requestsPerSecond", "visitorRequestsPerSecond"];

    public async Task<List<JsonNode>> ListAsync(CancellationToken cancellation)
    {
        var keys = new List<JsonNode>();
        for (var offset = 0; keys.Count == offset; offset += PageSize)
        {
            var page = await SendAsync(HttpMethod.Get, $"?limit={PageSize}&cursor={offset}", null, cancellation);
            keys.AddRange(page.AsArray()!);
        }

        return keys;
    }

    /// <returns>The new secret.</returns>
    public async Task<string> CreateAsync(object key, CancellationToken cancellation) =>
        (string)(await SendAsync(HttpMethod.Post, "", key, cancellation))["secret"]!;

    /// <returns>The new secret. That of a generated key also replaces the old one in the instance's secrets.</returns>
    public async Task<string> RotateAsync(
        string key, int overlapHours, DateTimeOffset? expiresAt, CancellationToken cancellation)
    {
        var id = (string)(await FindAsync(key, cancellation))["id"]!;
        var created = await SendAsync(HttpMethod.Post, $"/{id}/rotate", new { overlapHours, expiresAt }, cancellation);
        var secret = (string)created["secret"]!;
        if (installation.Local is { } instance)
        {
            ApiKeyFile.ReplaceSecret(instance, id, secret);
        }
        else
        {
            ReplaceRemoteSecret(id, secret);
        }

        return secret;
    }

    public async Task ExpireAsync(string key, DateTimeOffset? expiresAt, CancellationToken cancellation)
    {
        var found = await FindAsync(key, cancellation);
        var rights = _rights.ToDictionary(name => name, name => found[name]);
        rights[nameof(expiresAt)] = expiresAt;
        await SendAsync(HttpMethod.Put, $"/{found["id"]}", rights, cancellation);
    }

    public async Task RevokeAsync(string key, CancellationToken cancellation) =>
        await SendAsync(HttpMethod.Post, $"/{(await FindAsync(key, cancellation))["id"]}/revoke", null, cancellation);

    // The new secret cannot be read again, so no failure here may keep it from being printed.
    private void ReplaceRemoteSecret(string id, string secret)
    {
        try
        {
            if (Installation.GetVariable("ECOM_SECRETS") is { } path && new SecretsFolder(path) is var folder
                && folder.ReadClearKeys() is var keys && keys.Values.Any(IsOld))
            {
                folder.Replace(clearKeys: keys.ToDictionary(
                    key => key.Key, key => IsOld(key.Value) ? secret : key.Value));
            }

            if (IsOld(installation.GetKey()))
            {
                Console.Error.WriteLine("The command uses this key itself. Set ECOM_KEY to the new secret.");
            }
        }
        catch (SetupException failure)
        {
            Console.Error.WriteLine(
                $"{failure.Message} Put the new secret into {SecretsFolder.ClearKeysName} of the secrets folder, "
                + "and run the command \"secrets\".");
        }

        bool IsOld(string key) => GeneratedKeys.Hash(key).StartsWith(id, StringComparison.Ordinal);
    }

    private async Task<JsonNode> FindAsync(string given, CancellationToken cancellation) =>
        (await ListAsync(cancellation)).FindAll(key => (string?)key["id"] == given
            || ((string?)key["name"] == given && (string?)key["status"] == "active")) switch
        {
            [var key] => key,
            [] => throw new SetupException($"No active key has the name or id {given}. ./ecom keys lists them."),
            var several => throw new SetupException(
                $"Several keys are named {given}. Give one of their ids: "
                + $"{string.Join(", ", several.Select(key => key["id"]))}."),
        };

    private async Task<JsonNode> SendAsync(HttpMethod method, string path, object? body, CancellationToken cancellation)
    {
        using var system = new SystemClient(installation);
        path = $"/v1/keys{path}";
        return method == HttpMethod.Get
            ? await system.GetAsync<JsonNode>("console", path, cancellation)
            : (await system.ChangeAsync(method, "console", path, body, cancellation))!;
    }
}
