using System.Text;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Ecom.Console;
using Ecom.Testing;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>A second console of the demo shop, for which one service is down.</summary>
internal static class ConsoleReplica
{
    public static Task<ServiceHost> StartConsoleAsync(this DemoShop shop, string without)
    {
        var instance = shop.Instance;
        var program = ServicePrograms.BuiltProgram(ServiceDefinition.All.Single(service => service.Name == "console"));
        var addresses = ServiceDefinition.All.ToDictionary(
            service => $"Services:{service.Key}",
            string? (service) => service.Name == without ? AbsentService.Address : $"{shop.GetAddress(service.Name)}");
        var settings = new Dictionary<string, string?>(addresses)
        {
            ["ConnectionStrings:Postgres"] =
                $"{new PostgresServer(instance, durable: true).ConnectionString};Database={EcomSystem.Database}",
            ["Keys:Path"] = ApiKeyFile.HashedPath(instance),
            ["Keys:Own"] = ApiKeyFile.Read(instance)["console"],
            ["Privacy:HashKey"] =
                Convert.ToBase64String(Encoding.UTF8.GetBytes(instance.Secret(ServiceEnvironment.PrivacyKey))),
            ["Storage:Path"] = Path.Combine(instance.Root, "storage", "console"),
            ["Telemetry:SampleRatio"] = "0",
            ["StaticWebAssets"] = Path.ChangeExtension(program, "staticwebassets.runtime.json"),
        };
        return ServiceHost.StartAsync(builder => builder.AddConsole(), app => app.MapConsole(), settings);
    }
}
