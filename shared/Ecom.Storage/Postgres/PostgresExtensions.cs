using System.Diagnostics;
using System.Reflection;
using Dapper;
using Ecom.Hosting;
using Ecom.Hosting.Http;
using Ecom.Hosting.Jobs;
using Ecom.Hosting.Settings;
using Ecom.Shops.Privacy;
using Ecom.Storage.Audit;
using Ecom.Storage.Erasure;
using Ecom.Storage.Jobs;
using Ecom.Storage.Restores;
using Ecom.Storage.Settings;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Storage.Postgres;

/// <summary>Configures PostgreSQL for a service: one data source, its own schema and migrations at startup.</summary>
public static class PostgresExtensions
{
    /// <summary>
    /// Adds the data source for <c>ConnectionStrings:Postgres</c>, with at most 10 connections unless the string sets a
    /// limit. Runs the assembly's embedded <c>Migrations/*.sql</c> at startup under an advisory lock. Also adds the
    /// audit log, the copies of shared settings, and the inbox, outbox and leases with their pruning.
    /// </summary>
    /// <param name="builder">The service's builder.</param>
    /// <param name="migrations">Assembly with the migrations.</param>
    /// <param name="needsWrites">
    /// If true, a read-only server makes the service unready. If false, the service continues to serve reads.
    /// </param>
    /// <param name="hasFallback">
    /// Whether the service can respond without PostgreSQL and therefore stays ready during an outage.
    /// </param>
    /// <remarks>
    /// SQL needs no schema names, because the search path is the service's schema. Call this before AddMessaging so
    /// that migrations run first.
    /// </remarks>
    /// <exception cref="InvalidOperationException">When the connection string is not configured.</exception>
    public static WebApplicationBuilder AddPostgres(
        this WebApplicationBuilder builder, Assembly migrations, bool needsWrites = false, bool hasFallback = false)
    {
        DefaultTypeMap.MatchNamesWithUnderscores = true;
        var configured = builder.Configuration.GetConnectionString("Postgres")
            ?? throw new InvalidOperationException("ConnectionStrings:Postgres is not configured.");

        builder.Services.AddHostedService<PoolMetrics>();
        builder.Services.AddSingleton(services => CreateDataSource(configured, services));
        builder.Services.AddSingleton(services => ActivatorUtilities.CreateInstance<Migrator>(services, migrations));
        builder.Services.AddHostedService(services => services.GetRequiredService<Migrator>());
        builder.Services.AddHostedService<ConversionRunner>();
        builder.Services.AddSingleton<CursorGuard>().AddSingleton(services => new PostgresWatch(
            services.GetRequiredService<CursorGuard>(),
            services.GetRequiredService<NpgsqlDataSource>(),
            services.GetRequiredService<ServiceIdentity>(),
            services.GetRequiredService<Leases>(),
            services.GetRequiredService<JobWaker>()));
        builder.Services.AddHostedService(services => services.GetRequiredService<PostgresWatch>());
        builder.Services.AddSingleton(CursorFeed.FromColumn("merged_customers", "number"));
        builder.Services.AddHostedService<RestoreRecovery>();
        SharedSettings.AddFollowers(builder);
        builder.Services.AddOptions<PrivacyOptions>().BindSettings(PrivacyOptions.Section);
        builder.Services.AddSingleton(services => new PersonalData(
            Convert.FromBase64String(services.GetRequiredService<IOptions<PrivacyOptions>>().Value.HashKey)));
        builder.Services.AddSingleton<ErasedIds>();
        builder.Services.AddExceptionHandler<StorageExceptionHandler>();
        builder.Services.AddSingleton<AuditStore>();
        builder.Services.AddSingleton(new DefaultEndpoints(AuditEndpoints.Map));
        builder.Services.AddSingleton<Leases>().AddHostedService<Presence>();
        builder.Services.AddOptions<RetentionOptions>().BindSettings(RetentionOptions.Section);
        builder.Services.AddHosted<MessageRetention>();
        builder.Services.AddSingleton(
            services => new PostgresCheck(services.GetRequiredService<NpgsqlDataSource>(), needsWrites, hasFallback));
        builder.Services.AddHealthChecks().AddCheck<PostgresCheck>("postgres", tags: ["ready"]);
        return builder;
    }

    private static NpgsqlDataSource CreateDataSource(string configured, IServiceProvider services)
    {
        var identity = services.GetRequiredService<ServiceIdentity>();
        var connection = PostgresAddress.Parse(configured);
        connection.SearchPath = identity.Schema;
        if (!configured.Contains("Maximum Pool Size", StringComparison.OrdinalIgnoreCase))
        {
            connection.MaxPoolSize = 10;
        }

        if (!configured.Contains("Auto Prepare", StringComparison.OrdinalIgnoreCase))
        {
            // Parsing and planning took a tenth of the server's time.
            connection.MaxAutoPrepare = 80;
        }

        // Sessions hold no state: settings end with their transaction, and code that locks or listens cleans up after
        // itself. Resetting each session before reuse took a twentieth of the server's time.
        connection.NoResetOnClose = true;
        connection.ApplicationName ??= identity.Name;

        // The server ends a transaction in which it hears nothing for 40 seconds. Npgsql's keep-alive messages restart
        // that time, so it only runs out for a process that is frozen or lost.
        connection.KeepAlive = connection.KeepAlive is > 0 and < 10 ? connection.KeepAlive : 10;
        PostgresAddress.UseTcpKeepAlive(connection);

        // Without a name, every span would carry the connection string.
        var source = new NpgsqlDataSourceBuilder(connection.ConnectionString) { Name = identity.Name };
        services.GetRequiredService<CursorGuard>().AddTo(source);

        // A command without a parent span is a job polling for work. There are many per second and they belong to no
        // trace.
        source.ConfigureTracing(tracing => tracing
            .ConfigureCommandFilter(_ => Activity.Current is not null)
            .ConfigureBatchFilter(_ => Activity.Current is not null)
            .ConfigureCommandEnrichmentCallback((span, _) => SqlSpans.Rename(span))
            .ConfigureBatchEnrichmentCallback((span, _) => SqlSpans.Rename(span))
            .ConfigureCopyOperationEnrichmentCallback((span, _) => SqlSpans.Rename(span)));
        return source.Build();
    }
}
