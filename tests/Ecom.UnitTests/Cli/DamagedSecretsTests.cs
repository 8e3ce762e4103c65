using Ecom.Cli.Infrastructure;

namespace Ecom.UnitTests.Cli;

public sealed class DamagedSecretsTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ecom-secrets-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public void Nobody_is_advised_to_delete_the_privacy_key()
    {
        var instance = new InstanceDirectory(_folder.FullName);
        var path = instance.WritePrivate("secrets/secrets.json", """{ "privacy": "abc", """);

        var failure = Assert.Throws<SetupException>(() => instance.Secret("privacy"));

        Assert.Contains("Repair it or put a copy back", failure.Message, StringComparison.Ordinal);
        Assert.Contains("abc", File.ReadAllText(path), StringComparison.Ordinal);
    }
}
