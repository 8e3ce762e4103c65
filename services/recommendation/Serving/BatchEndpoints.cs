using System.Buffers;
using System.ComponentModel.DataAnnotations;
using System.Text.Json;
using System.Text.Json.Serialization;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Recommendation.Requests;
using Ecom.Recommendation.Settings;
using Microsoft.AspNetCore.Mvc;

namespace Ecom.Recommendation.Serving;

/// <summary>The endpoint that serves all placements of a page in one call.</summary>
internal static class BatchEndpoints
{
    private const int MaxPlacements = 10;

    public static void MapBatches(this IEndpointRouteBuilder app) =>
        app.MapPost("/v1/recommendations/batch", GetRecommendationBatch)
            .Produces<RecommendationBatch>()
            .ProducesValidationProblem()
            .WithSummary("Returns recommendations for several placements, without repeating a product.")
            .WithDescription("Earlier placements choose first. Any parameter of GET /v1/recommendations at the top "
                + "level is a default for all placements. A placement that fails has an `error` and does not affect "
                + "the others. Each placement counts as one request for rate limits.")
            .RequireScope(Scopes.Read, Scopes.Collect, Scopes.Recommend, Scopes.View)
            .WithShortPath()
            .AllowPages();

    private static async Task<IResult> GetRecommendationBatch(
        Recommendations recommendations,
        RequestValidator validator,
        CurrentSettings settings,
        HttpContext http,
        BatchRequest batch)
    {
        if (batch.Placements is not { Length: > 0 and <= MaxPlacements } placements)
        {
            return ApiErrors.Invalid("placements", $"Must have 1 to {MaxPlacements} entries.");
        }

        // One snapshot keeps the visitor on the same side of the control group in all placements.
        var (snapshot, entries) = (settings.Now, new List<Entry>());
        foreach (var placement in placements)
        {
            var parameters = batch.Read(placement);
            var problem = entries.Count == 0 ? null : http.CountExtraRequest()?.ProblemDetails;
            var request = problem is null ? validator.Validate(parameters, snapshot, http.User, out problem) : null;
            entries.Add(new Entry(parameters.Query.Placement ?? "home", request, problem));
        }

        RecommendationRequest[] valid = [.. entries.Select(one => one.Request).OfType<RecommendationRequest>()];
        return Write(entries, new(valid is [] ? [] : await recommendations.RecommendAllAsync(valid)));
    }

    private static Utf8Response Write(List<Entry> entries, Queue<Utf8Response> responses)
    {
        var buffer = new ArrayBufferWriter<byte>();
        using var json = new Utf8JsonWriter(buffer);
        json.WriteStartObject();
        json.WriteStartArray("results"u8);
        foreach (var entry in entries)
        {
            if (entry.Problem is null)
            {
                responses.Dequeue().MoveTo(json);
                continue;
            }

            // It has the fields of an empty response, so that a page needs no special case.
            var failure = new
            {
                RecommendationId = "",
                entry.Placement,
                Source = "none",
                Personalised = false,
                Items = Array.Empty<object>(),
                Model = (object?)null,
                Degraded = false,
                Error = ToError(entry.Problem),
            };
            JsonSerializer.Serialize(json, failure, JsonSerializerOptions.Web);
        }

        json.WriteEndArray();
        json.WriteEndObject();
        json.Flush();
        return new Utf8Response(buffer.WrittenSpan);
    }

    private sealed record Entry(string Placement, RecommendationRequest? Request, ProblemDetails? Problem);

    private static PlacementError ToError(ProblemDetails problem) => new(
        problem.Status!.Value, problem.Title!, problem.Detail,
        (problem as HttpValidationProblemDetails)?.Errors.AsReadOnly());
}

/// <summary>The placements of one page.</summary>
/// <example>
/// {"customerId": "ann", "placements": [{"placement": "home", "count": 4}, {"placement": "trending"}]}
/// </example>
internal sealed record BatchRequest
{
    /// <summary>The ID of a known customer. A public key cannot use it.</summary>
    public string? CustomerId { get; init; }

    /// <summary>A token that the shop's server has signed, with which a public key can name a customer.</summary>
    public string? CustomerToken { get; init; }

    /// <summary>The browser ID of the visitor.</summary>
    public string? AnonymousId { get; init; }

    /// <summary>
    /// 1 to 10 objects with the parameters of GET /v1/recommendations. A repeated parameter is an array.
    /// </summary>
    [Required]
    public JsonElement[]? Placements { get; init; }

    [JsonExtensionData]
    public Dictionary<string, JsonElement> Defaults { get; set; } = [];

    public JsonParameters Read(JsonElement placement)
    {
        var visitor = new RecommendationQuery
        {
            CustomerId = CustomerId,
            CustomerToken = CustomerToken,
            AnonymousId = AnonymousId,
        };
        var fields = ReadFields(placement);
        var parameters = new JsonParameters(visitor, Defaults.Concat(fields ?? []));
        if (fields is null)
        {
            parameters.Errors["placements"] = ["Each entry must be an object, such as {\"placement\": \"home\"}."];
        }

        if ((parameters.Query.CustomerId, parameters.Query.AnonymousId) != (visitor.CustomerId, visitor.AnonymousId)
            || parameters.Query.CustomerToken != visitor.CustomerToken)
        {
            parameters.Errors["placements"] = ["A batch has one visitor. Put their ids and token at the top level."];
        }

        return parameters;
    }

    private static Dictionary<string, JsonElement>? ReadFields(JsonElement placement)
    {
        try
        {
            return placement.Deserialize<Dictionary<string, JsonElement>>();
        }
        catch (JsonException)
        {
            return null;
        }
    }
}

/// <summary>The recommendations for several placements.</summary>
/// <param name="Results">One response for each placement, in the order of the request.</param>
internal sealed record RecommendationBatch(IReadOnlyList<RecommendationResponse> Results);
