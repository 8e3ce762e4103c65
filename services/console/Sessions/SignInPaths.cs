namespace Ecom.Console.Sessions;

/// <summary>Builds the addresses to which a sign-in redirects.</summary>
internal static class SignInPaths
{
    /// <summary>Returns the address of the sign-in page, which has a message for each reason.</summary>
    public static string GetLogin(string? reason, string? returnUrl, string? email = null)
    {
        var query = new QueryString();
        query = reason is null ? query : query.Add("reason", reason);
        query = email is null ? query : query.Add("email", email);
        query = GetLocal(returnUrl) is "/" ? query : query.Add("returnUrl", GetLocal(returnUrl));
        return $"/login{query}";
    }

    /// <summary>Allows only addresses within the console: not "//host", "/\host" or a URL with a scheme.</summary>
    public static string GetLocal(string? returnUrl) =>
        returnUrl is ['/', not ('/' or '\\'), ..] && returnUrl.All(letter => letter is >= ' ' and <= '~')
            ? returnUrl
            : "/";
}
