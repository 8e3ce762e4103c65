using System.IO.Compression;
using Ecom.Cli.Pack;

namespace Ecom.UnitTests.Cli;

public sealed class LicenceTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("ecom-licence").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData("", null, false)]
    [InlineData("""<license type="expression">LicenseRef-Shop</license>""", "LicenseRef-Shop", false)]
    [InlineData("""<license type="file">LICENCE.md</license>""", "SEE LICENSE IN LICENCE.md", true)]
    public void The_npm_package_gets_the_licence_of_the_nuget_packages(string configured, string? field, bool hasFile)
    {
        var content = Directory.CreateDirectory(Path.Combine(_folder, "content")).FullName;
        File.WriteAllText(Path.Combine(content, "LICENCE.md"), "Terms");
        File.WriteAllText(Path.Combine(content, "Ecom.Client.nuspec"), $"""
            <package xmlns="http://schemas.microsoft.com/packaging/2013/05/nuspec.xsd">
              <metadata>{configured}</metadata>
            </package>
            """);
        var package = Path.Combine(_folder, "client.nupkg");
        ZipFile.CreateFromDirectory(content, package);

        Assert.Equal(field, Licence.Read(package, copyTo: _folder));
        Assert.Equal(hasFile, File.Exists(Path.Combine(_folder, "LICENCE.md")));
    }
}
