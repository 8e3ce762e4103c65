using Microsoft.AspNetCore.Components;

namespace Ecom.Console.Components;

/// <summary>A column of a data table.</summary>
public sealed class Column<T> : IComponent
{
    [Parameter, EditorRequired]
    public string Title { get; set; } = "";

    /// <summary>The value to show, export and sort by. A column without one, as for buttons, is not exported.</summary>
    [Parameter]
    public Func<T, object?>? Value { get; set; }

    /// <summary>The content of a cell, instead of the formatted value.</summary>
    [Parameter]
    public RenderFragment<T>? ChildContent { get; set; }

    /// <summary>The field for the service's <c>sort</c> parameter. Tables with Items sort by any value.</summary>
    [Parameter]
    public string? Sort { get; set; }

    [Parameter]
    public ColumnKind Kind { get; set; }

    /// <summary>The definition of the figure, shown when the pointer rests on the title.</summary>
    [Parameter]
    public string? Help { get; set; }

    /// <summary>Whether the column appears only in the CSV file.</summary>
    [Parameter]
    public bool ExportOnly { get; set; }

    [CascadingParameter]
    private List<Column<T>> Columns { get; set; } = null!;

    public void Attach(RenderHandle renderHandle)
    {
    }

    // Columns have delegates as parameters, so this runs in their order whenever the table renders.
    public Task SetParametersAsync(ParameterView parameters)
    {
        parameters.SetParameterProperties(this);
        Columns.Add(this);
        return Task.CompletedTask;
    }
}

/// <summary>How a column formats and aligns its values.</summary>
public enum ColumnKind
{
    Text,
    Number,

    /// <summary>Minor units of the shop's currency.</summary>
    Money,

    /// <summary>A share between 0 and 1.</summary>
    Percent,

    /// <summary>The id of a product, shown as a link with its name.</summary>
    Product,

    /// <summary>Buttons, under a title that only screen readers announce.</summary>
    Actions,
}
