using Ecom.Console.Api;
using Microsoft.JSInterop;

namespace Ecom.Console.Components;

/// <summary>Sends files to the user's browser.</summary>
internal sealed class Downloads(IJSRuntime browser)
{
    public async Task SaveAsync(string name, byte[] content)
    {
        using var stream = new DotNetStreamReference(new MemoryStream(content));
        await browser.InvokeVoidAsync("saveFile", name, stream);
    }

    /// <summary>Downloads a service's response.</summary>
    public async Task SaveAsync(string name, Resource resource)
    {
        using var response = await resource.Api.SendAsync(resource, HttpMethod.Get, null, CancellationToken.None);
        await SaveAsync(name, await response.Content.ReadAsByteArrayAsync());
    }
}
