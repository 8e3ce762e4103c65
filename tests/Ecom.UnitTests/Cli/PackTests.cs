using System.Diagnostics;
using Ecom.Cli.Pack;
using Microsoft.Extensions.Time.Testing;

namespace Ecom.UnitTests.Cli;

public sealed class PackTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("ecom-pack").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task The_version_increases_with_each_commit_and_with_uncommitted_edits()
    {
        var clock = new FakeTimeProvider(new DateTimeOffset(2027, 1, 2, 3, 4, 5, TimeSpan.Zero));
        Git("init");
        await Assert.ThrowsAsync<SetupException>(() => Release.ReadAsync(_folder, clock, default));
        Commit("one");
        var first = await Release.ReadAsync(_folder, clock, default);
        Write("two", "2");
        var edited = await Release.ReadAsync(_folder, clock, default);
        Commit("two");
        var second = await Release.ReadAsync(_folder, clock, default);

        Assert.Equal(
            [$"{Release.Line}.1", $"{Release.Line}.2-edited.20270102030405", $"{Release.Line}.2"],
            [first.Version, edited.Version, second.Version]);
        Assert.Equal([false, true, false], [first.IsEdited, edited.IsEdited, second.IsEdited]);
        Assert.Null(first.Address);
        Assert.NotEqual(first.Commit, second.Commit);
    }

    [Fact]
    public async Task A_local_clone_has_the_version_of_its_origin_unless_it_is_shallow()
    {
        Git("init");
        Commit("one");
        Commit("two");
        var origin = await Release.ReadAsync(_folder, TimeProvider.System, default);
        Git("clone", $"file://{_folder}", "whole");
        Git("clone", "--depth", "1", $"file://{_folder}", "shallow");

        Assert.Equal(origin, await Release.ReadAsync(Path.Combine(_folder, "whole"), TimeProvider.System, default));
        var rejection = await Assert.ThrowsAsync<SetupException>(
            () => Release.ReadAsync(Path.Combine(_folder, "shallow"), TimeProvider.System, default));
        Assert.Contains("git fetch --unshallow", rejection.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("https://code.example/shop/ecom.git", "https://code.example/shop/ecom")]
    [InlineData("https://ann:secret@code.example/shop/ecom", "https://code.example/shop/ecom")]
    [InlineData("git@code.example:shop/ecom.git", "https://code.example/shop/ecom")]
    [InlineData("ssh://git@code.example/shop/ecom.git", "https://code.example/shop/ecom")]
    [InlineData("/srv/ecom.git", null)]
    [InlineData("file:///srv/ecom.git", null)]
    [InlineData("", null)]
    public void The_projects_page_is_that_of_the_remote_without_credentials(string remote, string? page) =>
        Assert.Equal(page, Release.GetWebUrl(remote)?.AbsoluteUri);

    [Fact]
    public void Programs_share_a_folder_without_files_for_other_platforms()
    {
        Write("fraud/Ecom.Fraud.dll", "fraud");
        Write("fraud/Shared.dll", "shared");
        Write("fraud/runtimes/linux-x64/native/trees.so", "native");
        Write("fraud/runtimes/win-x64/native/trees.dll", "native");
        Write("training/Ecom.Training.dll", "training");
        Write("training/Shared.dll", "shared");
        var target = Path.Combine(_folder, "all");
        Write("all/Old.dll", "old");

        Merge();

        Assert.Equal(
            ["Ecom.Fraud.dll", "Ecom.Training.dll", "Shared.dll", "runtimes/linux-x64/native/trees.so"],
            Directory.EnumerateFiles(target, "*", SearchOption.AllDirectories)
                .Select(file => Path.GetRelativePath(target, file)).Order(StringComparer.Ordinal));

        Write("training/Shared.dll", "newer!");
        var conflict = Assert.Throws<InvalidOperationException>(Merge);
        Assert.Contains("Shared.dll", conflict.Message, StringComparison.Ordinal);

        void Merge() =>
            ProgramLayout.Merge([Path.Combine(_folder, "fraud"), Path.Combine(_folder, "training")], target);
    }

    [Fact]
    public void An_installed_command_calls_itself_by_its_name()
    {
        using var text = new StringWriter();
        using var output = new InstalledOutput(text);

        output.WriteLine("Usage: ecom-cli up");
        output.Write("See ./ecom status and ./ecom logs.");

        Assert.Equal($"Usage: ecom up{Environment.NewLine}See ecom status and ecom logs.", text.ToString());
    }

    [Fact]
    public void The_library_of_deep_models_is_found_where_it_was_downloaded_to()
    {
        Assert.Null(InstalledPackage.FindTorch(_folder));

        Write("packages/ecom.deep/1.1.7/torch/libtorch.so", "");

        Assert.Equal(Path.Combine(_folder, "packages/ecom.deep/1.1.7/torch"), InstalledPackage.FindTorch(_folder));
    }

    private void Commit(string file)
    {
        Write(file, file);
        Git("add", ".");
        Git("-c", "user.name=Ann", "-c", "user.email=ann@shop.example", "commit", "--no-gpg-sign", "-m", file);
    }

    private void Git(params string[] arguments)
    {
        using var git = Process.Start(new ProcessStartInfo("git", ["-C", _folder, .. arguments])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        })!;
        git.StandardOutput.ReadToEnd();
        git.WaitForExit();
        Assert.Equal(0, git.ExitCode);
    }

    private void Write(string path, string text)
    {
        var file = Path.Combine(_folder, path);
        Directory.CreateDirectory(Path.GetDirectoryName(file)!);
        File.WriteAllText(file, text);
    }
}
