using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace Ecom.UnitTests.Client;

/// <summary>The examples in the documentation compile unchanged in a new console program.</summary>
[Trait("Category", "Slow")]
public sealed partial class ReadmeTests
{
    // The implicit usings of a new SDK project.
    private const string Usings = """
        global using System;
        global using System.Collections.Generic;
        global using System.IO;
        global using System.Linq;
        global using System.Net.Http;
        global using System.Net.Http.Json;
        global using System.Threading;
        global using System.Threading.Tasks;

        """;

    [Theory]
    [InlineData("README.md")]
    [InlineData("shared/Ecom.Client/README.md")]
    public void The_example_of_a_page_compiles(string page) =>
        Assert.Empty(Diagnose(string.Join('\n', Examples(page))));

    [Theory]
    [InlineData("CS0117", "using Ecom.Client;\nvar asked = new RecommendationQuestion { Nothing = 1 };")]
    [InlineData("CS0246", "Console.WriteLine(new RecommendationQuestion());")]
    [InlineData("CS8600", "using Ecom.Client;\nstring key = Environment.GetEnvironmentVariable(\"KEY\");")]
    public void An_example_that_does_not_compile_is_caught(string code, string source) =>
        Assert.Contains(Diagnose(source), complaint => complaint.Contains(code, StringComparison.Ordinal));

    private static IEnumerable<string> Examples(string page) =>
        Example().Matches(Repository.Read(page)).Select(match => match.Groups[1].Value);

    private static IEnumerable<string> Diagnose(string source) => CSharpCompilation
        .Create(
            "Example",
            [CSharpSyntaxTree.ParseText(Usings), CSharpSyntaxTree.ParseText(source)],
            ((string)AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")!)
                .Split(Path.PathSeparator)
                .Where(path => Path.GetFileName(path) is { } name
                    && (name.StartsWith("System.", StringComparison.Ordinal)
                        || name.StartsWith("Microsoft.Extensions.", StringComparison.Ordinal)
                        || name is "Ecom.Client.dll" or "Ecom.Api.dll" or "netstandard.dll"))
                .Select(path => MetadataReference.CreateFromFile(path)),
            new CSharpCompilationOptions(
                OutputKind.ConsoleApplication, nullableContextOptions: NullableContextOptions.Enable))
        .GetDiagnostics()
        .Where(diagnostic => diagnostic.Severity >= DiagnosticSeverity.Warning)
        .Select(diagnostic => diagnostic.ToString());

    [GeneratedRegex("```csharp\n(.*?)```", RegexOptions.Singleline)]
    private static partial Regex Example();
}
