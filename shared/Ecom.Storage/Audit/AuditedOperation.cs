using System.Text.Json.Nodes;
using Ecom.Hosting.OpenApi;
using Microsoft.AspNetCore.Builder;
using Microsoft.OpenApi;

namespace Ecom.Storage.Audit;

/// <summary>Marks an endpoint whose changes are recorded.</summary>
internal sealed record AuditedOperation;

/// <summary>Declares audited endpoints.</summary>
public static class AuditedOperationExtensions
{
    /// <summary>
    /// Sets the <see cref="AuditContext"/> for the endpoint, whose code must call <see cref="AuditWriter.AuditAsync"/>
    /// in the transaction of its change. The OpenAPI document marks the operation with <c>x-audited</c>.
    /// </summary>
    public static RouteHandlerBuilder Audited(this RouteHandlerBuilder endpoint) => endpoint
        .WithMetadata(new AuditedOperation())
        .ProducesErrors(412)
        .AddOpenApiOperationTransformer((operation, _, _) =>
        {
            operation.Extensions ??= new Dictionary<string, IOpenApiExtension>();
            operation.Extensions["x-audited"] = new JsonNodeExtension(JsonValue.Create(true));
            return Task.CompletedTask;
        });
}
