namespace Ecom.Console.Layout;

/// <summary>Shows a page, rather than an error in JSON, to a browser that opens an unknown or former address.</summary>
internal static class UnknownPages
{
    private static readonly Dictionary<PathString, string> _moved = new()
    {
        ["/fraud/lookups"] = "/settings/lookups",
        ["/fraud/delivery"] = "/settings/alert-delivery",
        ["/fraud/holds"] = "/settings/legal-holds",
        ["/fraud/baselines"] = "/fraud/rules",
        ["/recommendations/mailings"] = "/audiences/mailings",
        ["/runs"] = "/models",
    };

    public static void UseNotFoundPage(this WebApplication app) => app.Use(static (context, next) =>
    {
        if (context.GetEndpoint() is not null || context.Request.Path.StartsWithSegments("/v1")
            || !context.Request.Headers.Accept.ToString().Contains("text/html", StringComparison.Ordinal))
        {
            return next(context);
        }

        context.Response.Redirect(
            FindNewPath(context.Request.Path) is { } path ? path + context.Request.QueryString : "/not-found");
        return Task.CompletedTask;
    });

    private static string? FindNewPath(PathString former) =>
        _moved.GetValueOrDefault(former) ?? (former.StartsWithSegments("/runs") ? $"/models{former}" : null);
}
