using System.Security.Cryptography;
using System.Text;
using Ecom.Cli.Infrastructure;

namespace Ecom.IntegrationTests.WholeSystem;

/// <summary>Installs programs that Debian lacks from conda-forge. It needs <c>micromamba</c> on the path.</summary>
internal static class CondaTools
{
    private static readonly SemaphoreSlim _installing = new(1);

    /// <summary>Installs the packages unless an earlier run did, and returns the folder of their programs.</summary>
    public static async Task<string> InstallAsync(params string[] packages)
    {
        var hash = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join(' ', packages))));
        var folder = Path.Combine(Repository.MainInstance, "test-tools", hash[..8]);
        var finished = Path.Combine(folder, "packages.txt");
        await _installing.WaitAsync();
        try
        {
            if (!File.Exists(finished))
            {
                await ExternalCommand.RunAsync(
                    "micromamba", ["create", "-y", "-p", folder, "-c", "conda-forge", .. packages], default);
                await File.WriteAllLinesAsync(finished, packages);
            }

            return Path.Combine(folder, "bin");
        }
        finally
        {
            _installing.Release();
        }
    }
}
