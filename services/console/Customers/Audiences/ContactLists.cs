using Ecom.Api.Profiling;
using Ecom.Console.Api;

namespace Ecom.Console.Customers.Audiences;

/// <summary>Loads audiences and campaigns.</summary>
internal static class ContactLists
{
    /// <summary>Follows the cursor of one of profiling's lists to its end.</summary>
    public static async Task<List<T>> ReadAllAsync<T>(Resource list, CancellationToken cancellation)
    {
        var all = new List<T>();
        Page<T>? page = null;
        do
        {
            page = await list.With("cursor", page?.Next).GetAsync<Page<T>>(cancellation);
            all.AddRange(page.Items);
        }
        while (page.Next is not null);

        return all;
    }

    /// <summary>Returns the ids and labels of the open campaigns and the audiences.</summary>
    public static async Task<(string, string)[]> ReadOptionsAsync(ServiceApi api, CancellationToken cancellation)
    {
        var campaigns = await ReadAllAsync<Campaign>(api.Profiling($"v1/campaigns"), cancellation);
        var audiences = await ReadAllAsync<Audience>(api.Profiling($"v1/audiences"), cancellation);
        return
        [
            .. campaigns.Where(one => one.IsOpen).Select(one => ($"{one.CampaignId}", $"Campaign: {one.Name}")),
            .. audiences.Select(one => ($"{one.AudienceId}", $"Audience: {one.Name}")),
        ];
    }
}
