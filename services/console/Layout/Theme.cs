namespace Ecom.Console.Layout;

/// <summary>
/// The colour theme (light, dark or the system's), stored in a cookie so that pages are rendered in the right colours.
/// </summary>
internal static class Theme
{
    private const string Cookie = "ecom-theme";

    /// <summary>Returns the current theme: "light", "dark" or "auto".</summary>
    public static string From(HttpContext? context) =>
        context?.Request.Cookies[Cookie] is "light" or "dark" ? context.Request.Cookies[Cookie]! : "auto";

    /// <summary>Returns the theme that the toggle switches to.</summary>
    public static string After(string theme) => theme switch
    {
        "auto" => "light",
        "light" => "dark",
        _ => "auto",
    };

    public static void Remember(HttpContext context, string? theme) => context.Response.Cookies.Append(
        Cookie,
        theme is "light" or "dark" ? theme : "auto",
        new CookieOptions
        {
            HttpOnly = true,
            SameSite = SameSiteMode.Strict,
            MaxAge = TimeSpan.FromDays(365),
            IsEssential = true,
            Secure = context.Request.IsHttps,
        });
}
