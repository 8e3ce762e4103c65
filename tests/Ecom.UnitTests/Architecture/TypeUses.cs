using ArchUnitNET.Loader;

namespace Ecom.UnitTests.Architecture;

/// <summary>A type of this solution and the full names of the types that it uses, including in method bodies.</summary>
internal sealed record TypeUses(string Project, string Type, IReadOnlyList<string> Uses)
{
    private static readonly Lazy<TypeUses[]> _all = new(() => Load(AppContext.BaseDirectory));

    /// <summary>
    /// Gets every type of the services, shared projects, simulator and command line, excluding test types.
    /// </summary>
    public static IReadOnlyList<TypeUses> All => _all.Value;

    public static TypeUses[] Load(PlantedAssembly planted) => Load(planted.Folder);

    // Lambdas, iterators and async methods count for the type that they are written in.
    private static TypeUses[] Load(string folder)
    {
        var loader = new ArchLoader();
        foreach (var file in Directory.GetFiles(folder, "Ecom.*.dll").Append(Path.Combine(folder, "ecom-cli.dll")))
        {
            if (File.Exists(file) && Path.GetFileName(file) is not ("Ecom.UnitTests.dll" or "Ecom.Testing.dll"))
            {
                loader.LoadFilteredDirectory(folder, Path.GetFileName(file));
            }
        }

        return [.. loader.Build().Types
            .Where(type => type.FullName.StartsWith("Ecom.", StringComparison.Ordinal))
            .Select(type => new TypeUses(
                ReferenceTable.FindProject(type.FullName) ?? type.Assembly.Name.Split(',')[0],
                type.FullName,
                [
                    // The loader confuses the type parameters of different assemblies.
                    .. type.Dependencies.Where(use => !use.Target.IsGenericParameter)
                        .Select(use => use.Target.FullName).Distinct().Order(StringComparer.Ordinal),
                ]))];
    }
}
