using System.ComponentModel;
using System.Diagnostics;
using System.Reflection;
using System.Runtime.InteropServices;

namespace Ecom.Training.Deep;

/// <summary>Downloads libtorch into a checkout by building its project <c>deploy/deep</c>.</summary>
/// <remarks>NuGet uses the user's package sources, and checks the content against the project's lock file.</remarks>
internal sealed class TorchDownload(string checkout)
{
    /// <summary>The download for the checkout in which this assembly was built.</summary>
    public static TorchDownload Default { get; } = new(typeof(TorchDownload).Assembly
        .GetCustomAttributes<AssemblyMetadataAttribute>().First(one => one.Key == "Checkout").Value!);

    public string Folder => Path.Combine(checkout, "artifacts", "torch");

    public bool IsComplete => File.Exists(Marker);

    /// <summary>Whether libtorch is missing or outdated. False without the sources, or where it cannot run.</summary>
    public bool IsNeeded => OperatingSystem.IsLinux() && RuntimeInformation.ProcessArchitecture == Architecture.X64
        && File.Exists(LockFile) && File.GetLastWriteTimeUtc(Marker) < File.GetLastWriteTimeUtc(LockFile);

    private string Project => Path.Combine(checkout, "deploy", "deep");

    private string LockFile => Path.Combine(Project, "packages.lock.json");

    private string Marker => Path.Combine(Folder, "laid-out");

    /// <exception cref="TorchUnavailableException">The download failed.</exception>
    public void Run()
    {
        // The build holds the lock itself, because it can outlive this process.
        string[] arguments =
        [
            Project, "dotnet", "build", "-t:LayOutTorch", "-p:NuGetAudit=false", "-v", "q", "--nologo",
            "-clp:ErrorsOnly", "--disable-build-servers",
        ];
        var start = new ProcessStartInfo("flock", arguments)
        {
            WorkingDirectory = Project,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
        };

        // A training process's memory limit is not meant for the build.
        start.Environment.Remove("DOTNET_GCHeapHardLimit");
        try
        {
            using var build = Process.Start(start)!;
            var lines = build.StandardOutput.ReadToEnd().Split('\n', StringSplitOptions.TrimEntries);
            build.WaitForExit();
            if (build.ExitCode != 0)
            {
                var errors = lines.SelectMany(line => line.Split(": error ", 2).Skip(1)).Distinct().Take(2);
                throw CreateError(string.Join(' ', errors.DefaultIfEmpty($"dotnet exited with {build.ExitCode}.")));
            }
        }
        catch (Win32Exception error)
        {
            throw CreateError(error.Message);
        }
    }

    private static TorchUnavailableException CreateError(string reason) => new(
        "Deep models need libtorch, which could not be downloaded. Check your network, NuGet sources and disk space, "
        + "and start the run again. Or set Training:TorchPath to the folder of its files. All other trainers work "
        + $"without it. Cause: {reason}");
}
