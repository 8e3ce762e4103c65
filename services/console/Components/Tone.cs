namespace Ecom.Console.Components;

/// <summary>What the colour of a badge, notice or figure means.</summary>
public enum Tone
{
    Neutral,
    Info,
    Good,
    Warning,
    Bad,
}
