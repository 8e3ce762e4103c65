using Ecom.OnlineState;
using Ecom.Shops;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace Ecom.UnitTests.OnlineState;

public sealed class CountedEventsWatchTests
{
    [Fact]
    public async Task A_service_restarts_only_when_the_set_of_counted_events_changes()
    {
        var shop = new Shop(Options.Create(new ShopOptions { Events = ["Quiz Finished", "Newsletter Signed Up"] }));
        var builder = Host.CreateEmptyApplicationBuilder(new HostApplicationBuilderSettings());
        builder.Services.AddSingleton(shop).AddHostedService<CountedEventsWatch>();
        using var host = builder.Build();
        await host.StartAsync();
        var lifetime = host.Services.GetRequiredService<IHostApplicationLifetime>();

        shop.Update(new ShopOptions { Name = "Tea", Events = ["Newsletter Signed Up", "Quiz Finished"] });
        Assert.False(lifetime.ApplicationStopping.IsCancellationRequested);

        shop.Update(new ShopOptions { Name = "Tea", Events = ["Quiz Finished"] });
        Assert.True(lifetime.ApplicationStopping.IsCancellationRequested);
    }
}
