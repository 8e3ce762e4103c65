using Ecom.Cli.Demo;
using Ecom.Cli.Services;
using Ecom.Cli.Simulator;
using Xunit;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>The tests that share one demo shop. Each runs in its <see cref="Lane"/>, in any order.</summary>
[CollectionDefinition(nameof(DemoShop))]
public sealed class DemoShopTests : ICollectionFixture<DemoShop>;

/// <summary>A system with a small demo shop.</summary>
/// <remarks>
/// ECOM_TEST_SHOP names a folder in which the shop keeps running between test runs. ECOM_TEST_CONSOLE, ECOM_TEST_FRAUD
/// and so on name other replicas of that shop's services to test.
/// </remarks>
public sealed class DemoShop() : TestShop("console", Environment.GetEnvironmentVariable("ECOM_TEST_SHOP"))
{
    public override Uri GetAddress(string service) =>
        Environment.GetEnvironmentVariable($"ECOM_TEST_{service.Replace('-', '_').ToUpperInvariant()}") is { } other
            ? new Uri(other)
            : base.GetAddress(service);

    protected override Task StartAsync()
    {
        var variables = new Dictionary<string, string>(Settings)
        {
            // Unlike other started programs, these run long enough to gain from the usual optimisation.
            [StartedPrograms.OptimisationDelay] = "64",

            // The tests' bare payments and made-up products look like broken tracking.
            ["Training__EnforceDataChecks"] = "false",
        };
        var options = new DemoOptions
        {
            Instance = Instance,
            Up = new UpOptions { Built = true, OwnServers = true, Variables = variables },
            Shop = new ShopOptions { Customers = 300 },

            // Without a fraud model, rules alone decide on the tests' payments.
            Models = [new("popularity"), new("item-knn"), new("segments"), new("purchases", MustSucceed: false)],
        };
        return new DemoRun(options, TimeProvider.System).RunAsync(default);
    }
}
