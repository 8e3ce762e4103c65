using Ecom.Hosting.Http;
using Ecom.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;

namespace Ecom.UnitTests.Hosting;

public sealed class StalledDownloadTests
{
    [Fact]
    public async Task A_download_may_take_any_time_but_ends_after_a_minute_without_data()
    {
        var (clock, sending) = (new FakeTimeProvider(), new TaskCompletionSource<HttpResponse>());
        var builder = WebApplication.CreateSlimBuilder();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        builder.Logging.ClearProviders();
        builder.Services.AddSingleton<TimeProvider>(clock);
        builder.AddServiceClient("Training");
        await using var app = builder.Build();
        app.Run(StallAsync);
        await app.StartAsync();
        app.Configuration["Services:Training"] = app.Urls.First();
        using var client = app.Services.GetRequiredService<IHttpClientFactory>().CreateClient("Training");
        using var response = await client.GetAsync("model", HttpCompletionOption.ResponseHeadersRead);
        var (body, buffer) = (await response.Content.ReadAsStreamAsync(), new byte[1]);

        for (var part = 0; part < 3; part++)
        {
            var next = body.ReadExactlyAsync(buffer).AsTask();
            clock.Advance(TimeSpan.FromSeconds(59));
            await (await sending.Task).WriteAsync("x");
            await next;
        }

        var stalled = body.ReadExactlyAsync(buffer).AsTask();
        clock.Advance(TimeSpan.FromSeconds(60));

        await Eventually.BeTrueAsync(() => stalled.IsCompleted);
        await Assert.ThrowsAsync<IOException>(() => stalled);

        async Task StallAsync(HttpContext context)
        {
            await context.Response.Body.FlushAsync();
            sending.SetResult(context.Response);
            await Task.Delay(Timeout.InfiniteTimeSpan, context.RequestAborted);
        }
    }
}
