using System.Diagnostics;
using Ecom.Cli.Demo;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;

namespace Ecom.Lab.Evaluate.Fraud.Decisions;

/// <summary>Runs the fraud service's program in replay mode, in which it decides in memory on its input.</summary>
internal static class FraudReplay
{
    private const string Service = "fraud";

    /// <summary>Builds it.</summary>
    public static Task BuildAsync(CancellationToken cancellation) =>
        ReleaseBuild.RunAsync(Path.Combine(Repository.Root, "services", Service), cancellation);

    /// <summary>Downloads the fraud model of the running installation. Returns null if there is none.</summary>
    public static async Task<FileInfo?> DownloadChampionAsync(CancellationToken cancellation)
    {
        var instance = new InstanceDirectory(Repository.MainInstance);
        if (!File.Exists(ApiKeyFile.ClearPath(instance)))
        {
            return null;
        }

        using var client = new SystemClient(instance);
        var model = await client.TryGetAsync("training", "/v1/models/fraud", cancellation);
        if (model?["champion"] is not { } version)
        {
            return null;
        }

        using var http = client.Connect();
        var address = client.Address("training", $"/v1/models/fraud/versions/{version}/artefact");
        var path = Path.Combine(instance.Root, "evaluated-fraud-model.bin");
        await File.WriteAllBytesAsync(path, await http.GetByteArrayAsync(address, cancellation), cancellation);
        return new FileInfo(path);
    }

    /// <summary>Runs the rules, with or without a model.</summary>
    /// <param name="lines">The input lines.</param>
    /// <param name="model">File of a model; null for none.</param>
    /// <param name="cancellation">Kills the process.</param>
    /// <returns>A line for each decision.</returns>
    public static async Task<IReadOnlyList<string>> RunAsync(
        IEnumerable<string> lines, FileInfo? model, CancellationToken cancellation)
    {
        var program = ServicePrograms.BuiltProgram(ServiceDefinition.All.Single(known => known.Name == Service));
        using var process = Process.Start(new ProcessStartInfo("dotnet", [program, "replay", model?.FullName ?? ""])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
        })!;
        await using var stopping = cancellation.Register(process.Kill);
        var writing = Task.Run(() => WriteLines(process.StandardInput, lines), cancellation);
        var output = new List<string>();
        while (await process.StandardOutput.ReadLineAsync(cancellation) is { } line)
        {
            output.Add(line);
        }

        await process.WaitForExitAsync(cancellation);
        if (process.ExitCode != 0)
        {
            throw new SetupException("The fraud service failed; see its output above.");
        }

        await writing;
        return output;
    }

    private static void WriteLines(StreamWriter input, IEnumerable<string> lines)
    {
        using (input)
        {
            foreach (var line in lines)
            {
                input.WriteLine(line);
            }
        }
    }
}
