using Ecom.Cli.Infrastructure;
using Ecom.Cli.Pack;

namespace Ecom.Cli.Services;

/// <summary>Where the services' programs are built, and the copies that an instance runs them from.</summary>
internal static class ServicePrograms
{
    private static readonly Lock _copying = new();

    public static string BuiltProgram(ServiceDefinition service) =>
        Path.Combine(BuildFolder(service), service.Assembly + ".dll");

    public static string BuildFolder(ServiceDefinition service) =>
        InstalledPackage.Programs
        ?? Path.Combine(Repository.Root, "artifacts", "bin", service.Assembly, "release");

    // In a package, all services share one folder, which the first service copies.
    public static string Copy(InstanceDirectory instance, ServiceDefinition service)
    {
        var name = InstalledPackage.Programs is null ? service.Name : InstalledPackage.ReadVersion();
        var copy = Path.Combine(instance.Root, "services", name);
        lock (_copying)
        {
            ProgramCopy.Update(BuildFolder(service), copy);
        }

        return copy;
    }

    /// <summary>Deletes the unused programs of other package versions.</summary>
    public static void RemoveOld(InstanceDirectory instance)
    {
        if (InstalledPackage.Programs is not null)
        {
            foreach (var folder in Directory.GetDirectories(Path.Combine(instance.Root, "services"))
                .Where(folder => Path.GetFileName(folder) != InstalledPackage.ReadVersion()))
            {
                Directory.Delete(folder, recursive: true);
            }
        }
    }
}
