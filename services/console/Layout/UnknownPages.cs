namespace Ecom.Console.Layout;

/// <summary>Shows a page, rather than an error in JSON, to a browser that opens an unknown address.</summary>
internal static class UnknownPages
{
    public static void UseNotFoundPage(this WebApplication app) => app.Use(static (context, next) =>
    {
        if (context.GetEndpoint() is not null || context.Request.Path.StartsWithSegments("/v1")
            || !context.Request.Headers.Accept.ToString().Contains("text/html", StringComparison.Ordinal))
        {
            return next(context);
        }

        context.Response.Redirect("/not-found");
        return Task.CompletedTask;
    });
}
