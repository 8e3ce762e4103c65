namespace Ecom.Cli.Demo;

/// <summary>Creates links that sign in to the console once, as an administrator.</summary>
internal static class SignInLink
{
    public static async Task<Uri> CreateAsync(SystemClient client, CancellationToken cancellation)
    {
        var link = await client.PostAsync("console", "/v1/sign-in-links", null, cancellation);
        return (string?)link!["url"] is { } url ? new Uri(url) : client.Address("console", (string)link["path"]!);
    }
}
