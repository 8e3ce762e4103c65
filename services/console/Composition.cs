using Ecom.Console.Api;
using Ecom.Console.Assistants;
using Ecom.Console.Backups;
using Ecom.Console.Components;
using Ecom.Console.Demo;
using Ecom.Console.Health;
using Ecom.Console.Keys;
using Ecom.Console.Layout;
using Ecom.Console.Metrics;
using Ecom.Console.Notifications;
using Ecom.Console.Otlp;
using Ecom.Console.People;
using Ecom.Console.SampleShop;
using Ecom.Console.SecondFactor;
using Ecom.Console.Sessions;
using Ecom.Console.SignIn;
using Ecom.Console.Traces;
using Ecom.Hosting;
using Ecom.Hosting.Http;
using Ecom.Hosting.Settings;
using Ecom.Storage.Postgres;
using Ecom.Storage.Restores;
using Ecom.Storage.Retention;
using MudBlazor.Services;
using OpenTelemetry.Instrumentation.AspNetCore;

namespace Ecom.Console;

/// <summary>Registers the console's dependencies and endpoints.</summary>
internal static class Composition
{
    public static WebApplicationBuilder AddConsole(this WebApplicationBuilder builder)
    {
        builder.AddServiceDefaults("console");
        builder.AddPostgres(typeof(Composition).Assembly);
        builder.AddRetention<ConsoleOptions>(options =>
            new DataClass("traces", "Traces and logs")
            {
                Days = options.RetentionDays,
                Setting = "Console:RetentionDays",
            });
        builder.Services.AddSingleton<KeyStore>().AddSingleton<IRestoreStep, KeyStore>().AddHosted<KeyPublisher>();
        builder.Services.AddSingleton<IRestoreStep, AccessRestoreStep>().AddRestorePause();
        builder.Services.AddSingleton<BackupCheck>().AddHealthChecks().AddCheck<BackupCheck>("backup", tags: ["ready"]);

        builder.Services.AddOptions<ConsoleOptions>().BindSettings(ConsoleOptions.Section);
        builder.Services.AddSingleton<SpanStore>();
        builder.Services.AddSingleton<TraceReader>();
        builder.Services.AddHosted<TelemetryWriter>();
        builder.Services.AddHostedService<Pruning>().AddHostedService<TraceErasureJob>();

        // The first writer that accepts an error writes it.
        builder.Services.Insert(0, ServiceDescriptor.Singleton<IProblemDetailsWriter, OtlpErrors>());
        builder.Services.PostConfigure<AspNetCoreTraceInstrumentationOptions>(TraceApiOnly);

        builder.Services.AddHttpClient(nameof(ServiceProbe), http => http.Timeout = ServiceProbe.Timeout)
            .AddHttpMessageHandler(() => new UntracedReads());
        builder.Services.AddSingleton<ServiceProbe>();
        builder.Services.AddSingleton<HealthCache>().AddHybridCache();
        builder.Services.AddSingleton<MetricStore>();
        builder.Services.AddHosted<SamplingJob>();

        builder.AddNotifications();
        builder.Services.AddAssistants();
        builder.Services.AddSingleton<DemoStore>();
        builder.Services.AddSingleton<SampleShopStore>();
        builder.AddSessions();
        builder.AddPages();
        return builder;
    }

    public static WebApplication MapConsole(this WebApplication app)
    {
        app.UseSecurityHeaders();
        app.MapServiceDefaults();
        app.UseReaderLocale();
        app.UseNotFoundPage();
        app.UseAntiforgery();
        app.MapKeys();
        app.MapAssistants();
        app.MapOtlp();
        app.MapTraces();
        app.MapMetricHistory();
        app.MapSessions();
        app.MapSecondFactor();
        app.MapPeople();
        app.MapDemo();
        app.MapNotifications();
        app.MapSampleShop();
        app.MapStorefront();
        TokenIssuer.MapPublicKey(app);
        app.MapStaticAssets("Ecom.Console.staticwebassets.endpoints.json").AllowAnonymous();
        app.MapRazorComponents<App>().AddInteractiveServerRenderMode(
            server => server.ContentSecurityFrameAncestorsPolicy = null);
        return app;
    }

    private static void AddPages(this WebApplicationBuilder builder)
    {
        builder.Services.AddRazorComponents().AddInteractiveServerComponents().AddHubOptions(hub =>
        {
            hub.MaximumReceiveMessageSize = 512 * 1024;

            // A busy or paused tab sends no pings, and loses the clicks that it makes until it has reconnected.
            hub.ClientTimeoutInterval = TimeSpan.FromMinutes(2);
        });
        builder.Services.AddOptions<ProxyOptions>().Validate(
            proxy => !Uri.TryCreate(proxy.PublicUrl, UriKind.Absolute, out var url) || url.AbsolutePath == "/",
            "The console's public address cannot have a path. Give it a host of its own in Console:PublicUrl.");
        builder.Services.AddMudServices();
        builder.Services.AddHttpClient(nameof(ServiceApi), http => http.Timeout = TimeSpan.FromMinutes(1))
            .AddHttpMessageHandler(() => new UntracedReads())
            .UseSocketsHttpHandler((handler, _) => handler.ConnectTimeout = TimeSpan.FromSeconds(5));
        builder.Services.AddScoped<ServiceApi>();
        builder.Services.AddScoped<ProductNames>().AddScoped<CustomerContacts>();
        builder.Services.AddScoped<Downloads>();
        builder.Services.AddScoped<Toasts>();
        builder.Services.AddSingleton<Format>();

        // When run from build output, the assets are still in the project and packages. After publishing they are in
        // wwwroot.
        builder.WebHost.UseStaticWebAssets();
    }

    // Tracing exports would create an endless loop of telemetry, and page views would bury the shop's traces.
    private static void TraceApiOnly(AspNetCoreTraceInstrumentationOptions web)
    {
        web.Filter = context => context.Request.Path == StorefrontEndpoints.CheckoutPath
            || (context.Request.Path.StartsWithSegments("/v1") && !OtlpEndpoints.IsExport(context.Request));
        web.EnableRazorComponentsSupport = false;
        web.EnableAspNetCoreSignalRSupport = false;
    }
}
