using Ecom.Profiling.Predictions;
using Ecom.Profiling.Segments;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Profiling.Endpoints;

/// <summary>Creates the response for a model that has not been trained or cannot be loaded.</summary>
internal static class MissingModel
{
    public static ProblemHttpResult Of(CurrentSegments current) => Answer(
        current.Trouble, "No segmentation yet", "Train one: POST /v1/runs of training with trainer \"segments\".");

    public static ProblemHttpResult Of(CurrentPurchases current) => Answer(
        current.Trouble, "No purchase models yet", "Train them: POST /v1/runs of training with trainer \"purchases\".");

    private static ProblemHttpResult Answer(string? trouble, string title, string advice) => TypedResults.Problem(
        title: trouble is null ? title : "Model not loaded",
        detail: trouble is null ? advice : $"{trouble} Profiling keeps trying, and its log says why.",
        statusCode: StatusCodes.Status404NotFound);
}
