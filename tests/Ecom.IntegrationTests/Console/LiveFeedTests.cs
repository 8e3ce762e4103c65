using System.Collections.Concurrent;
using Ecom.Console;
using Ecom.Console.Live;
using Ecom.Hosting.Keys;
using Ecom.Testing;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Xunit;

namespace Ecom.IntegrationTests.Console;

public sealed class LiveFeedTests : HttpMessageHandler
{
    private readonly ConcurrentQueue<string> _paths = [];

    [Fact]
    public async Task Only_totals_are_polled_without_viewers_and_a_new_page_gets_a_full_snapshot()
    {
        var options = Options.Create(new ConsoleOptions { PollInterval = TimeSpan.FromMilliseconds(20) });
        var settings = new ConfigurationBuilder()
            .AddInMemoryCollection([new("Services:Ingestion", "http://ingestion.test")]).Build();
        using var http = new HttpClient(this, disposeHandler: false);
        await using var services = new ServiceCollection()
            .AddSingleton(new LiveSources(http, settings, Options.Create(new ApiKeyOptions()), options))
            .BuildServiceProvider();
        using var feed = new LiveFeed(
            services.GetRequiredService<IServiceScopeFactory>(),
            options,
            TimeProvider.System,
            NullLogger<LiveFeed>.Instance);

        await feed.StartAsync(default);
        await Eventually.BeTrueAsync(() => Task.FromResult(_paths.Count > 6));
        Assert.Equal(["/metrics", "/v1/summary"], _paths.Distinct().Order());

        var opened = await feed.OpenAsync(default);
        Assert.Equal((8, true, true), (opened.Services.Count, opened.Rejects is [], opened.History.Count >= 3));

        feed.Changed += () => { };
        await Eventually.BeTrueAsync(() => Task.FromResult(_paths.Count(path => path == "/health/ready") > 2));
        await feed.StopAsync(default);
    }

    protected override Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request, CancellationToken cancellationToken)
    {
        _paths.Enqueue(request.RequestUri!.AbsolutePath);
        return Task.FromResult(new HttpResponseMessage { Content = new StringContent("{}") });
    }
}
