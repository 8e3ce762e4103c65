namespace Ecom.Import.Mappings;

/// <summary>An ambiguity in a file that the user must resolve.</summary>
/// <param name="Text">The prompt, with an example of an ambiguous value.</param>
/// <param name="Option">The command option that resolves it.</param>
/// <param name="Choices">The allowed answers.</param>
public sealed record FormatPrompt(string Text, string Option, IReadOnlyList<string> Choices)
{
    public const string AnswerOption = "--answer";

    private const int MaxShownChoices = 24;

    /// <summary>The key of the answer in <see cref="ReadOptions.Answers"/>, such as "orders.csv:dates".</summary>
    public string Id { get; init; } = Option.TrimStart('-');

    /// <summary>The most likely choice; null if there is none. Nothing is imported with it until it is given.</summary>
    public string? Suggested { get; init; }

    /// <summary>Display texts by choice. A choice without one is displayed as it is.</summary>
    public IReadOnlyDictionary<string, string> Labels { get; init; } = new Dictionary<string, string>();

    /// <summary>Creates a question that has no command option of its own.</summary>
    public static FormatPrompt Create(string id, string text, params (string Choice, string Label)[] choices) =>
        new(text, AnswerOption, [.. choices.Select(one => one.Choice).Distinct()])
        {
            Id = id,
            Labels = choices.DistinctBy(one => one.Choice).ToDictionary(),
        };

    /// <summary>Returns the question with its choices and the option that answers it.</summary>
    public string Describe()
    {
        if (Option != AnswerOption)
        {
            return $"{Text} Say {Option} {string.Join(" or ", Choices)}.";
        }

        // The user pastes this into a shell, and it contains text from the file.
        var answer = $"{Id}={Suggested ?? (Choices is [var only] ? only : "CHOICE")}"
            .Replace("'", @"'\''", StringComparison.Ordinal);
        var choices = Choices.Select(choice => Labels.GetValueOrDefault(choice, choice) is var label
            && label.StartsWith(choice, StringComparison.Ordinal) ? label : $"{choice}: {label}");
        choices = Choices.Count <= MaxShownChoices + 2 ? choices
            : [.. choices.Take(MaxShownChoices), "…", choices.Last()];
        return $"{Text}\n    {string.Join("\n    ", choices)}\n  Say {Option} '{answer}'.";
    }
}
