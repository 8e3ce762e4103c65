using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json.Serialization;
using Ecom.Contracts.Orders;
using Ecom.UnitTests.Contracts;

namespace Ecom.UnitTests.Architecture;

/// <summary>Contracts have a shape that can gain fields without breaking a reader.</summary>
public sealed class ShapeTests
{
    [Fact]
    public void Contracts_are_sealed_records_with_init_properties_only() =>
        Guard.Holds(typeof(OrderPlaced).Assembly.GetTypes().Where(IsWritten).SelectMany(NoContract));

    [Fact]
    [Trait("Category", "Slow")]
    public void A_contract_of_another_shape_is_caught()
    {
        (string Source, string Because)[] cases =
        [
            ("public record A { public int X { get; init; } }", "sealed"),
            ("internal sealed record A { public int X { get; init; } }", "public"),
            ("public sealed class A { public int X { get; init; } }", "record"),
            ("public interface A { int X { get; } }", "record"),
            ("public sealed record A { public int X { get; set; } }", "init"),
            ("public sealed record A { public int X => 1; }", "init"),
            ("public sealed record A { public int X; }", "field"),
            ("public sealed record A { public int X { get; init; } public int M() => X; }", "method"),
            ("public sealed record A(int X);", "positional"),
            ("public sealed record A : IComparable<A> { public int CompareTo(A? other) => 0; }", "inherit"),
        ];
        using var planted = new PlantedAssembly("Ecom.Contracts", "Planted", cases.Select(one => one.Source));
        Assert.All(cases, (one, i) => Assert.Contains(
            planted.Types(i).Where(IsWritten).SelectMany(NoContract),
            violation => violation.Contains(one.Because, StringComparison.Ordinal)));
    }

    [Fact]
    [Trait("Category", "Slow")]
    public void A_valid_contract_passes()
    {
        const string Source = """
            public sealed record A { public required string X { get; init; } public B? Y { get; init; } }
            public enum B { C }
            """;
        using var planted = new PlantedAssembly("Ecom.Contracts", "Planted", [Source]);
        Assert.Empty(planted.Types(0).Where(IsWritten).SelectMany(NoContract));
    }

    // A JSON converter for a contract is not itself a contract.
    private static bool IsWritten(Type type) =>
        type.Namespace?.StartsWith("Ecom.", StringComparison.Ordinal) == true
        && !type.IsAssignableTo(typeof(JsonConverter))
        && !type.IsDefined(typeof(CompilerGeneratedAttribute));

    private static IEnumerable<string> NoContract(Type type)
    {
        if (!type.IsVisible)
        {
            yield return $"{type}: a contract is public.";
        }

        if (type.IsEnum)
        {
            yield break;
        }

        if (!Messages.IsRecord(type))
        {
            yield return $"{type}: a contract is a record or an enum, nothing else.";
            yield break;
        }

        if (!type.IsSealed)
        {
            yield return $"{type}: a contract is sealed.";
        }

        var equatable = typeof(IEquatable<>).MakeGenericType(type);
        if (type.BaseType != typeof(object) || type.GetInterfaces().Any(one => one != equatable))
        {
            yield return $"{type}: a contract does not inherit.";
        }

        foreach (var violation in WrongMembers(type))
        {
            yield return $"{type}{violation}";
        }
    }

    private static IEnumerable<string> WrongMembers(Type type)
    {
        const BindingFlags Declared =
            BindingFlags.Public | BindingFlags.Instance | BindingFlags.Static | BindingFlags.DeclaredOnly;
        foreach (var field in type.GetFields(Declared))
        {
            yield return $".{field.Name}: a public field; a contract has init properties.";
        }

        foreach (var property in type.GetProperties(Declared).Where(property => !IsInit(property)))
        {
            yield return $".{property.Name}: not an init property.";
        }

        foreach (var method in type.GetMethods(Declared).Where(method =>
            !method.IsSpecialName && !method.IsDefined(typeof(CompilerGeneratedAttribute))))
        {
            yield return $".{method.Name}: a method; a contract has init properties only.";
        }

        if (type.GetConstructors().Any(constructor => constructor.GetParameters().Length > 0))
        {
            yield return ": positional; a contract has init properties, so that adding one breaks nobody.";
        }
    }

    private static bool IsInit(PropertyInfo property) =>
        property.SetMethod?.ReturnParameter.GetRequiredCustomModifiers().Contains(typeof(IsExternalInit)) == true;
}
