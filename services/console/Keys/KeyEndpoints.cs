using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Shops.Cleaning;
using Ecom.Storage.Audit;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Console.Keys;

/// <summary>Lists and changes API keys. All services apply a change within seconds.</summary>
internal static class KeyEndpoints
{
    private static readonly SortFields<Func<KeyView, object?>> _sortFields = new(
        ("name", key => key.Name),
        ("status", key => key.Status),
        ("createdAt", key => key.CreatedAt),
        ("expiresAt", key => key.ExpiresAt));

    public static void MapKeys(this IEndpointRouteBuilder app)
    {
        app.ServiceProvider.GetRequiredService<KeyPublisher>().Map(app);
        var keys = app.MapGroup("").RequireScope(Scopes.Admin);
        keys.MapGet("/v1/keys", ListKeys)
            .WithParameter("search", "A part of the name or id, in any case.")
            .WithParameter("status", "Returns only the keys that are active, expired or revoked.")
            .WithParameter("services", "Whether to include the services' own keys.")
            .WithParameter("sort", _sortFields.Description)
            .WithSummary("Lists the API keys, including those of the key file.")
            .WithDescription("A created key stays listed for 90 days after it expires or is revoked.");
        keys.MapPost("/v1/keys", CreateKey).Audited()
            .Produces<CreatedKey>(201).ProducesErrors(409)
            .WithSummary("Creates a key and returns its secret.")
            .WithDescription($"At most {KeyRing.MaxActiveKeys} keys can be active, besides those of the key file.");
        keys.MapPut("/v1/keys/{id}", UpdateKey).Audited()
            .Produces<KeyView>().ProducesErrors(404, 409)
            .WithSummary("Replaces a key's scopes, origins, rate limits and expiry.");
        keys.MapPost("/v1/keys/{id}/rotate", RotateKey).Audited()
            .Produces<CreatedKey>(201).ProducesErrors(404, 409)
            .WithSummary("Creates a key with the same name and rights, and makes the old one expire.");
        keys.MapPost("/v1/keys/{id}/revoke", RevokeKey).Audited()
            .Produces<KeyView>().ProducesErrors(404, 409)
            .WithSummary("Revokes a key. This cannot be undone.");
    }

    private static async Task<Results<Ok<IReadOnlyList<KeyView>>, ValidationProblem>> ListKeys(
        KeyStore store,
        [AsParameters] OffsetPaging paging,
        CancellationToken cancellation,
        string? search = null,
        string? status = null,
        bool services = true,
        string sort = "name",
        int limit = 100)
    {
        var errors = Paging.Validate(limit);
        if (status is not (null or KeyView.Active or KeyView.Expired or KeyView.Revoked))
        {
            errors[nameof(status)] = ["Must be active, expired or revoked."];
        }

        if (errors.Count > 0)
        {
            return ApiErrors.Invalid(errors);
        }

        var keys = (await store.ListAsync(cancellation)).All
            .Where(key => status is null || key.Status == status)
            .Where(key => services || !key.Scopes.Contains(Scopes.Service))
            .Where(key => SearchWords.Match($"{key.Name} {key.Id}", search))
            .ToArray();
        paging.SetTotal(keys.Length);
        return TypedResults.Ok(
            paging.Page<KeyView>([.. _sortFields.Apply(keys, sort).Skip(paging.Offset).Take(limit)], limit));
    }

    private static Task<IResult> CreateKey(CreateKeyRequest request, HttpContext context) =>
        ChangeAsync(context, keys => keys.Create(request));

    private static Task<IResult> UpdateKey(string id, UpdateKeyRequest request, HttpContext context) =>
        ChangeAsync(context, keys => keys.Update(id, request));

    private static Task<IResult> RotateKey(string id, RotateKeyRequest request, HttpContext context) =>
        ChangeAsync(context, keys => keys.Rotate(id, request));

    private static Task<IResult> RevokeKey(string id, HttpContext context) =>
        ChangeAsync(context, keys => keys.Revoke(id));

    private static async Task<IResult> ChangeAsync(HttpContext context, Func<KeyRing, IResult> operation)
    {
        var (services, cancellation) = (context.RequestServices, context.RequestAborted);
        var response = await services.GetRequiredService<KeyStore>().ChangeAsync(operation, cancellation);

        // The caller needs the new secret even if this fails. The publisher tries again within seconds.
        await services.GetRequiredService<KeyPublisher>().ReloadAsync(cancellation)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        context.Response.Headers.CacheControl = "no-store";
        return response;
    }
}
