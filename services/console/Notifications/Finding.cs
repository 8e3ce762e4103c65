namespace Ecom.Console.Notifications;

/// <summary>One thing that is worth a message.</summary>
/// <param name="Key">It stays the same for as long as the incident lasts.</param>
internal sealed record Finding(string Key, string Title, string Path, params string[] Lines)
{
    private const int MaxListed = 10;

    /// <summary>Combines the findings of a topic, which are given with the most important first.</summary>
    public static Message ToMessage(Finding[] findings)
    {
        var first = findings[0];
        if (findings.Length == 1)
        {
            return new Message(first.Title, first.Lines, first.Path);
        }

        var lines = findings.Take(MaxListed).Select(one => $"- {one.Title}. {string.Join(' ', one.Lines)}").ToList();
        if (findings.Length > MaxListed)
        {
            lines.Add($"The console lists {Format.Count(findings.Length - MaxListed)} more.");
        }

        return new Message($"{first.Title}, and {Format.Count(findings.Length - 1)} more", [.. lines], first.Path);
    }
}
