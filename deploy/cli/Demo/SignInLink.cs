using Ecom.Cli.Services;

namespace Ecom.Cli.Demo;

/// <summary>Creates links that sign in to the console once, as an administrator.</summary>
internal static class SignInLink
{
    public static async Task<Uri> CreateAsync(SystemClient client, CancellationToken cancellation)
    {
        var link = await client.PostAsync("console", "/v1/sign-in-links", null, cancellation);
        if ((string?)link!["url"] is { } url)
        {
            return new Uri(url);
        }

        // In a container, the command reaches the console at an address that the user's browser does not know.
        const string Variable = "ECOM_SIGN_IN_URL";
        var path = (string)link["path"]!;
        return Installation.GetVariable(Variable) is { } console
            ? new Uri(Installation.ParseUrl(Variable, console), path)
            : client.Address("console", path);
    }
}
