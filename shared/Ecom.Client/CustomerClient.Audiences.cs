using System.Runtime.CompilerServices;
using Ecom.Api.Profiling;

namespace Ecom.Client;

// Changing an audience needs the marketing scope.
public sealed partial class CustomerClient
{
    /// <summary>Lists the templates of standard audiences.</summary>
    public Task<IReadOnlyList<AudienceTemplate>> GetAudienceTemplatesAsync(CancellationToken cancellation = default) =>
        _requests.SendAsync<IReadOnlyList<AudienceTemplate>>(
            HttpMethod.Get, "v1/audiences/templates", null, cancellation);

    /// <summary>Counts the customers who match a condition and have consented to the purpose.</summary>
    public Task<AudiencePreviewResponse> PreviewAudienceAsync(
        string purpose, string condition, CancellationToken cancellation = default) =>
        _requests.SendAsync<AudiencePreviewResponse>(
            HttpMethod.Post, "v1/audiences/preview", new { purpose, condition }, cancellation);

    /// <summary>Creates an audience. Its members are complete once <see cref="Audience.FilledAt"/> is set.</summary>
    public Task<AudienceSaved> CreateAudienceAsync(AudienceRequest request, CancellationToken cancellation = default) =>
        _requests.PostOnceAsync<AudienceSaved>("v1/audiences", request, cancellation);

    /// <summary>Changes the name and condition of an audience. Send its purpose and control share too.</summary>
    public Task<AudienceSaved> UpdateAudienceAsync(
        Guid audienceId, AudienceRequest request, CancellationToken cancellation = default) =>
        _requests.SendAsync<AudienceSaved>(HttpMethod.Put, $"v1/audiences/{audienceId}", request, cancellation);

    /// <summary>Gets an audience with its size.</summary>
    public Task<Audience> GetAudienceAsync(Guid audienceId, CancellationToken cancellation = default) =>
        _requests.SendAsync<Audience>(HttpMethod.Get, $"v1/audiences/{audienceId}", null, cancellation);

    /// <summary>Retires an audience, unless another one refers to it.</summary>
    public Task<Audience> RetireAudienceAsync(Guid audienceId, CancellationToken cancellation = default) =>
        _requests.SendAsync<Audience>(HttpMethod.Post, $"v1/audiences/{audienceId}/retire", null, cancellation);

    /// <summary>Lists the active audiences.</summary>
    public IAsyncEnumerable<Audience> GetAudiencesAsync(CancellationToken cancellation = default) =>
        ReadPagesAsync<Audience>("v1/audiences", cancellation);

    /// <summary>Lists the members of an audience, without its control group.</summary>
    public IAsyncEnumerable<AudienceMember> GetAudienceMembersAsync(
        Guid audienceId, CancellationToken cancellation = default) =>
        ReadPagesAsync<AudienceMember>($"v1/audiences/{audienceId}/members", cancellation);

    private async IAsyncEnumerable<T> ReadPagesAsync<T>(
        string path, [EnumeratorCancellation] CancellationToken cancellation)
    {
        for (var cursor = ""; cursor is not null;)
        {
            var page = await _requests.SendAsync<Page<T>>(
                HttpMethod.Get, $"{path}?limit=1000&cursor={Uri.EscapeDataString(cursor)}", null, cancellation);
            foreach (var item in page.Items)
            {
                yield return item;
            }

            cursor = page.Next;
        }
    }
}
