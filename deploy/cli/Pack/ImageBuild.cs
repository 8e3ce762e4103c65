using System.Text.RegularExpressions;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;

namespace Ecom.Cli.Pack;

/// <summary>Builds the images of the services and the command, under the names that the Helm chart expects.</summary>
/// <param name="Registry">The start of each name, such as registry.example/shop.</param>
/// <param name="Release">Its version is the tag.</param>
internal sealed partial record ImageBuild(string Registry, Release Release)
{
    /// <summary>Whether training's image gets the native library of the deep models.</summary>
    public bool Deep { get; init; }

    /// <summary>Docker's name of the platform; null for this machine's.</summary>
    public string? Platform { get; init; }

    /// <returns>The names of the images, which are not pushed.</returns>
    /// <exception cref="SetupException">The registry is not valid, or a build fails.</exception>
    public async Task<IReadOnlyList<string>> RunAsync(
        string root, Action<string> report, CancellationToken cancellation)
    {
        if (!RegistryName().IsMatch(Registry))
        {
            throw new SetupException("--images needs a name such as registry.example/shop, in lower case.");
        }

        var images = new List<string>();
        foreach (var name in ServiceDefinition.All.Select(service => service.Name).Append("cli"))
        {
            var image = $"{Registry.TrimEnd('/')}/ecom-{name}:{Release.Version}";
            report($"building {image}");
            await ExternalCommand.RunAsync(
                "docker",
                [
                    "buildx", "build", "--load", "--tag", image, "--file", Path.Combine(root, "deploy/Dockerfile"),
                    "--label", $"org.opencontainers.image.version={Release.Version}",
                    "--label", $"org.opencontainers.image.revision={Release.Commit}",
                    .. Platform is null ? Array.Empty<string>() : ["--platform", Platform],
                    .. GetArguments(name), root,
                ],
                cancellation);
            images.Add(image);
        }

        return images;
    }

    // Docker takes an argument without a value from the environment.
    private string[] GetArguments(string name) => name switch
    {
        "cli" => ["--target", "cli", "--build-arg", "POSTGRES_VERSION"],
        "training" when Deep => ["--build-arg", "SERVICE=training", "--build-arg", "DEEP_MODELS=true"],
        _ => ["--build-arg", $"SERVICE={name}"],
    };

    [GeneratedRegex("^[a-z0-9][a-z0-9._-]*(:[0-9]+)?(/[a-z0-9._-]+)*/?$")]
    private static partial Regex RegistryName();
}
