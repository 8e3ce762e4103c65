using Ecom.Api;
using Ecom.Console.Api;
using Ecom.Console.Sessions;

namespace Ecom.Console.Components;

/// <summary>Looks up contact details for one browser tab. The ids of one rendering share a request.</summary>
/// <remarks>Nothing is cached, so every page that shows them is audited.</remarks>
internal sealed class CustomerContacts(ServiceApi api, CurrentUser user)
{
    private readonly HashSet<string> _wanted = [];
    private Task<CustomerContact[]>? _lookup;

    /// <summary>Returns null if there are no details, the user lacks the permission, or ingestion is down.</summary>
    public async Task<CustomerContact?> FindAsync(string id)
    {
        if (!user.Can(Access.Contacts))
        {
            return null;
        }

        _wanted.Add(id);
        return Array.Find(await (_lookup ??= LookUpAsync()), contact => contact.CustomerId == id);
    }

    /// <summary>Returns the details together with the shipping addresses of the customer's payments.</summary>
    public async Task<CustomerContact?> FindBuyerAsync(string id) => user.Can(Access.Contacts)
        ? (await ReadAsync(new { customerIds = new[] { id }, shippingAddresses = true })).FirstOrDefault()
        : null;

    private async Task<CustomerContact[]> LookUpAsync()
    {
        await Task.Yield();
        var body = new { customerIds = _wanted.ToArray() };
        _wanted.Clear();
        _lookup = null;
        return await ReadAsync(body);
    }

    private async Task<CustomerContact[]> ReadAsync(object body)
    {
        try
        {
            return await api.Ingestion($"v1/customers/contacts").QueryAsync<CustomerContact[]>(body, default);
        }
        catch (ApiException)
        {
            return [];
        }
    }
}
