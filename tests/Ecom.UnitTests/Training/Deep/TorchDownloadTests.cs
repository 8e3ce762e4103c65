using Ecom.Training.Deep;

namespace Ecom.UnitTests.Training.Deep;

public sealed class TorchDownloadTests
{
    private const string LockFile = "deploy/deep/packages.lock.json";

    [Fact]
    [Trait("Category", "Slow")]
    public void A_failed_download_gives_its_cause_and_is_tried_again()
    {
        // The properties take precedence over the machine's NuGet configuration.
        const string Offline = """
            <Project>
              <PropertyGroup>
                <RestoreSources>$(MSBuildThisFileDirectory)empty</RestoreSources>
                <RestorePackagesPath>$(MSBuildThisFileDirectory)cache</RestorePackagesPath>
              </PropertyGroup>
            </Project>
            """;
        using var tree = new PlantedTree().With("Directory.Build.targets", Offline).With("empty/nothing", "")
            .With("artifacts/torch/libtorch.so", "left by an interrupted download");
        string[] files =
            ["Directory.Build.props", "Directory.Packages.props", "deploy/deep/Ecom.Deep.csproj", LockFile];
        Array.ForEach(files, file => tree.With(file, Repository.Read(file)));
        var download = new TorchDownload(tree.Root);

        var error = Assert.Throws<TorchUnavailableException>(download.Run);

        Assert.Matches("libtorch, which could not be downloaded.*start the run again.*NU110", error.Message);
        Assert.Equal((false, true), (download.IsComplete, download.IsNeeded));
    }

    [Fact]
    public void Nothing_is_downloaded_without_the_sources()
    {
        using var tree = new PlantedTree();

        Assert.False(new TorchDownload(tree.Root).IsNeeded);
    }

    [Fact]
    public void No_other_project_restores_libtorch() => Assert.Equal(
        [LockFile],
        Repository.FilesBelow(Repository.Root, "packages.lock.json")
            .Where(file => Repository.Read(file).Contains("libtorch", StringComparison.Ordinal)));
}
