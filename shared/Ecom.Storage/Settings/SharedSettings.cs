using System.Text.Json;
using Ecom.Hosting;
using Ecom.Hosting.Keys;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;
using Npgsql;

namespace Ecom.Storage.Settings;

/// <summary>A JSON document that one service owns and other services need.</summary>
/// <param name="Name">Names the document's row and route.</param>
/// <param name="Owner">The service that publishes it.</param>
/// <param name="Description">Names it in log messages.</param>
/// <param name="Apply">Puts a version of it into effect in this process.</param>
public sealed record SharedSettings(
    string Name, string Owner, string Description, Action<IServiceProvider, string> Apply)
{
    /// <summary>The stored API keys.</summary>
    public static SharedSettings Keys { get; } = new("keys", "console", "the API keys", (services, json) => services
        .GetRequiredService<ApiKeys>()
        .SetStored(JsonSerializer.Deserialize<StoredKey[]>(json, JsonSerializerOptions.Web)!));

    /// <summary>The shop's settings.</summary>
    public static SharedSettings Shop { get; } = new(
        "shop",
        "ingestion",
        "the shop's settings",
        (services, json) => services.GetRequiredService<StoredShop>().Apply(json));

    /// <summary>The versions of the look-up files by name. A service that uses them sets its own action.</summary>
    public static SharedSettings Lookups { get; } =
        new("lookups", "ingestion", "the versions of the look-up files", (_, _) => { });

    internal string Path => $"/v1/shared-settings/{Name}";

    /// <summary>Returns whether this process has yet to receive the document from its owner.</summary>
    public bool IsPending(IServiceProvider services) =>
        services.GetServices<IHostedService>().OfType<SettingsFollower>().Any(follower => follower.Pending == this);

    /// <summary>Makes a service follow this document. Returns false if it lacks the owner's address.</summary>
    public bool AddFollower(WebApplicationBuilder builder)
    {
        if (builder.Configuration[$"Services:{Owner}"] is not { } address)
        {
            return false;
        }

        builder.Services.AddSingleton<IHostedService>(
            services => ActivatorUtilities.CreateInstance<SettingsFollower>(services, this, address));
        return true;
    }

    /// <summary>Makes a service follow each document whose owner's address it has.</summary>
    internal static void AddFollowers(WebApplicationBuilder builder)
    {
        var service = builder.Services
            .Select(one => one.ImplementationInstance).OfType<ServiceIdentity>().FirstOrDefault()?.Name;
        Follow(Keys);
        if (Follow(Shop) || service == Shop.Owner)
        {
            // Features are defined from the shop's events while the service is constructed, before anything starts.
            builder.Services.Replace(ServiceDescriptor.Singleton(services => new StoredShop(
                services, SettingsStore.TryRead(services.GetRequiredService<NpgsqlDataSource>(), Shop.Name))));
        }

        bool Follow(SharedSettings settings) => service != settings.Owner && settings.AddFollower(builder);
    }
}
