using Ecom.Api.Profiling;

namespace Ecom.Client;

// Changing a campaign needs the marketing scope.
public sealed partial class CustomerClient
{
    /// <summary>Checks whether an audience is large enough to show a campaign's effect.</summary>
    public Task<SizeCheck> PreviewCampaignAsync(
        CampaignRequest request, CancellationToken cancellation = default) =>
        _requests.SendAsync<SizeCheck>(HttpMethod.Post, "v1/campaigns/preview", request, cancellation);

    /// <summary>Creates a campaign. Its members can be listed once <see cref="Campaign.FilledAt"/> is set.</summary>
    public Task<Campaign> CreateCampaignAsync(CampaignRequest request, CancellationToken cancellation = default) =>
        _requests.PostOnceAsync<Campaign>("v1/campaigns", request, cancellation);

    /// <summary>Replaces the name, send date and window of a scheduled campaign.</summary>
    /// <remarks>Send every field, with its audience and control share. Without a send date, it starts now.</remarks>
    public Task<Campaign> UpdateCampaignAsync(
        Guid campaignId, CampaignRequest request, CancellationToken cancellation = default) =>
        _requests.SendAsync<Campaign>(HttpMethod.Put, $"v1/campaigns/{campaignId}", request, cancellation);

    /// <summary>Gets a campaign with its result.</summary>
    public Task<Campaign> GetCampaignAsync(Guid campaignId, CancellationToken cancellation = default) =>
        _requests.SendAsync<Campaign>(HttpMethod.Get, $"v1/campaigns/{campaignId}", null, cancellation);

    /// <summary>Cancels a scheduled or running campaign.</summary>
    public Task<Campaign> CancelCampaignAsync(Guid campaignId, CancellationToken cancellation = default) =>
        _requests.SendAsync<Campaign>(HttpMethod.Post, $"v1/campaigns/{campaignId}/cancel", null, cancellation);

    /// <summary>Lists all campaigns, newest first.</summary>
    public IAsyncEnumerable<Campaign> GetCampaignsAsync(CancellationToken cancellation = default) =>
        ReadPagesAsync<Campaign>("v1/campaigns", cancellation);

    /// <summary>Lists the members of a campaign who may be contacted.</summary>
    public IAsyncEnumerable<AudienceMember> GetCampaignMembersAsync(
        Guid campaignId, CancellationToken cancellation = default) =>
        ReadPagesAsync<AudienceMember>($"v1/campaigns/{campaignId}/members", cancellation);
}
