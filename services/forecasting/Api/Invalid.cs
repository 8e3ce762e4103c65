using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Forecasting.Api;

/// <summary>Creates 400 responses that name the invalid field and the reason.</summary>
internal static class Invalid
{
    public static ValidationProblem Field(string field, string reason) =>
        TypedResults.ValidationProblem(new Dictionary<string, string[]> { [field] = [reason] });
}
