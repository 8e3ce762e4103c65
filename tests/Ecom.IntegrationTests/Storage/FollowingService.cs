using System.Net;
using Ecom.Hosting;
using Ecom.Hosting.Keys;
using Ecom.Shops;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.DependencyInjection;

namespace Ecom.IntegrationTests.Storage;

/// <summary>The smallest service that follows the console's keys and ingestion's shop settings.</summary>
internal static class FollowingService
{
    public const string Name = "follower";

    public static Task<ServiceHost> StartAsync(TestDatabase database, params (string Key, string? Value)[] settings) =>
        ServiceHost.StartAsync(
            builder => builder.AddServiceDefaults(Name).AddPostgres(typeof(ServiceHost).Assembly),
            app =>
            {
                var events = app.Services.GetRequiredService<Shop>().Description.Events;
                app.MapServiceDefaults().MapGet("/v1/initial-events", () => string.Join(',', events))
                    .RequireScope(Scopes.View);
            },
            settings
                .Append((Key: "ConnectionStrings:Postgres", Value: database.ConnectionString))
                .Append((Key: "Keys:Own", Value: ServiceHost.GetKey(Scopes.Service)))
                .DistinctBy(setting => setting.Key)
                .ToDictionary());

    public static async Task<HttpStatusCode> TryKeyAsync(ServiceHost service, string key)
    {
        using var client = service.CreateClient();
        client.DefaultRequestHeaders.Add("X-Api-Key", key);
        using var response = await client.GetAsync("/v1/initial-events");
        return response.StatusCode;
    }
}
