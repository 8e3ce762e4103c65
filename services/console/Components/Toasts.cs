namespace Ecom.Console.Components;

/// <summary>Reports the outcome of an action at the bottom of the page.</summary>
/// <remarks>MudBlazor's snackbar writes an inline style sheet, which the content security policy forbids.</remarks>
internal sealed class Toasts
{
    public event Action<string, Tone>? Shown;

    public void Show(string message, Tone tone = Tone.Good) => Shown?.Invoke(message, tone);
}
