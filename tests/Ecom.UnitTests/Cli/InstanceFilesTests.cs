using Ecom.Cli.Backup;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;

namespace Ecom.UnitTests.Cli;

/// <summary>What a restore does to settings, models and accepted keys.</summary>
public sealed class InstanceFilesTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("ecom-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData(-1, "today")]
    [InlineData(1, "monday")]
    [InlineData(null, "monday")]
    public void Keys_stay_only_if_the_same_shop_changed_them_after_the_backup(int? savedInDays, string keys)
    {
        var instance = new InstanceDirectory(Path.Combine(_folder, "instance"));
        var backup = Path.Combine(_folder, "backup");
        instance.WritePrivate("config/keys.json", "monday");
        var shop = instance.WritePrivate("config/shop.json", "monday");
        InstanceFiles.Save(instance, backup);
        instance.WritePrivate("config/keys.json", "today");
        instance.WritePrivate("config/shop.json", "today");
        var model = instance.WritePrivate("storage/training/model", "today");

        InstanceFiles.Restore(backup, instance, savedInDays is { } days ? DateTimeOffset.UtcNow.AddDays(days) : null);

        Assert.Equal(keys, File.ReadAllText(ApiKeyFile.HashedPath(instance)));
        Assert.Equal("monday", File.ReadAllText(shop));
        Assert.False(File.Exists(model));
    }
}
