using Ecom.Cli.Infrastructure;

namespace Ecom.UnitTests.Cli;

public sealed class ComposeContainerTests
{
    [Theory]
    [InlineData("/tmp/monday", true)]
    [InlineData("/tmp/host.secrets.json", true)]
    [InlineData("/tmp/host/monday", false)]
    [InlineData("/checkout/tmp/monday", false)]
    public void Only_the_temporary_folder_of_the_container_is_refused(string path, bool isRefused) => Assert.Equal(
        isRefused,
        Record.Exception(() => ComposeContainer.RequireOnHost(path, ["/", "/tmp", "/tmp/host"])) is SetupException);

    [Theory]
    [InlineData("/srv/orders.csv: no such file.", true)]
    [InlineData("There is no backup: Read-only file system : '/backups'", true)]
    [InlineData("The database has no shop yet.", false)]
    public void An_error_about_a_path_suggests_a_mount(string error, bool hasHint) =>
        Assert.Equal(hasHint, ComposeContainer.AddPathHint(error).Contains(" -v ", StringComparison.Ordinal));
}
