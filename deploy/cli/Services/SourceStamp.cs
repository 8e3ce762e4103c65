using System.Security.Cryptography;
using System.Text;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Pack;

namespace Ecom.Cli.Services;

/// <summary>Detects file changes by path, size and modification time.</summary>
internal static class SourceStamp
{
    private static readonly string[] _sources =
        ["services", "shared", "Directory.Build.props", "Directory.Packages.props", "global.json"];

    private static readonly string[] _generated = ["bin", "obj", "node_modules"];

    public static string Compute(IEnumerable<string> paths)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        foreach (var file in paths.SelectMany(ListFiles).OrderBy(file => file.FullName, StringComparer.Ordinal))
        {
            hash.AppendData(Encoding.UTF8.GetBytes($"{file.FullName} {file.Length} {file.LastWriteTimeUtc.Ticks}\n"));
        }

        return Convert.ToHexStringLower(hash.GetHashAndReset());
    }

    /// <summary>Builds the services in Release, unless nothing has changed or they came with the command.</summary>
    public static async Task BuildServicesAsync(
        InstanceDirectory instance, Action<string> report, CancellationToken cancellation)
    {
        if (InstalledPackage.Programs is not null)
        {
            return;
        }

        const string StampFile = "build.stamp";
        string[] sources = [.. _sources.Select(source => Path.Combine(Repository.Root, source))];
        var stamp = Compute(sources);
        var built = ServiceDefinition.All.All(service => File.Exists(ServicePrograms.BuiltProgram(service)));
        if (built && instance.Load<string>(StampFile) == stamp)
        {
            return;
        }

        if (!WereBuiltWithCommand(sources))
        {
            report("building the services");
            await ReleaseBuild.RunAsync(ReleaseBuild.Product, cancellation);
        }

        instance.Save(StampFile, stamp);
    }

    // ./ecom leaves this file for one run of the command. Its time is that of the start of the build.
    private static bool WereBuiltWithCommand(string[] sources) =>
        new FileInfo(Path.Combine(AppContext.BaseDirectory, "built-with-services")) is { Exists: true } marker
        && sources.SelectMany(ListFiles).All(file => file.LastWriteTimeUtc <= marker.LastWriteTimeUtc);

    private static IEnumerable<FileInfo> ListFiles(string path)
    {
        if (File.Exists(path))
        {
            return [new FileInfo(path)];
        }

        var folder = new DirectoryInfo(path);
        return folder.Exists
            ? folder.EnumerateFiles().Concat(folder.EnumerateDirectories()
                .Where(inner => !_generated.Contains(inner.Name))
                .SelectMany(inner => ListFiles(inner.FullName)))
            : [];
    }
}
