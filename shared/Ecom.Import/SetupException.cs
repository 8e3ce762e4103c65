using Ecom.Import.Mappings;

namespace Ecom.Import;

/// <summary>A problem with the environment or the user's input. The message says how to fix it.</summary>
public sealed class SetupException(string message, Exception? inner = null) : Exception(message, inner)
{
    /// <summary>The questions whose answers would solve the problem; empty for other problems.</summary>
    public IReadOnlyList<FormatPrompt> Prompts { get; init; } = [];
}
