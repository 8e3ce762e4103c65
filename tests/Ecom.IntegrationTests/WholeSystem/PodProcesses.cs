using System.Diagnostics;
using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Ecom.Cli.Demo;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;

namespace Ecom.IntegrationTests.WholeSystem;

/// <summary>
/// Turns the containers of a stored pod template into processes. They get the container's arguments, variables and
/// files, in which only addresses and mount paths are replaced.
/// </summary>
/// <param name="instance">Holds the folders of the pods.</param>
/// <param name="secrets">The stored Secrets by name.</param>
internal sealed partial class PodProcesses(InstanceDirectory instance, Dictionary<string, JsonNode> secrets)
{
    public static string Command { get; } =
        Path.Combine(Repository.Root, "artifacts/bin/Ecom.Cli/release/ecom-cli.dll");

    /// <summary>The loopback address for each address of a Service or an Ingress.</summary>
    public Dictionary<string, string> Addresses { get; } = [];

    public static long GetMemoryLimit(JsonNode container)
    {
        var limit = (string)container["resources"]!["limits"]!["memory"]!;
        return long.Parse(limit[..^2], CultureInfo.InvariantCulture) << (limit[^2] == 'G' ? 30 : 20);
    }

    public string GetClaimFolder(string claim) => Path.Combine(instance.Root, "claims", claim);

    /// <summary>Runs a container to its end, or another command in it as <c>kubectl exec</c> does.</summary>
    public Task<CommandResult> RunAsync(JsonNode pod, JsonNode container, string[]? command = null) =>
        ExternalCommand.TryRunAsync(Prepare(pod, container, command), _ => { }, default);

    /// <summary>Creates new, empty folders for a container, and describes its process.</summary>
    public ProcessStartInfo Prepare(JsonNode pod, JsonNode container, string[]? command = null)
    {
        var root = Path.Combine(instance.Root, "pods", Guid.NewGuid().ToString("n")[..8]);
        foreach (var mount in container["volumeMounts"].Rows())
        {
            var volume = pod["spec"]!["volumes"].Rows().Single(one => $"{one["name"]}" == $"{mount["name"]}");
            Mount(volume, root + mount["mountPath"]);
        }

        var image = $"{container["image"]}".Split("/ecom-")[1].Split(':')[0];
        var program = image == "cli"
            ? Command
            : ServicePrograms.BuiltProgram(ServiceDefinition.All.Single(service => service.Name == image));
        var entryPoint = Path.Combine(root, "ecom");
        File.WriteAllText(entryPoint, $"#!/bin/sh\nexec dotnet '{program}' \"$@\"\n");
        if (!OperatingSystem.IsWindows())
        {
            File.SetUnixFileMode(entryPoint, UnixFileMode.UserRead | UnixFileMode.UserExecute);
        }

        command ??= [.. ReadWords("command").DefaultIfEmpty("ecom"), .. ReadWords("args")];
        var start = new ProcessStartInfo("/usr/bin/env", command.Select(Map))
        {
            WorkingDirectory = container["workingDir"] is { } folder ? root + folder : Path.GetDirectoryName(program),
        };
        start.Environment.Clear();
        start.Environment["PATH"] = $"{root}:{Environment.GetEnvironmentVariable("PATH")}";
        start.Environment["TMPDIR"] = start.Environment["HOME"] = Map("/tmp");

        // The process ends with the instance. In a container, .NET limits its heap to 75 % of the memory limit.
        start.Environment["ECOM_INSTANCE"] = instance.Root;
        start.Environment["DOTNET_GCHeapHardLimit"] = $"{GetMemoryLimit(container) / 4 * 3:x}";
        foreach (var (name, value) in container["env"].Rows().SelectMany(Expand))
        {
            start.Environment[name] = Url().Replace(Map(value), MapUrl);
        }

        return start;

        IEnumerable<string> ReadWords(string field) => container[field].Rows().Select(word => $"{word}");

        string Map(string text) =>
            TopFolder().Replace(text, top => Directory.Exists(root + top.Value) ? root + top.Value : top.Value);
    }

    // A template cannot describe services that differ by port.
    private static IEnumerable<(string Name, string Value)> Expand(JsonNode variable) =>
        $"{variable["name"]}" == "ECOM_URL"
            ? ServiceDefinition.All.Select(service => (
                $"ECOM_{service.Schema.ToUpperInvariant()}_URL",
                $"{variable["value"]}".Replace("{service}", service.Name, StringComparison.Ordinal)))
            : [($"{variable["name"]}", $"{variable["value"]}")];

    // Nothing can be reached at an address without a Service or an Ingress, as during the first migration job.
    private string MapUrl(Match url) =>
        Addresses.GetValueOrDefault(url.Value) ?? $"http://127.0.0.1:{instance.Ports.Get("unused")}";

    private void Mount(JsonNode volume, string path)
    {
        if (volume["persistentVolumeClaim"]?["claimName"] is { } claim)
        {
            Directory.CreateSymbolicLink(path, Directory.CreateDirectory(GetClaimFolder($"{claim}")).FullName);
            return;
        }

        Directory.CreateDirectory(path);
        if (volume["secret"]?["secretName"] is { } secret)
        {
            // The kubelet presents each file as a link through "..data".
            var files = Directory.CreateDirectory(Path.Combine(path, "..first"));
            Directory.CreateSymbolicLink(Path.Combine(path, "..data"), files.Name);
            foreach (var (name, content) in secrets[$"{secret}"]["data"]!.AsObject())
            {
                File.WriteAllBytes(Path.Combine(files.FullName, name), Convert.FromBase64String($"{content}"));
                File.CreateSymbolicLink(Path.Combine(path, name), $"..data/{name}");
            }
        }
    }

    [GeneratedRegex(@"(?<=^|\s)/\w+")]
    private static partial Regex TopFolder();

    [GeneratedRegex("^https?://.*")]
    private static partial Regex Url();
}
