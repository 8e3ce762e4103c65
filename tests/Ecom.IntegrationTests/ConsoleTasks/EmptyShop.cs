using Ecom.IntegrationTests.Infrastructure;
using Xunit;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>A system that has just been installed and holds no data.</summary>
public sealed class EmptyShop() : TestShop(NewId("empty"), keptFolder: null)
{
    internal HostedSystem Services => field ??= new HostedSystem(Instance);

    protected override Task StartAsync() => Services.StartAsync(Settings);

    protected override Task RemoveAsync() => Services.DisposeAsync().AsTask();
}

/// <summary>Shares one such system between classes that don't read each other's data.</summary>
[CollectionDefinition(nameof(EmptyShop))]
public sealed class SharedEmptyShop : ICollectionFixture<EmptyShop>;
