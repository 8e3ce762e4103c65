using Ecom.Contracts.Customers;
using Ecom.Contracts.Orders;
using Ecom.Contracts.Payments;
using Ecom.Ingestion.Cleaning;
using Ecom.Ingestion.Endpoints;
using Ecom.Ingestion.Envelopes;
using Ecom.Ingestion.Formats;
using Ecom.Ingestion.Jobs;
using Ecom.Ingestion.Storage;
using Ecom.Ingestion.Vocabulary;
using Ecom.ServiceDefaults;
using Ecom.ServiceDefaults.Messaging;
using Ecom.ServiceDefaults.Privacy;
using Ecom.ServiceDefaults.Storage;
using Microsoft.Extensions.Options;

namespace Ecom.Ingestion;

/// <summary>Composes the service. Tests host it through the same two methods.</summary>
internal static class Composition
{
    private const int ConnectionBytes = 64 * 1024;

    public static void AddIngestion(this WebApplicationBuilder builder)
    {
        builder.AddServiceDefaults("ingestion");
        builder.AddPostgres(typeof(Composition).Assembly, needsWrites: true);
        builder.AddMessaging(typeof(Composition).Assembly);
        builder.Services.Configure<MessagingOptions>(
            options => options.Bundled = [typeof(OrderPlaced), typeof(PaymentAttempted), typeof(CustomerIdentified)]);
        builder.Services.AddOptions<IngestionOptions>()
            .BindConfiguration(IngestionOptions.Section).ValidateDataAnnotations()
            .Validate(
                options => options.KeepsLogLongest,
                "KeepLogDays must be 0 or at least KeepKeysDays and KeepRejectionsDays.")
            .Validate(
                options => options.KeepsFitTraits,
                "Traits may name up to 50 traits of 1 to 50 letters, digits and underscores, no digit first, "
                + "but none that is personal or always read, such as email, birthday or city.")
            .ValidateOnStart();

        var services = builder.Services;
        services.AddReaders();
        services.AddHostedService<LogContinuation>();
        services.AddHosted<CurrencyCheck>().AddHealthChecks().AddCheck<CurrencyCheck>("currency", tags: ["ready"]);
        services.AddSingleton<EventPartitions>();
        services.AddSingleton<Counters>();
        services.AddSingleton<RejectionStore>();
        services.AddSingleton<LogReader>();
        services.AddSingleton<RecentEvents>();
        services.AddSingleton<CustomerData>();
        services.AddSingleton<ConsentStore>();
        services.AddSingleton<SharedBrowsers>();
        services.AddHostedService<SharedBrowserJob>();
        services.AddSingleton<GroupTransaction>();
        services.AddHosted<EventWriter>();
        services.AddHostedService<PartitionJob>();
        services.AddHostedService<ConsentRepairJob>();
        services.AddSingleton<LogRetention>();
        services.AddHosted<RetentionJob>();
        builder.AddDoor();
    }

    public static void MapIngestion(this WebApplication app)
    {
        app.MapServiceDefaults(KeyInBody.Use);
        app.MapEvents();
        app.MapSettings();
        app.MapLog();
        app.MapRejections();
        app.MapOperations();
        app.MapShop();
        app.MapPrivacy();
    }

    private static MoneyConverter MoneyOfShop(IServiceProvider provider)
    {
        var shop = provider.GetRequiredService<Shop>();
        var money = new MoneyConverter(shop.BaseCurrency, RatesOf(shop.Description));
        shop.Changing += next => money.Change(next.BaseCurrency, RatesOf(next));
        return money;

        IReadOnlyList<CurrencyRate> RatesOf(ShopOptions described) =>
            OptionsOf(provider).Rates is { Count: > 0 } own ? own : described.Rates;
    }

    // Registers the readers that turn event JSON into messages.
    private static void AddReaders(this IServiceCollection services)
    {
        services.AddSingleton(MoneyOfShop);
        services.AddSingleton(provider => new EventVocabulary(
            provider.GetRequiredService<MoneyConverter>(),
            provider.GetRequiredService<PersonalData>(),
            OptionsOf(provider).MaxOrderLines,
            OptionsOf(provider).Traits));
        services.AddSingleton(provider => new EventReader(
            provider.GetRequiredService<EventVocabulary>(),
            provider.GetRequiredService<PersonalData>(),
            OptionsOf(provider).MaxEventBytes,
            OptionsOf(provider).MaxDepth));
        services.AddSingleton(provider => new ProductReader(
            provider.GetRequiredService<MoneyConverter>(),
            provider.GetRequiredService<PersonalData>(),
            OptionsOf(provider).MaxEventBytes,
            OptionsOf(provider).MaxDepth));
    }

    // Registers the HTTP intake, which reads request bodies and turns results into responses.
    private static void AddDoor(this WebApplicationBuilder builder)
    {
        var services = builder.Services;
        services.AddSingleton<Admission>();
        services.AddRequestDecompression();
        services.AddSingleton<RequestBodies>();
        services.AddSingleton<Intake>();
        services.AddSingleton<CloudEvents>();
        services.PostConfigure<ProblemDetailsOptions>(problems =>
            problems.CustomizeProblemDetails += EventDoor.Explain);
        builder.WebHost.ConfigureKestrel(kestrel =>
        {
            // This limits the memory of a connection whose request is not admitted or not being read.
            kestrel.Limits.MaxRequestBufferSize = ConnectionBytes;
            kestrel.Limits.MaxConcurrentConnections = OptionsOf(kestrel.ApplicationServices).MaxConnections;
        });
    }

    private static IngestionOptions OptionsOf(IServiceProvider provider) =>
        provider.GetRequiredService<IOptions<IngestionOptions>>().Value;
}
