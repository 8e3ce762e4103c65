namespace Ecom.Testing.Compatibility;

/// <summary>One part of a public interface, such as a field of a response or an option of a command.</summary>
/// <param name="Owner">The route, object, type or command that it belongs to.</param>
/// <param name="Name">Its name, which is unique within the owner.</param>
/// <param name="Traits">Words that describe it, such as its type and its values. Spaces separate them.</param>
public sealed record Member(string Owner, string Name, string Traits = "");

/// <summary>Compares an interface with its file in tests/released. See docs/contribute/release.md.</summary>
public static class Snapshot
{
    private const string Indent = "  ";

    // These traits demand something of the caller, so a member may lose them but not gain them.
    private static readonly string[] _demands = ["required", "nullable", "optional"];

    /// <summary>Asserts that nothing released is broken, and then refreshes the file if a release asks to.</summary>
    public static void Check(string root, string name, IEnumerable<Member> current) => CheckFile(
        Path.Combine(root, "tests", "released", $"{name}.txt"),
        [.. current],
        update: Environment.GetEnvironmentVariable("ECOM_UPDATE_RELEASED") == "1");

    public static void CheckFile(string path, Member[] current, bool update)
    {
        var breaks = string.Join('\n', FindBreaks([.. Read(path)], current));
        Xunit.Assert.True(breaks.Length == 0, $"This breaks what {path} lists as released:\n{breaks}");
        if (update)
        {
            File.WriteAllLines(path, Format(current));
        }
    }

    public static IEnumerable<string> FindBreaks(Member[] released, Member[] current)
    {
        var unmatched = current.ToDictionary(member => (member.Owner, member.Name));
        foreach (var member in released)
        {
            var changes = unmatched.Remove((member.Owner, member.Name), out var now)
                ? FindChanges(GetTraits(member), GetTraits(now))
                : ["is gone"];
            foreach (var change in changes)
            {
                yield return $"{member.Owner}: {member.Name} {change}";
            }
        }

        var owners = released.Select(member => member.Owner).ToHashSet();
        foreach (var added in unmatched.Values)
        {
            if (owners.Contains(added.Owner) && GetTraits(added).Contains("required"))
            {
                yield return $"{added.Owner}: {added.Name} is new and required";
            }
        }
    }

    /// <summary>Returns a trait if it applies, and otherwise an empty string.</summary>
    public static string When(bool applies, string trait) => applies ? trait : "";

    private static IEnumerable<string> FindChanges(string[] before, string[] now) =>
    [
        .. before.Except(now).Except(_demands).Select(trait => $"has lost '{trait}'"),
        .. now.Except(before).Intersect(_demands).Select(trait => $"has become {trait}"),
    ];

    private static string[] GetTraits(Member member) => member.Traits.Split(' ', StringSplitOptions.RemoveEmptyEntries);

    private static IEnumerable<Member> Read(string path)
    {
        var owner = "";
        foreach (var line in File.ReadLines(path))
        {
            if (line.StartsWith(Indent, StringComparison.Ordinal))
            {
                var parts = line[Indent.Length..].Split(": ", 2);
                yield return new Member(owner, parts[0], parts.ElementAtOrDefault(1) ?? "");
            }
            else
            {
                owner = line;
            }
        }
    }

    private static IEnumerable<string> Format(Member[] members) => members
        .GroupBy(member => member.Owner, Format)
        .OrderBy(lines => lines.Key, StringComparer.Ordinal)
        .SelectMany(lines => lines.Order(StringComparer.Ordinal).Prepend(lines.Key));

    private static string Format(Member member) =>
        $"{Indent}{member.Name}: {string.Join(' ', GetTraits(member))}".TrimEnd(' ', ':');
}
