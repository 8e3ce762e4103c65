using Ecom.Cli.Infrastructure;

namespace Ecom.UnitTests.Cli;

public sealed class DamagedSecretsTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ecom-secrets-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory]
    [InlineData("secrets/secrets.json")]
    [InlineData("config/keys.json")]
    [InlineData("config/retention.json")]
    public void The_error_never_advises_deleting_keys_or_retention_settings(string file)
    {
        var instance = new InstanceDirectory(_folder.FullName);
        var path = instance.WritePrivate(file, """{ "privacy": "abc", """);

        var failure = Assert.Throws<SetupException>(() => instance.Load<object>(file));

        Assert.Contains("Repair it or put a copy back", failure.Message, StringComparison.Ordinal);
        Assert.Contains("abc", File.ReadAllText(path), StringComparison.Ordinal);
    }
}
