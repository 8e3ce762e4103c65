using Mono.Cecil;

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

    private static TypeUses[] Load(string folder) =>
    [
        .. Directory.GetFiles(folder, "Ecom.*.dll").Concat(Directory.GetFiles(folder, "ecom-cli.dll"))
            .Where(file => Path.GetFileName(file) is not ("Ecom.UnitTests.dll" or "Ecom.Testing.dll"))
            .SelectMany(Read),
    ];

    private static TypeUses[] Read(string file)
    {
        using var module = ModuleDefinition.ReadModule(file, new ReaderParameters { InMemory = true });
        return [.. module.GetTypes().GroupBy(GetName)
            .Where(parts => parts.Key.StartsWith("Ecom.", StringComparison.Ordinal))
            .Select(parts => new TypeUses(
                ReferenceTable.FindProject(parts.Key) ?? module.Assembly.Name.Name,
                parts.Key,
                [.. parts.SelectMany(GetMentions).Distinct().SelectMany(GetNames).Distinct()]))];
    }

    // Lambdas, iterators and async methods count for the type that they are written in.
    private static string GetName(TypeReference type) => type.FullName.Split("/<")[0].Replace('/', '+');

    private static IEnumerable<object?> GetMentions(TypeDefinition type) =>
    [
        type.BaseType,
        .. type.Interfaces.Select(one => one.InterfaceType),
        .. type.GenericParameters.SelectMany(one => one.Constraints),
        .. type.CustomAttributes,
        .. type.Properties.SelectMany(property => property.CustomAttributes),
        .. type.Fields.SelectMany(field => field.CustomAttributes),
        .. type.Fields.Select(field => field.FieldType),
        .. type.Methods.SelectMany(GetMentions),
    ];

    private static IEnumerable<object?> GetMentions(MethodDefinition method) =>
    [
        method.ReturnType,
        .. method.Parameters.Select(parameter => parameter.ParameterType),
        .. method.Parameters.SelectMany(parameter => parameter.CustomAttributes),
        .. method.GenericParameters.SelectMany(one => one.Constraints),
        .. method.CustomAttributes,
        .. method.Body?.Variables.Select(variable => variable.VariableType) ?? [],
        .. method.Body?.Instructions.Select(instruction => instruction.Operand).OfType<MemberReference>() ?? [],
    ];

    private static IEnumerable<string> GetNames(object? mention) => mention switch
    {
        GenericParameter => [],
        GenericParameterConstraint constraint => GetNames(constraint.ConstraintType),
        GenericInstanceType type => type.GenericArguments.Append(type.ElementType).SelectMany(GetNames),
        GenericInstanceMethod method => method.GenericArguments.Append(method.DeclaringType).SelectMany(GetNames),
        TypeSpecification type => GetNames(type.ElementType),
        TypeReference type => [GetName(type)],
        MemberReference member => GetNames(member.DeclaringType),
        CustomAttribute attribute => GetTypeArguments(attribute).Append(attribute.AttributeType).SelectMany(GetNames),
        _ => [],
    };

    // Reading the arguments of all attributes would load the assemblies of their enums.
    private static IEnumerable<object> GetTypeArguments(CustomAttribute attribute) =>
        attribute.Constructor.Parameters.Any(parameter => parameter.ParameterType.Name == nameof(System.Type))
            ? attribute.ConstructorArguments.Select(argument => argument.Value)
            : [];
}
