using System.Text.RegularExpressions;

namespace Ecom.Cli.Testing;

/// <summary>The declarations and references of one C# source file.</summary>
internal sealed partial class SourceFile
{
    private readonly string _text;
    private readonly string _namespace;
    private readonly HashSet<string> _declared;
    private readonly HashSet<string> _words;
    private readonly HashSet<string> _namespaces;
    private readonly HashSet<string> _quoted;

    public SourceFile(string text)
    {
        _text = text;
        _namespace = Namespace().Match(text).Groups[1].Value;
        _declared = [.. Captured(Declaration()), .. Captured(ExtensionMethod())];
        _words = [.. Word().Matches(text).Select(word => word.Value)];
        _namespaces = [.. Captured(UsedNamespace())];
        _quoted = [.. Captured(Quoted()).SelectMany(path => path.Split(path.EndsWith('.') ? '.' : '/'))];
        TestClasses = Test().IsMatch(text)
            ? [.. _declared.Where(name => name.EndsWith("Tests", StringComparison.Ordinal)).Select(Qualified)]
            : [];
    }

    /// <summary>The full names of the test classes in this file.</summary>
    public IReadOnlyList<string> TestClasses { get; }

    /// <summary>Returns whether the file uses a namespace or one nested in it.</summary>
    public bool Uses(string name) =>
        _namespaces.Any(used => IsIn(used, name));

    /// <summary>Returns whether the file uses a type or extension method of another file.</summary>
    public bool Uses(SourceFile other) =>
        other._declared.Any(name => _words.Contains(name)
            && (IsIn(_namespace, other._namespace)
                || Uses(other._namespace)
                || _text.Contains($"{other._namespace.Split('.')[^1]}.{name}", StringComparison.Ordinal)));

    /// <summary>Returns whether a string literal names a file or folder: alone, in a path or as a resource.</summary>
    public bool Quotes(string name) => _quoted.Contains(name);

    private static bool IsIn(string name, string outer) =>
        name == outer || name.StartsWith(outer + ".", StringComparison.Ordinal);

    private string Qualified(string name) => $"{_namespace}.{name}";

    private IEnumerable<string> Captured(Regex pattern) =>
        pattern.Matches(_text).Select(match => match.Groups[1].Value);

    [GeneratedRegex(@"^namespace ([\w.]+)", RegexOptions.Multiline)]
    private static partial Regex Namespace();

    [GeneratedRegex(@"^(?:[a-z]+ )*(?:class|record|struct|interface|enum) (\w+)", RegexOptions.Multiline)]
    private static partial Regex Declaration();

    [GeneratedRegex(@" static [^=;(]* (\w+)(?:<[^>]*>)?\(\s*this ")]
    private static partial Regex ExtensionMethod();

    [GeneratedRegex("\"([^\"\\s]+)\"")]
    private static partial Regex Quoted();

    [GeneratedRegex(@"\w+")]
    private static partial Regex Word();

    [GeneratedRegex(@"(?<![\w.])(Ecom(?:\.\w+)+)")]
    private static partial Regex UsedNamespace();

    [GeneratedRegex(@"\[(?:Fact|Theory)\b")]
    private static partial Regex Test();
}
