using Ecom.Hosting;
using Ecom.Hosting.Http;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Http;
using Microsoft.Extensions.Options;

namespace Ecom.UnitTests.Hosting;

public sealed class ServiceClientTests
{
    [Fact]
    public void A_client_keeps_its_handler_and_renews_its_connections()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.AddServiceDefaults("shop").AddServiceClient("Training");
        using var services = builder.Services.BuildServiceProvider();

        var options = services.GetRequiredService<IOptionsMonitor<HttpClientFactoryOptions>>().Get("Training");
        var handler = services.GetRequiredService<IHttpMessageHandlerFactory>().CreateHandler("Training");
        while (handler is DelegatingHandler outer)
        {
            handler = outer.InnerHandler;
        }

        var sockets = Assert.IsType<SocketsHttpHandler>(handler);
        Assert.Equal(Timeout.InfiniteTimeSpan, options.HandlerLifetime);
        Assert.Equal(TimeSpan.FromMinutes(2), sockets.PooledConnectionLifetime);
        Assert.False(sockets.UseCookies);
    }
}
