using Ecom.Api.Ingestion;
using Ecom.Console.Api;

namespace Ecom.Console.Components;

/// <summary>Looks up product names for one browser tab. The ids of one rendering share their requests.</summary>
internal sealed class ProductNames(ServiceApi api)
{
    // Even the longest ids fit into a request line when they are escaped.
    private const int MaxQueryLength = 4_000;
    private const int MaxIdsPerRequest = 200;
    private const int MaxKnownNames = 5_000;

    private readonly Dictionary<string, string> _known = [];
    private HashSet<string> _wanted = [];
    private Task<Dictionary<string, string>>? _lookup;

    /// <summary>Returns the names by id. An id is missing if it is unknown or the catalogue is unavailable.</summary>
    public async Task<IReadOnlyDictionary<string, string>> GetAsync(params IEnumerable<string> ids)
    {
        var wanted = ids.ToHashSet();
        var names = wanted.Where(_known.ContainsKey).ToDictionary(id => id, id => _known[id]);
        if (names.Count < wanted.Count)
        {
            _wanted.UnionWith(wanted.Except(names.Keys));
            var found = await (_lookup ??= LookUpAsync());
            foreach (var id in wanted.Where(found.ContainsKey))
            {
                names[id] = found[id];
            }
        }

        return names;
    }

    private async Task<Dictionary<string, string>> LookUpAsync()
    {
        await Task.Yield();
        var (ids, found) = (new Queue<string>(_wanted), new Dictionary<string, string>());
        (_wanted, _lookup) = ([], null);
        if (_known.Count > MaxKnownNames)
        {
            _known.Clear();
        }

        try
        {
            while (ids.Count > 0)
            {
                foreach (var product in await TakeRequest(ids).GetAsync<CatalogueEntry[]>())
                {
                    _known[product.ProductId] = found[product.ProductId] = product.Name;
                }
            }
        }
        catch (ApiException)
        {
            // The page is still useful with ids in place of names.
        }

        return found;
    }

    private Resource TakeRequest(Queue<string> ids)
    {
        var request = api.Ingestion($"v1/products").With("limit", MaxIdsPerRequest);
        for (var count = 0; count < MaxIdsPerRequest && ids.Count > 0 && request.Path.Length < MaxQueryLength; count++)
        {
            request = request.With("id", ids.Dequeue());
        }

        return request;
    }
}
