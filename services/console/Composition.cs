using Ecom.Console.Api;
using Ecom.Console.Components;
using Ecom.Console.Health;
using Ecom.Console.Layout;
using Ecom.Console.Live;
using Ecom.Console.Metrics;
using Ecom.Console.Otlp;
using Ecom.Console.Products;
using Ecom.Console.Sessions;
using Ecom.Console.Traces;
using Ecom.Hosting;
using Ecom.Hosting.Keys;
using Ecom.Storage.Postgres;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.Extensions.Options;
using MudBlazor.Services;
using OpenTelemetry.Instrumentation.AspNetCore;

namespace Ecom.Console;

/// <summary>Registers the console's dependencies and endpoints.</summary>
internal static class Composition
{
    private const string KeyOrSession = "KeyOrSession";

    public static WebApplicationBuilder AddConsole(this WebApplicationBuilder builder)
    {
        builder.AddServiceDefaults("console");
        builder.AddPostgres(typeof(Composition).Assembly);

        builder.Services.AddOptions<ConsoleOptions>()
            .BindConfiguration(ConsoleOptions.Section).ValidateDataAnnotations().ValidateOnStart();
        builder.Services.AddSingleton<SpanStore>();
        builder.Services.AddSingleton<TraceReader>();
        builder.Services.AddHosted<TelemetryWriter>();
        builder.Services.AddHostedService<Pruning>();
        builder.Services.PostConfigure<AspNetCoreTraceInstrumentationOptions>(TraceApiOnly);

        builder.Services.AddHttpClient(nameof(ServiceProbe), http => http.Timeout = ServiceProbe.Timeout)
            .AddHttpMessageHandler(() => new UntracedReads());
        builder.Services.AddSingleton<ServiceProbe>();
        builder.Services.AddSingleton<HealthCache>();
        builder.Services.AddSingleton<MetricStore>();
        builder.Services.AddHosted<SamplingJob>();
        builder.Services.AddHttpClient<ServiceSource>(http => http.Timeout = TimeSpan.FromSeconds(5));

        builder.AddSessions();
        builder.AddPages();
        return builder;
    }

    public static WebApplication MapConsole(this WebApplication app)
    {
        app.UseSecurityHeaders();
        app.MapServiceDefaults();
        app.UseAntiforgery();
        app.MapOtlp();
        app.MapTraces();
        app.MapMetricHistory();
        app.MapSessions();
        TokenIssuer.MapPublicKey(app);
        app.MapStaticAssets("Ecom.Console.staticwebassets.endpoints.json").AllowAnonymous();
        app.MapRazorComponents<App>().AddInteractiveServerRenderMode(
            server => server.ContentSecurityFrameAncestorsPolicy = null);
        return app;
    }

    private static void AddPages(this WebApplicationBuilder builder)
    {
        builder.Services.AddRazorComponents().AddInteractiveServerComponents()
            .AddHubOptions(hub => hub.MaximumReceiveMessageSize = 512 * 1024);
        builder.Services.AddMudServices();
        builder.Services.AddHttpClient(nameof(ServiceApi), http => http.Timeout = TimeSpan.FromMinutes(1))
            .AddHttpMessageHandler(() => new UntracedReads())
            .ConfigurePrimaryHttpMessageHandler(
                () => new SocketsHttpHandler { ConnectTimeout = TimeSpan.FromSeconds(5), UseCookies = false });
        builder.Services.AddScoped<ServiceApi>();
        builder.Services.AddScoped<ProductNames>();
        builder.Services.AddScoped<Downloads>();
        builder.Services.AddScoped<Toasts>();
        builder.Services.AddSingleton<Format>();

        // When run from build output, the assets are still in the project and packages. After publishing they are in
        // wwwroot.
        builder.WebHost.UseStaticWebAssets();
    }

    private static void AddSessions(this WebApplicationBuilder builder)
    {
        builder.Services.AddAuthentication()
            .AddPolicyScheme(KeyOrSession, null, scheme => scheme.ForwardDefaultSelector = SelectScheme)
            .AddCookie(Session.Scheme, cookie =>
            {
                cookie.Cookie.Name = "ecom-console";
                cookie.Cookie.HttpOnly = true;
                cookie.Cookie.SameSite = SameSiteMode.Strict;
                cookie.Cookie.SecurePolicy = CookieSecurePolicy.SameAsRequest;
                cookie.LoginPath = "/login";
                cookie.AccessDeniedPath = "/no-access";
                cookie.ReturnUrlParameter = "returnUrl";
                cookie.Events.OnValidatePrincipal = Session.ValidateAsync;
            });
        builder.Services.AddOptions<CookieAuthenticationOptions>(Session.Scheme)
            .Configure<IOptions<ConsoleOptions>>((cookie, console) =>
            {
                cookie.ExpireTimeSpan = console.Value.SessionLength;
                cookie.SlidingExpiration = true;
            });
        builder.Services.PostConfigure<AuthenticationOptions>(schemes => schemes.DefaultScheme = KeyOrSession);
        builder.Services.AddAuthorization(Access.AddPolicies);
        builder.Services.AddAntiforgery(antiforgery =>
        {
            antiforgery.Cookie.Name = "ecom-form";
            antiforgery.Cookie.SameSite = SameSiteMode.Strict;
        });
        builder.Services.AddCascadingAuthenticationState();
        builder.Services.AddScoped<CurrentUser>();
        builder.Services.AddSingleton<SigningKeyStore>();
        builder.Services.AddSingleton<TokenIssuer>();
        builder.Services.AddSingleton<LoginLimit>();

        var protection = builder.Services.AddDataProtection().SetApplicationName("ecom-console");
        if (builder.Configuration["Storage:Path"] is { Length: > 0 } path)
        {
            // Sessions survive a restart, and are shared by replicas that share the directory.
            protection.PersistKeysToFileSystem(new DirectoryInfo(Path.Combine(path, "session-keys")));
        }
    }

    // The API accepts only keys and tokens, so a browser's cookie can never be used against it. Pages accept only sessions.
    private static string SelectScheme(HttpContext context) =>
        context.Request.Path.StartsWithSegments("/v1") ? ApiKeys.Scheme : Session.Scheme;

    // Tracing exports would create an endless loop of telemetry, and page views would bury the shop's traces.
    private static void TraceApiOnly(AspNetCoreTraceInstrumentationOptions web)
    {
        web.Filter = context =>
            context.Request.Path.StartsWithSegments("/v1") && !OtlpEndpoints.IsExport(context.Request);
        web.EnableRazorComponentsSupport = false;
        web.EnableAspNetCoreSignalRSupport = false;
    }
}
