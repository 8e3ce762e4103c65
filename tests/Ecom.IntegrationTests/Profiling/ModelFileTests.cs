using Ecom.Cli.Services;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Ecom.IntegrationTests.Profiling;

/// <summary>A replica's own copies of models.</summary>
public sealed class ModelFileTests(Backends backends) : ProfilingFixture(backends)
{
    [Fact]
    public async Task A_truncated_copy_is_downloaded_again()
    {
        var file = await ServeAsync(1);
        var intact = await File.ReadAllBytesAsync(file);

        await RestartServiceAsync(() => File.WriteAllBytes(file, intact[..(intact.Length / 2)]));

        await WaitForAsync("Segment 1");
        Assert.Equal(intact, await File.ReadAllBytesAsync(file));
    }

    [Fact]
    public async Task Old_copies_and_unfinished_downloads_are_deleted_but_the_serving_model_is_not()
    {
        var (old, recent, serving) = (await ServeAsync(1), await ServeAsync(2), await ServeAsync(3));
        var folder = Path.GetDirectoryName(old)!;
        var (unfinished, foreign) = (serving + ".0.part", Path.Combine(folder, "notes.txt"));
        var longAgo = DateTime.UtcNow.Date.AddDays(-8);

        await RestartServiceAsync(() =>
        {
            File.Copy(old, unfinished);
            File.Copy(old, foreign);
            Array.ForEach([old, serving, unfinished, foreign], file => File.SetLastWriteTimeUtc(file, longAgo));
        });

        await Eventually.BeTrueAsync(() => Task.FromResult(!File.Exists(old) && !File.Exists(unfinished)));
        Assert.Equal(new[] { recent, serving, foreign }.Order(), Directory.GetFiles(folder).Order());
        Assert.Equal(longAgo, File.GetLastWriteTimeUtc(serving));
    }

    [Fact]
    public async Task A_model_that_cannot_be_loaded_is_shown_while_the_service_stays_ready()
    {
        using var client = Service.CreateClient();

        await PromoteDamagedAsync(1);

        await WaitForAsync("Cannot read the segmentation.");
        Assert.Equal("Cannot read the segmentation. The service's log says why.", await FailingAsync());
        await ServeAsync(2);
        await Eventually.ReadAsync(FailingAsync, failing => failing is null);

        async Task<string?> FailingAsync() =>
            HealthNotes.Parse(await client.GetStringAsync("/health/ready?brief=true")).Jobs;
    }

    private async Task<string> ServeAsync(int version)
    {
        var promoted = await PromoteAsync(version, ($"Segment {version}", 1_000), ("Champions", 90_000));
        await WaitForAsync($"Segment {version}");
        return Path.Combine(
            Service.Services.GetRequiredService<IConfiguration>()["Storage:Path"]!,
            "artefacts",
            promoted.ArtefactSha256);
    }

    private Task<string> WaitForAsync(string text) => Eventually.ReadAsync(
        async () =>
        {
            using var client = Service.CreateClient("read");
            using var response = await client.GetAsync("/v1/segments");
            return await response.Content.ReadAsStringAsync();
        },
        response => response.Contains(text, StringComparison.Ordinal));
}
