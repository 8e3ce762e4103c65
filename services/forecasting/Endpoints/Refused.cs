using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Forecasting.Endpoints;

/// <summary>Creates 400 responses that name the invalid field and the reason.</summary>
internal static class Refused
{
    public static ValidationProblem Because(string field, string why) =>
        TypedResults.ValidationProblem(new Dictionary<string, string[]> { [field] = [why] });
}
