using Ecom.Api.Recommendation;
using Ecom.Console.Api;

namespace Ecom.Console.Recommendations;

/// <summary>Whose list to preview, and where. The product is the one on the page or in the cart.</summary>
public sealed record Visit(
    string Placement, string? CustomerId = null, string? AnonymousId = null, string? ProductId = null)
{
    public string? Filter { get; init; }

    public string? Language { get; init; }

    public Task<Preview> PreviewAsync(ServiceApi api, RulePlan? rule, CancellationToken cancellation) =>
        At(api, "preview").With("productId", ProductId)
            .QueryAsync<Preview>(new PreviewRequest { Rule = rule }, cancellation);

    public Resource Explain(ServiceApi api, string productId) =>
        At(api, "explain").With("cart", ProductId).With("productId", productId);

    private Resource At(ServiceApi api, string operation) => api.Recommendation($"v1/recommendations/{operation}")
        .With("filter", Filter).With("language", Language)
        .With("placement", Placement).With("customerId", CustomerId).With("anonymousId", AnonymousId);
}
