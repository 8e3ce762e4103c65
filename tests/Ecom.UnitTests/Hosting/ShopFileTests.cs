using Ecom.Hosting;
using Ecom.Shops;
using Ecom.Testing;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;

namespace Ecom.UnitTests.Hosting;

[Trait("Category", "Slow")]
public sealed class ShopFileTests : IDisposable
{
    private readonly string _path = Path.GetTempFileName();

    public void Dispose() => File.Delete(_path);

    [Fact]
    public async Task A_broken_file_is_still_reported_after_the_next_poll()
    {
        await File.WriteAllTextAsync(_path, "{ broken");
        var configuration = new ConfigurationBuilder().AddInMemoryCollection([new("Shop:Path", _path)]).Build();
        await using var services = new ServiceCollection()
            .AddLogging()
            .AddSingleton(new Shop(Options.Create(new ShopOptions())))
            .AddSingleton(provider => new StoredShop(provider))
            .AddOptions<ShopOptions>()
            .Configure<StoredShop>((options, stored) => ShopFile.Bind(options, configuration, stored))
            .Services.BuildServiceProvider();
        using var file = new ShopFile(
            services.GetRequiredService<StoredShop>(), configuration, NullLogger<ShopFile>.Instance);

        await file.StartAsync(default);
        await Eventually.BeTrueAsync(() => file.Cycles >= 2);
        await file.StopAsync(default);

        Assert.Equal("Cannot read the shop's file.", file.Failure);
    }
}
