using Ecom.Hosting.Keys;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Npgsql;

namespace Ecom.Storage.Erasure;

/// <summary>Reports whether this service has erased a customer.</summary>
public static class ErasureEndpoints
{
    /// <summary>Maps the endpoint.</summary>
    /// <param name="app">The service's routes.</param>
    /// <param name="getStoredId">Converts a customer's id, if the service stores it in another form.</param>
    public static void MapErasureStatus(this IEndpointRouteBuilder app, Func<string, string>? getStoredId = null)
    {
        app.MapGet("/v1/customers/{customerId}/erasure", GetErasureStatus).WithName(nameof(GetErasureStatus))
            .WithTags("Privacy").RequireScope(Scopes.Privacy)
            .WithSummary("Returns whether this service has finished erasing a customer.");

        async Task<ErasureStatus> GetErasureStatus(
            string customerId, NpgsqlDataSource database, ErasedIds erased, CancellationToken cancellation)
        {
            await using var connection = await database.OpenConnectionAsync(cancellation);
            var id = getStoredId?.Invoke(customerId) ?? customerId;
            return new ErasureStatus(await erased.ReadFinishedAtAsync(connection, id, cancellation));
        }
    }
}

/// <summary>The state of a customer's erasure in one service.</summary>
/// <param name="FinishedAt">When the service finished. Null if no erasure was requested, or it is not finished.</param>
public sealed record ErasureStatus(DateTimeOffset? FinishedAt);
