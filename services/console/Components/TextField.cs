using MudBlazor;

namespace Ecom.Console.Components;

/// <summary>A text input in the console's style.</summary>
public sealed class TextField : MudTextField<string>
{
    public TextField() => (Variant, Margin, ShrinkLabel, Immediate) = (Variant.Outlined, Margin.Dense, true, true);
}
