using Ecom.Shops.Tables;
using Microsoft.AspNetCore.Builder;

namespace Ecom.Hosting.Http;

/// <summary>Sets <see cref="Locale.Current"/> for a request.</summary>
/// <remarks>Accept-Language is not used, because clients send it unasked and browsers omit it for sockets.</remarks>
public static class ReaderLocale
{
    public const string Header = "X-Locale";

    // The console's script sets it.
    private const string Cookie = "ecom-locale";

    public static void UseReaderLocale(this WebApplication app) => app.Use(static async (context, next) =>
    {
        if ((context.Request.Headers[Header].FirstOrDefault() ?? context.Request.Cookies[Cookie]) is { } tag)
        {
            Locale.Current = Locale.Find(tag);
        }

        await next(context);
    });
}
