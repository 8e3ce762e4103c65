using System.Security.Claims;
using Ecom.Api;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Shops;

namespace Ecom.Profiling.Audiences;

/// <summary>Fetches contact details from ingestion for an export. Profiling never stores them.</summary>
internal sealed class MemberContacts(IHttpClientFactory clients, Shop shop)
{
    /// <summary>Returns why the caller cannot have contact details now, or null.</summary>
    public async Task<IResult?> CheckAsync(ClaimsPrincipal caller, CancellationToken cancellation)
    {
        if (!caller.HasScope(Scopes.Contacts))
        {
            return ApiErrors.Create(
                StatusCodes.Status403Forbidden, "Contact details need the scope contacts, or the role support.");
        }

        if (shop.Description.StoreContacts is not true)
        {
            return ApiErrors.Conflict("The shop stores no contact details. An admin can turn them on in its settings.");
        }

        try
        {
            await ReadAsync([], cancellation);
            return null;
        }
        catch (Exception) when (!cancellation.IsCancellationRequested)
        {
            return ApiErrors.Create(
                StatusCodes.Status503ServiceUnavailable,
                "Ingestion is unavailable. Try again later, or export without contact details.");
        }
    }

    public async Task<Dictionary<string, CustomerContact>> ReadAsync(
        IEnumerable<string> customerIds, CancellationToken cancellation)
    {
        using var response = await clients.CreateClient("Ingestion")
            .PostAsJsonAsync("v1/contacts/details", new { customerIds }, cancellation);
        var found = await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<CustomerContact[]>(cancellation);
        return found!.ToDictionary(contact => contact.CustomerId);
    }
}
