using Ecom.Build;
using Ecom.Training.Deep;

namespace Ecom.UnitTests.Training.Deep;

/// <summary>
/// Tests that libtorch loads, even with an older system C++ library, and the error when it does not.
/// </summary>
[Trait("Category", "Slow")]
public sealed class TorchRuntimeTests
{
    private static readonly string[] _system = ["/lib/x86_64-linux-gnu", "/usr/lib/x86_64-linux-gnu", "/usr/lib64"];

    public TorchRuntimeTests() => TorchRuntime.Load();

    private static string Directory => TorchDownload.Default.Folder;

    private static byte[] Library => File.ReadAllBytes(Path.Combine(Directory, "libLibTorchSharp.so"));

    [Fact]
    public void Libtorch_is_downloaded_only_once() =>
        Assert.Equal((true, false), (TorchRuntime.IsInstalled, TorchRuntime.NeedsDownload));

    [Fact]
    public void An_invalid_library_is_reported_with_a_remedy_and_the_next_location_is_tried()
    {
        using var broken = new PlantedFile("libLibTorchSharp.so", "not a library");

        var error = Assert.Throws<TorchUnavailableException>(() => TorchRuntime.LoadFirst(broken.Folder));

        Assert.Contains(broken.Folder, error.Message, StringComparison.Ordinal);
        Assert.Contains("Training:TorchPath", error.Message, StringComparison.Ordinal);
        TorchRuntime.LoadFirst(broken.Folder, Directory);
    }

    [Fact]
    public void A_version_requirement_is_marked_weak_once_by_setting_one_bit()
    {
        const string Version = "GLIBCXX_3.4.11";
        var (before, after) = (Library, Library);

        Assert.Equal(1, WeakenVersion.Change(after, Version));
        Assert.Equal(0, WeakenVersion.Change(after, Version));

        var changed = Enumerable.Range(0, before.Length).Where(at => before[at] != after[at]).ToArray();
        Assert.Equal(before[Assert.Single(changed)] | 0x2, after[changed[0]]);
    }

    [Fact]
    public void A_version_that_is_not_needed_changes_nothing() =>
        Assert.Equal(0, WeakenVersion.Change(Library, "GLIBCXX_9.9.9"));

    [Fact]
    public void The_build_marks_as_weak_only_the_versions_that_this_system_is_missing()
    {
        var system = WeakenVersion.SystemHas(_system, "libstdc++.so.6", "GLIBCXX_3.4.32");

        Assert.Equal(system ? 1 : 0, WeakenVersion.Change(Library, "GLIBCXX_3.4.32"));
    }

    [Fact]
    public void A_second_run_writes_nothing_and_a_system_that_has_the_version_is_left_alone()
    {
        using var copy = new PlantedFile("copy.so", Library);
        var first = Weaken(copy.Path, "GLIBCXX_3.4.11", library: "not-there.so");
        var second = Weaken(copy.Path, "GLIBCXX_3.4.11", library: "not-there.so");

        Assert.NotEqual(Library, first);
        Assert.Equal(first, second);
        Assert.Equal(first, Weaken(copy.Path, "GLIBCXX_3.4.21", library: "libstdc++.so.6"));

        static byte[] Weaken(string file, string version, string library)
        {
            Assert.True(new WeakenVersion { File = file, Version = version, Library = library }.Execute());
            return File.ReadAllBytes(file);
        }
    }

    [Fact]
    public void A_file_that_is_not_a_library_is_rejected() =>
        Assert.Throws<InvalidDataException>(() => WeakenVersion.Change(new byte[100], "GLIBCXX_3.4.32"));

    private sealed class PlantedFile : IDisposable
    {
        public PlantedFile(string name, byte[] content)
        {
            Folder = System.IO.Directory.CreateTempSubdirectory("ecom-torch-").FullName;
            Path = System.IO.Path.Combine(Folder, name);
            File.WriteAllBytes(Path, content);
        }

        public PlantedFile(string name, string content)
            : this(name, System.Text.Encoding.UTF8.GetBytes(content))
        {
        }

        public string Folder { get; }

        public string Path { get; }

        public void Dispose() => System.IO.Directory.Delete(Folder, recursive: true);
    }
}
