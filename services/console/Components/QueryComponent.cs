using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Routing;

namespace Ecom.Console.Components;

/// <summary>A part of a page that reads the address, and renders again when it changes.</summary>
/// <remarks>
/// Only pages use SupplyParameterFromQuery, because Blazor fails if a change of the query adds a component that does.
/// </remarks>
public abstract class QueryComponent : ComponentBase, IDisposable
{
    [Inject]
    private NavigationManager Location { get; set; } = null!;

    public void Dispose()
    {
        Location.LocationChanged -= OnNavigated;
        GC.SuppressFinalize(this);
    }

    protected override void OnInitialized() => Location.LocationChanged += OnNavigated;

    private void OnNavigated(object? sender, LocationChangedEventArgs change) => StateHasChanged();
}
