using System.Text.Json.Nodes;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;

namespace Ecom.Cli.Import;

/// <summary>The URL and API key of the ingestion service.</summary>
internal sealed record IngestionTarget(Uri Address, string Key)
{
    /// <summary>The installation; null if only the address of ingestion is known.</summary>
    public Installation? Installation { get; private init; }

    /// <summary>The folder for unfinished imports, rejected rows and the shop that was loaded last.</summary>
    public string GetStateFolder() => Installation?.ImportFolder ?? GetDefaultFolder();

    /// <summary>The folder for imports that belong to no known installation.</summary>
    public static string GetDefaultFolder() => Repository.Exists
        ? Path.Combine(Repository.MainInstance, "imports")
        : Installation.CreateImportFolder("other", Installation.GetVariable("ECOM_HOME"));

    /// <summary>Returns the given target, or else the ingestion service of an installation.</summary>
    /// <param name="url">The URL of ingestion; null to use the installation.</param>
    /// <param name="key">The API key; null to use the key of <paramref name="client"/>.</param>
    /// <param name="client">The client whose generated key is used.</param>
    /// <param name="installation">Null for the one that the variables select.</param>
    /// <exception cref="SetupException">The URL is invalid, or no installation or key is known.</exception>
    public static IngestionTarget Resolve(string? url, string? key, string client, Installation? installation = null)
    {
        if (url is not null)
        {
            // ECOM_KEY belongs to ECOM_URL, and must not be sent to another address.
            var address = Installation.ParseUrl("--url", url);
            key ??= Repository.Exists
                ? ApiKeyFile.Read(new InstanceDirectory(Repository.MainInstance)).GetValueOrDefault(client)
                : null;
            return new(address, key ?? throw new SetupException($"No key of {client} is known here. Pass --key."));
        }

        installation ??= Installation.Resolve();
        return installation.Local?.Assigned.ContainsKey("ingestion") == false
            ? throw new SetupException(Installation.NotStarted)
            : new(installation.GetAddress("ingestion"), key ?? installation.GetKey(client))
            {
                Installation = installation,
            };
    }

    /// <exception cref="SetupException">Ingestion rejects the request or does not respond.</exception>
    public Task<JsonNode> GetAsync(string path, TimeSpan timeout, CancellationToken cancellation) =>
        SendAsync(HttpMethod.Get, path, null, timeout, cancellation);

    /// <exception cref="SetupException">Ingestion rejects the request or does not respond.</exception>
    public Task<JsonNode> PostAsync(string path, object body, CancellationToken cancellation) =>
        SendAsync(HttpMethod.Post, path, JsonContent.Create(body), TimeSpan.FromMinutes(2), cancellation);

    /// <summary>Sends a GET request. Returns null if it fails.</summary>
    public async Task<JsonNode?> TryGetAsync(string path, TimeSpan timeout, CancellationToken cancellation)
    {
        try
        {
            return await GetAsync(path, timeout, cancellation);
        }
        catch (SetupException)
        {
            return null;
        }
    }

    private async Task<JsonNode> SendAsync(
        HttpMethod method, string path, HttpContent? body, TimeSpan timeout, CancellationToken cancellation)
    {
        using var http = new HttpClient(new SocketsHttpHandler { AllowAutoRedirect = Installation is null });
        http.Timeout = timeout;
        http.DefaultRequestHeaders.Add("X-Api-Key", Key);
        using var request = new HttpRequestMessage(method, new Uri(Address, path)) { Content = body };
        using var response = await ServiceRequests.SendAsync(http, request, Installation, cancellation);
        return await ServiceRequests.ReadAsync<JsonNode>(response, Installation, cancellation);
    }
}
